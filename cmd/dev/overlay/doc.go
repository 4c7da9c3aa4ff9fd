// Package overlay lays changed and added source files over the module for one build, as go build -overlay takes them: nothing in
// the tree changes. dev/proof plants defects with it, and dev/mutants its mutants.
//
// Read overlay.go, the only file.
package overlay
