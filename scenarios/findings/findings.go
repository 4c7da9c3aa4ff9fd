package findings

import (
	"embed"

	"mirrorsim/scenarios/catalogue"
)

//go:embed *.scn
var findingFiles embed.FS

// All is every file of findings/, ordered by name: each holds under hardened, and its wrong lines say which revision falls in
// it, by which property, and what mends that.
func All() []catalogue.File { return catalogue.FilesIn(findingFiles, "findings") }

// Hardened is the revision under which every finding holds.
const Hardened = "hardened"
