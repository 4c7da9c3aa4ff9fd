package main

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/scenarios/findings"
)

const shippedWorkarounds = "../../docs/examples/workarounds/"

var (
	workaroundParagraph = regexp.MustCompile(`(?m)^workaround for .*(?:\n    .*)*`)
	// workaroundParts captures the finding, where the workaround was tested, and its words.
	workaroundParts = regexp.MustCompile(`^workaround for (\S+)(?: \(tested ([^)]+)\))?: (.*?)(?: See \S+)?$`)
	overlongLine    = regexp.MustCompile(`.{111}`)
)

// wantWorkarounds requires that a command prints the workarounds of exactly these findings, each once, in the words of their pages.
func wantWorkarounds(t *testing.T, line string, exit int, names ...string) {
	t.Helper()
	code, out, diag := command(strings.Fields(line)...)
	var printed []string
	for _, paragraph := range workaroundParagraph.FindAllString(out+diag, -1) {
		parts := workaroundParts.FindStringSubmatch(strings.Join(strings.Fields(paragraph), " "))
		if parts == nil || overlongLine.MatchString(paragraph) {
			t.Fatalf("%s: malformed or not wrapped:\n%s", line, paragraph)
		}
		name, tested, words := parts[1], parts[2], parts[3]
		printed = append(printed, name)
		if !strings.HasPrefix(words, "No safe workaround is known") {
			if !strings.Contains(words, ". Cost: ") {
				t.Errorf("%s: no cost follows the action: %s", line, words)
			}
			words += " This was [tested](../fidelity.md#workarounds) " + tested + "."
		}
		if !strings.Contains(pageOfFinding(t, name), "Workaround "+words+" Under `aligned`") {
			t.Errorf("%s: the page of %s lacks the words %q", line, name, words)
		}
	}
	if code != exit || !slices.Equal(printed, names) {
		t.Errorf("%s: exit %d with workarounds for %q, want exit %d with %q\n%s%s", line, code, printed, exit, names, out, diag)
	}
}

// pageOfFinding returns the page that describes a finding, with single spaces between its words.
func pageOfFinding(t *testing.T, name string) string {
	t.Helper()
	file, err := findings.Find(name)
	noError(t, err)
	s, err := file.Scenario()
	noError(t, err)
	return strings.Join(strings.Fields(contentOf(t, "../../"+findingPage(s))), " ")
}

// findingsWithParagraph returns the names of the findings and variants whose opening comment has a paragraph with that label.
func findingsWithParagraph(label string) (names []string) {
	for _, file := range findings.All() {
		if strings.Contains(string(file.Source), "\n# "+label+":") {
			names = append(names, file.Name)
		}
	}
	return names
}

func TestEachWorkaroundAvoidsItsFlaw(t *testing.T) {
	sweeps(t)
	names, tested := findingsWithParagraph("Workaround"), findingsWithParagraph("Workaround tested")
	if files, err := filepath.Glob(shippedWorkarounds + "*.scn"); err != nil || len(tested) == 0 || len(files) != len(names)+len(tested) {
		t.Fatalf("%d runbooks for %d workarounds: %v", len(files), len(names), err)
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			wantWorkarounds(t, "scenarios verify --verbose --strict "+shippedWorkarounds+name+".scn", 1, name)
			if slices.Contains(tested, name) {
				wantText(t, "scenarios verify --seeds 5 "+shippedWorkarounds+name+"-avoided.scn", 0, "workaround for")
			}
		})
	}
}

func TestEveryLikelyMirroringFlawHasAWorkaround(t *testing.T) {
	likely, covered := 0, findingsWithParagraph("Workaround")
	for _, file := range findings.All() {
		s, err := file.Scenario()
		noError(t, err)
		ofMirroring := slices.Contains([]string{"design", "prototype"}, s.Finding.Class)
		if !ofMirroring || !slices.Contains([]string{"common", "occasional"}, s.Finding.Likelihood) {
			continue
		}
		if likely++; !slices.Contains(covered, s.Name) {
			t.Errorf("%s needs a Workaround paragraph, which may say that none is known", s.Name)
		}
	}
	if likely == 0 {
		t.Error("no flaw is labelled common or occasional")
	}
}

func TestAWorkaroundIsPrintedOnlyForANamedCause(t *testing.T) {
	sweeps(t)
	const (
		acls     = "acl-that-changes-sides"
		dead     = "failover-with-dead-source"
		tiering  = "tiering-after-failover"
		aclFile  = shippedWorkarounds + acls + ".scn"
		deadFile = shippedWorkarounds + dead + ".scn"
		tierFile = shippedWorkarounds + tiering + ".scn"
	)
	wantWorkarounds(t, "run --seeds 0 --verbose "+aclFile, 1, acls)
	wantWorkarounds(t, "run --seeds 0 --verbose --allow-known "+deadFile, 1, dead)
	wantWorkarounds(t, "scenarios verify --verbose --seeds 2 "+aclFile, 1, acls)
	wantWorkarounds(t, "scenarios verify --seeds 0 --verbose --allow-known "+deadFile, 1, dead)
	wantWorkarounds(t, "explain "+tierFile, 0, tiering)

	harmAccepted := runbookFile(t, contentOf(t, tierFile)+"expect excused ends-unwritable,partition-failed,request-failed\n")
	wantWorkarounds(t, "run --seeds 0 --verbose --allow-known "+harmAccepted, 0)
	wantWorkarounds(t, "scenarios verify --seeds 0 --verbose --allow-known "+harmAccepted, 0)
	wantWorkarounds(t, "scenarios verify --seeds 0 --verbose --allow-known "+shippedRunbooks+"dead-source.scn", 0)
	wantWorkarounds(t, "run --seeds 0 --verbose --protocol start-stop "+shippedWorkarounds+"older-position.scn", 1)
	wantWorkarounds(t, "explain --protocol start-stop "+shippedWorkarounds+"older-position.scn", 0)
	wantWorkarounds(t, "explain --protocol aligned revoked-acl-returns", 0)
	wantWorkarounds(t, "sweep --count 4 --faults light --protocol aligned --allow-known", 0)
}

func TestTheReportShowsAWorkaroundUnderAligned(t *testing.T) {
	sweeps(t)
	for revision, want := range map[string]bool{"aligned": true, "start-stop": false} {
		page := filepath.Join(t.TempDir(), "run.html")
		run := "run --seeds 0 --protocol " + revision + " --report " + page + " "
		wantText(t, run+shippedWorkarounds+"older-position.scn", 1, "")
		html := oneLine(contentOf(t, page))
		if strings.Contains(html, "docs/findings/older-position.md#workaround") != want || !strings.Contains(html, "known flaw ") {
			t.Errorf("%s: the runbook's page must name the flaw, and link the workaround: %t", revision, want)
		}

		wantText(t, run+"older-position", 1, "")
		html = contentOf(t, page)
		shown := strings.Contains(html, "(tested on the December 2026 prototype): Suspend mirroring with <code>pause</code>")
		if shown != want || !strings.Contains(html, "Known finding") {
			t.Errorf("%s: the page shows the workaround: %t", revision, shown)
		}
	}
}
