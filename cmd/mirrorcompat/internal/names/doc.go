// Package names finds the exported names that a module has gained since a release, and compares them with a checked-in list.
package names
