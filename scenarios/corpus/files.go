package corpus

import (
	"embed"
	"path"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/format"
)

//go:embed *.scn
var files embed.FS

//go:embed limits/*.scn limits/variants/*.scn
var limits embed.FS

// All returns the scenarios, ordered by name. It leaves out the known limits in the directory limits.
func All() []catalogue.File { return catalogue.FilesIn(files, "corpus") }

// Has reports whether s is an unchanged scenario of the corpus, or of its known limits.
func Has(s *format.Scenario) bool {
	isStored := func(files embed.FS, dir string) bool {
		text, err := files.ReadFile(path.Join(dir, s.Name+".scn"))
		if err != nil {
			return false
		}
		stored, err := format.Parse(s.Name, text)
		return err == nil && stored.String() == s.String()
	}
	return isStored(files, ".") || isStored(limits, "limits") || isStored(limits, "limits/variants")
}
