package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/history"
	"mirrorsim/scenarios/runner"
)

// outputKind is a kind of file that mirrorsim writes. An output replaces only an empty file, or one of its own kind.
type outputKind struct {
	noun string
	// wrote reports whether mirrorsim wrote this content as a file of the kind.
	wrote func(content io.Reader) (bool, error)
}

const pageHead = `<!doctype html>\n<html lang="en">\n(<meta .*\n)*`

var (
	recordingKind = outputKind{"a recording", hasHeader(`mirrorsim\.recording/1 `)}
	// Other programs write histories too, for mirrorsim check. The key "about" names the writer.
	historyKind = outputKind{"a history", hasHeader(`\{"schema":"` + regexp.QuoteMeta(history.Schema) + `","about":"mirrorsim v`)}
	runPageKind = outputKind{"the page of a run", hasHeader(pageHead + `<title>\S+(: .*)? · mirrorsim</title>`)}
	indexKind   = outputKind{"the index of a sweep", hasHeader(pageHead + `<title>Sweep of .* · mirrorsim</title>`)}
	// A diagram has the head of any page by porcupine, and then its own legend.
	diagramKind  = outputKind{"a diagram", hasHeader(`<!doctype html>\n(.*\n)* *<p>A box is an operation, from its call to its return\.`)}
	scenarioKind = outputKind{"an unedited scenario", isUneditedScenario}
)

// fileOutputs has the kind of each flag that names a file to replace. The file of --resume is checked when it is parsed.
var fileOutputs = map[commandFlag]outputKind{
	{"run", "record"}:  recordingKind,
	{"run", "history"}: historyKind,
	{"run", "report"}:  runPageKind,
	{"shrink", "out"}:  scenarioKind,
	{"explain", "out"}: scenarioKind,
	{"explore", "out"}: scenarioKind,
}

type commandFlag struct{ command, flag string }

// hasHeader recognizes content that begins with a match of the pattern.
func hasHeader(pattern string) func(io.Reader) (bool, error) {
	const maxHeaderBytes = 64 << 10
	header := regexp.MustCompile(`\A` + pattern)
	return func(content io.Reader) (bool, error) {
		head, err := io.ReadAll(io.LimitReader(content, maxHeaderBytes))
		return header.Match(head), err
	}
}

// checkContent returns an error if replacing the file would destroy anything but an earlier output of this kind.
func (k outputKind) checkContent(file string) error {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return nil
	}
	content, err := os.Open(file)
	if err != nil {
		return reason(err)
	}
	defer func() { _ = content.Close() }()
	own, err := k.wrote(content)
	if err == nil && !own {
		return errors.New("it is not " + k.noun + " written by mirrorsim")
	}
	return reason(err)
}

// checkFile refuses the file of a flag, unless an output of this kind may be written to it.
func (k outputKind) checkFile(flag, file string) error {
	if err := k.checkContent(file); err != nil {
		return wrongValue(flag, file, "will not replace this file: "+err.Error(), "a different path")
	}
	return creatable(flag, file)
}

// checkEntry returns an error if the output must not take a name that mirrorsim chose in a directory. It follows no link.
func (k outputKind) checkEntry(file string) error {
	info, err := os.Lstat(file)
	switch {
	case err != nil: // nothing has the name; the write reports any other cause
		return nil
	case !info.Mode().IsRegular():
		err = errors.New("it is not a regular file")
	default:
		err = cmp.Or(k.checkContent(file), tryOutput(file))
	}
	if err != nil {
		return fmt.Errorf("will not replace %s: %w", file, reason(err))
	}
	return nil
}

// entryKinds returns the kind of the file that a command writes under a name in its output directory. ok is false if it writes none.
type entryKinds func(name string) (kind outputKind, ok bool)

// checkDirectory refuses the directory of a flag if it has an entry that the command may want to replace, and must not.
// The failures decide which names are used, so all possible names are checked.
func checkDirectory(flag, dir string, kindOf entryKinds) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return wrongValue(flag, dir, reason(err).Error(), "a readable directory")
	}
	for _, entry := range entries {
		if kind, ok := kindOf(entry.Name()); ok {
			if err := kind.checkEntry(filepath.Join(dir, entry.Name())); err != nil {
				return wrongValue(flag, dir, err.Error(), "a different directory")
			}
		}
	}
	return nil
}

// namesFailure reports whether name matches a pattern whose first group is the property of a failure.
func namesFailure(pattern *regexp.Regexp, name string) bool {
	match := pattern.FindStringSubmatch(name)
	properties := append(format.Properties(), runner.Expectation, runner.Determinism, runner.LeaderContract)
	return match != nil && slices.Contains(properties, match[1])
}
