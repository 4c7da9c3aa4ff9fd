// Package lists has the operations on slices that package slices lacks. None changes the elements of its argument.
package lists
