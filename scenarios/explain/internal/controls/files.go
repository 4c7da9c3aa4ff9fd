package controls

import (
	"embed"

	"mirrorsim/scenarios/catalogue"
)

//go:embed *.scn
var files embed.FS

// All returns the controls, ordered by name.
func All() []catalogue.File { return catalogue.FilesIn(files, "explain/internal/controls") }
