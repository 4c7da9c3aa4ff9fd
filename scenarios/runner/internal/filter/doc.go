// Package filter says what a mirror's filters select, for the checkers and the warnings. It does not use the model's matching, which is
// under test.
//
//	if filter.IncludesTopic(mirror, "orders") { ... }
//
// A config step can replace a filter. [GroupRecord] and [TopicRecord] build that change, and [Groups] follows it in the history.
package filter
