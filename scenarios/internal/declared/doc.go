// Package declared lists the options that a leader under test can declare with --set.
//
// Only the built-in leader reads the options. Any other leader follows one because its author has implemented it, so the author has to
// say so. The monitor and the kip leader then follow the option too.
package declared
