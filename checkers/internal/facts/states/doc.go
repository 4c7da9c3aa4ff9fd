// Package states has the legal transitions between mirror states, and the value of a stored LME. The checkers and the
// linearizability check share them.
package states
