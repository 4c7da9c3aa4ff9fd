package main

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// These tests read a report as its user does, and not its JSON.
var (
	offer      = regexp.MustCompile(`(?m)^((?:Remedy|To accept this)[^:]*):\n((?:  .*\n)+)`)
	removal    = regexp.MustCompile(`^Remove lines? .*\.$`)
	change     = regexp.MustCompile("^Change line (\\d+) to(?::$| `(.*)`, )")
	insertion  = regexp.MustCompile(`^Before line (\d+), add:$`)
	lineNumber = regexp.MustCompile(`\d+`)

	// forbiddenEdit is a sleep, a way back to the source, or a line that hides what seeds have found.
	forbiddenEdit = regexp.MustCompile(`(?m)^ +(wait |fault heal )|=NONE on-schedule calm`)
)

// paste returns a file with the edits of an offer.
func paste(file, edits string) string {
	lines := strings.Split("\n"+file, "\n") // from 1
	added, before := make([]string, len(lines)+1), len(lines)
	for edit := range strings.Lines(edits) {
		edit = strings.TrimSpace(edit)
		first, _ := strconv.Atoi(lineNumber.FindString(edit))
		switch {
		case removal.MatchString(edit):
			for _, number := range lineNumber.FindAllString(edit, -1) {
				i, _ := strconv.Atoi(number)
				lines[i] = ""
			}
		case change.MatchString(edit):
			if lines[first] = change.FindStringSubmatch(edit)[2]; lines[first] == "" {
				before = first
			}
		case insertion.MatchString(edit):
			before = first
		case edit == "At the end, add:":
			before = len(lines)
		default:
			added[before] += edit + "\n"
		}
	}
	var text strings.Builder
	for i, line := range append(lines, "")[1:] {
		text.WriteString(added[i+1] + line + "\n")
	}
	return text.String()
}

// checkOffers pastes each offer of a report into its file, and requires what the report has said.
func checkOffers(t *testing.T, file, report, seeds string) {
	t.Helper()
	for _, x := range offer.FindAllStringSubmatch(report, -1) {
		passes := !strings.Contains(strings.Join(strings.Fields(x[1]), " "), "still has another problem")
		edited := paste(contentOf(t, file), x[2])
		code, out, diag := command("run", "--seeds", seeds, runbookFile(t, edited))
		if code == exitBadInput || passes != (code == 0) {
			t.Errorf("exit %d after\n%s\n%s\n%s%s", code, x[0], edited, out, diag)
		}
		if harmful := forbiddenEdit.FindString(x[2]); harmful != "" {
			t.Errorf("%q is offered in\n%s", harmful, x[0])
		}
	}
}

func TestOfferedEditsWorkUnderSeeds(t *testing.T) {
	sweeps(t)
	const seeds = "3" // and the slow run
	archive, err := txtar.ParseFile("testdata/offers.txtar")
	noError(t, err)
	for _, runbook := range archive.Files {
		t.Run(runbook.Name, func(t *testing.T) {
			t.Parallel()
			file := runbookFile(t, string(runbook.Data))
			_, out, _ := command("run", "--seeds", seeds, file)
			checkOffers(t, file, out, seeds)
		})
	}
}
