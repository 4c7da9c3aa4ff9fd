// Package warnings finds the statements of a scenario that did not test what they seem to, and the outcomes that would surprise an
// operator although they violate no property.
//
// A [Review] passes the events and steps of one run to its subjects. Each subject is a type that follows what it needs, and adds its
// warnings to one list.
package warnings
