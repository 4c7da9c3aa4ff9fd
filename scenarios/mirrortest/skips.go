package mirrortest

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/internal/fuzzrun"
)

// maxSkipReasons is the number of reasons in the summary of a fuzz target.
const maxSkipReasons = 5

// reportSkips says how many inputs reached the bound. It fails a target with too many, because a livelock violates no property.
func reportSkips(f *testing.F, run *fuzzrun.Run) {
	f.Helper()
	skips := run.Skips()
	if len(skips.Skipped) == 0 {
		return
	}
	if fuzzrun.Selects(f.Name()) { // without -v, go test discards the log of a target that passes
		_, err := fmt.Fprintf(announcements, "mirrortest: %s\n", describeSkips(skips))
		must(f, err)
	} else {
		f.Logf("%s", describeSkips(skips))
	}
	if skips.TooMany() {
		f.Errorf("inconclusive: %s reached the bound on work, which may be a livelock", shareOf(skips))
	}
}

func shareOf(skips fuzzrun.Skips) string {
	return fmt.Sprintf("%d of %s", len(skips.Skipped), spell.Several(skips.Inputs, "input", "inputs"))
}

// describeSkips lists distinct reasons, each with the command for one input that has it.
func describeSkips(skips fuzzrun.Skips) string {
	commands := map[string]string{}
	for _, skip := range skips.Skipped {
		commands[skip.Reason] = skip.Command
	}
	lines := []string{"skipped " + shareOf(skips) + " for reaching the bound on work:"}
	for i, reason := range slices.Sorted(maps.Keys(commands)) {
		if i == maxSkipReasons {
			lines = append(lines, fmt.Sprintf("and %d more", len(commands)-i))
			break
		}
		lines = append(lines, reason, "  Repeat: "+commands[reason])
	}
	return strings.Join(lines, "\n  ")
}

// repeatSkipped returns the command that repeats the input of t. It has -v, without which go test does not show a skip.
func repeatSkipped(t *testing.T, f *testing.F, in fuzzInput) string {
	if fuzzrun.InWorker() {
		return repeatUnsaved(f, in)
	}
	return goTestCommand(t.Name(), "-v")
}

// repeatUnsaved returns the command that repeats an input which has no file. Go runs only saved inputs, so the command writes the file.
// It removes the file unless the input fails, because a saved skip would count against every later run of the target.
func repeatUnsaved(f *testing.F, in fuzzInput) string {
	const name = "mirrortest-skipped"
	dir := filepath.Join(packageDir, fuzzrun.SavedDir(f))
	path := shellWords(filepath.Join(dir, name))
	return strings.Join([]string{
		"mkdir -p " + shellWords(dir),
		`printf '%s\n' ` + shellWords(in.lines()...) + " > " + path,
		goTestCommand(f.Name()+"/"+name, "-v"),
		"rm " + path,
	}, " && ")
}
