// Command mirrorcompat reports incompatible changes to the module's exported Go API. `make compat` runs it against the release.
//
//	go run ./cmd/mirrorcompat OLD-DIR NEW-DIR
//
// It exits with 1 if it finds such a change and with 2 if it cannot load a module.
//
// The comparison is golang.org/x/exp/apidiff's. The apidiff command is not used because it compares one package at a time: it
// reports every type that moved to another package behind an alias, and does not compare that type's fields and methods.
package main
