package main

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// defectsDir is where the defects are, from the module's root.
const defectsDir = "checkers/defects"

// defect is a small wrong change of one file of the model. Its file says, after a story in comment lines, which file, which
// scenario shows it (of the catalogue, or the one beside it of its own name), which property falls, and what stands in the file,
// once, and what is to stand there: whole statements. A defect that has only been scored has no scenario and no property yet.
type defect struct {
	name       string
	path, text string // of its file
	file       string // from the module's root
	scenario   string // a name of the catalogue, or a file from the module's root
	violates   string // the id of a property, or determinism
	assertions bool   // the model's assertions are on: one of them is what is to fire
	old, new   string
}

func (d *defect) scenarioBeside() string { return strings.TrimSuffix(d.path, ".defect") + ".scn" }

// readDefects returns the regression defects and the batches in their subdirectories, with paths from the module's root.
func readDefects(root string) (all []*defect, err error) {
	err = fs.WalkDir(os.DirFS(root), defectsDir, func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".defect" {
			return err
		}
		d, err := readDefect(root, path)
		switch {
		case err != nil:
			return err
		case d.scenario == "" && filepath.Dir(path) == defectsDir:
			return fmt.Errorf("%s: scenario and violates lines are required outside a batch", path)
		case slices.ContainsFunc(all, func(x *defect) bool { return x.name == d.name }):
			return fmt.Errorf("%s: another defect has this name", path)
		}
		all = append(all, d)
		return nil
	})
	return all, err
}

// readBatch returns the defects in one directory.
func readBatch(dir string) (all []*defect, err error) {
	paths, err := filepath.Glob(filepath.Join(dir, "*.defect"))
	if err != nil || len(paths) == 0 {
		return nil, fmt.Errorf("%s: no .defect files", dir)
	}
	for _, path := range paths {
		d, err := readDefect("", path)
		if err != nil {
			return nil, err
		}
		all = append(all, d)
	}
	return all, nil
}

func readDefect(root, path string) (*defect, error) {
	text, err := os.ReadFile(filepath.Join(root, path))
	if err != nil {
		return nil, err
	}
	return parseDefect(path, string(text))
}

// parseDefect reads the file of a defect. The error names the file and the line.
func parseDefect(path, text string) (*defect, error) {
	d := &defect{name: strings.TrimSuffix(filepath.Base(path), ".defect"), path: path, text: text}
	head, change, found := strings.Cut(text, "--- old\n")
	if d.old, d.new, found = strings.Cut(change, "--- new\n"); !found {
		return nil, fmt.Errorf("%s: missing --- old or --- new section", path)
	}
	for i, line := range strings.Split(strings.TrimSuffix(head, "\n"), "\n") {
		key, value, _ := strings.Cut(line, " ")
		switch key {
		case "#", "":
		case "file":
			d.file = value
		case "scenario":
			d.scenario = value
		case "violates":
			d.violates = value
		case "assertions":
			d.assertions = value == "on"
		default:
			return nil, fmt.Errorf("%s:%d: unknown keyword %q; want #, file, scenario, violates, assertions on, --- old, --- new",
				path, i+1, key)
		}
	}
	if d.file == "" || (d.scenario == "") != (d.violates == "") {
		return nil, fmt.Errorf("%s: want a file line, and both or neither of scenario and violates", path)
	}
	if d.scenario == d.name {
		d.scenario = d.scenarioBeside()
	}
	return d, nil
}
