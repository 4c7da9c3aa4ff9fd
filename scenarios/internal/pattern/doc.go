// Package pattern matches names against the entries of a mirror's filters.
//
//	pattern.MatchesAny([]string{"orders-.*", "users"}, "orders-eu")
package pattern
