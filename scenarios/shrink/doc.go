// Package shrink minimizes a failing scenario ([Shrink]) and finds the point after which its failure is
// unavoidable ([Doom]).
package shrink
