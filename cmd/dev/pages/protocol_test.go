package pages

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/report"
)

const protocolPath = "../../../docs/protocol.md"

func protocolPage(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile(protocolPath)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestProtocolDiagramHasOnlyLegalTransitions(t *testing.T) {
	drawn := regexp.MustCompile(` \S+ --> [A-Z_]+`).FindAllString(protocolPage(t), -1)
	if len(drawn) == 0 {
		t.Fatal("the page has no state diagram")
	}
	legal := report.States().Mermaid()
	for _, edge := range drawn {
		if !strings.Contains(legal, edge) {
			t.Errorf("the state machine has no transition%s", edge)
		}
	}
}

func TestProtocolIntroducesEachRevision(t *testing.T) {
	text := flatten(section(protocolPage(t), "12. Decisions and revisions"))
	interpreted := 0
	for _, revision := range protocol.Revisions() {
		if !strings.Contains(text, "| `"+revision.Name+"` |") {
			t.Errorf("section 12 has no row for %s", revision.Name)
		}
		for _, choice := range revision.Changes {
			if revision.Name == "start-stop" && choice.Mark == protocol.Reading {
				interpreted++
			}
		}
	}
	want := fmt.Sprintf("%d of `start-stop`'s %d decisions are our interpretation", interpreted, len(protocol.Decisions()))
	if !strings.Contains(text, want) {
		t.Errorf("section 12 must say %q", want)
	}
}

// TestSectionCitationsResolve pins the subject of each section that the code cites by number.
func TestSectionCitationsResolve(t *testing.T) {
	subjects := map[string]string{
		"1": "Actors", "2": "requests", "3": "states", "4": "replication", "5": "epochs", "6": "alignment", "7": "stop",
		"8": "coordinator", "9": "synchronization", "10": "fetcher", "11": "Writability", "12": "Decisions", "13": "limits",
	}
	page := protocolPage(t)
	for number, subject := range subjects {
		if !regexp.MustCompile(`\n## ` + number + `\. .*` + subject).MatchString(page) {
			t.Errorf("section %s is not about %q", number, subject)
		}
	}
	citation, digits := regexp.MustCompile(`ections?[\s/]+\d+((,| and| to)[\s/]+\d+)*`), regexp.MustCompile(`\d+`)
	cited := 0
	err := filepath.WalkDir("../../..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" {
			return err
		}
		source, err := os.ReadFile(path)
		for _, at := range citation.FindAllIndex(source, -1) {
			if c := source[at[0]-1]; c != 's' && c != 'S' { // "elections 2"
				continue
			}
			for _, number := range digits.FindAllString(string(source[at[0]:at[1]]), -1) {
				cited++
				if subjects[number] == "" {
					t.Errorf("%s cites section %s, which is not pinned here", path, number)
				}
			}
		}
		return err
	})
	if err != nil || cited == 0 {
		t.Errorf("found %d citations, error %v", cited, err)
	}
}

// A link to a Go file other than doc.go names a function in it, as name or receiver.name. Every section with rules has such links.
func TestProtocolLinksNameFunctions(t *testing.T) {
	link := regexp.MustCompile(`\[([^]]+)\]\(([^)]+\.go)\)`)
	for number, section := range strings.Split(protocolPage(t), "\n## ") {
		links := slices.DeleteFunc(link.FindAllStringSubmatch(section, -1), func(l []string) bool { return filepath.Base(l[2]) == "doc.go" })
		if len(links) == 0 && number >= 2 && number <= 11 {
			t.Errorf("section %d links to no function", number)
		}
		for _, l := range links {
			source, err := os.ReadFile(filepath.Join(filepath.Dir(protocolPath), l[2]))
			if err != nil {
				t.Fatal(err)
			}
			receiver, name := `(\([^)]+\) )?`, strings.Trim(l[1], "`")
			if typ, method, ok := strings.Cut(name, "."); ok {
				receiver, name = `\((\w+ )?\*?`+regexp.QuoteMeta(typ)+`\) `, method
			}
			if !regexp.MustCompile(`\nfunc ` + receiver + regexp.QuoteMeta(name) + `\(`).Match(source) {
				t.Errorf("%s declares no function %s", l[2], l[1])
			}
		}
	}
}
