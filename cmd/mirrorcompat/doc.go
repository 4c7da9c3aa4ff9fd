// Command mirrorcompat reports incompatible changes to the module's exported Go API. `make compat` runs it against each release.
//
//	go run ./cmd/mirrorcompat OLD-DIR NEW-DIR [LIST]
//
// If LIST is given, that file must list exactly the exported names that NEW-DIR adds, including fields and methods.
//
// It exits with 1 if it finds an incompatible change or a wrong list, and with 2 if it cannot load its input.
//
// The comparison is golang.org/x/exp/apidiff's. The apidiff command is not used because it compares one package at a time: it
// reports every type that moved to another package behind an alias, and does not compare that type's fields and methods.
package main
