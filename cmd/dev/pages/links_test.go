package pages

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
)

var (
	fencedBlock  = regexp.MustCompile("(?ms)^```.*?^```$")
	markdownLink = regexp.MustCompile(`\]\(([^()\s]+)\)`)
	linkTarget   = regexp.MustCompile(`(?m)^#+ (.+)$|<a id="(.+?)">`)
	findingLink  = regexp.MustCompile(`\]\(` + findingsDir + `/([a-z-]+)\.md`)
)

func prose(path string) string {
	return fencedBlock.ReplaceAllString(string(must(os.ReadFile(path))), "")
}

// landings returns the text from each anchor of a page to the page's end. An anchor that occurs twice is an error.
func landings(t *testing.T, path string) map[string]string {
	t.Helper()
	page, found := prose(path), map[string]string{}
	for _, at := range linkTarget.FindAllStringIndex(page, -1) {
		match := linkTarget.FindStringSubmatch(page[at[0]:at[1]])
		name := anchor(match[1]) + match[2]
		if _, twice := found[name]; twice {
			t.Errorf("%s has #%s twice", path, name)
		}
		found[name] = page[at[0]:]
	}
	return found
}

func TestLinksOfTheFindingPages(t *testing.T) {
	testenv.Long(t)
	for _, path := range append(must(filepath.Glob(root+findingsDir+"/*.md")), root+"FINDINGS.md") {
		links := markdownLink.FindAllStringSubmatch(prose(path), -1)
		if len(links) == 0 {
			t.Errorf("%s has no link", path)
		}
		for _, link := range links {
			if strings.Contains(link[1], "://") {
				continue
			}
			file, fragment, _ := strings.Cut(link[1], "#")
			target := path
			if file != "" {
				target = filepath.Join(filepath.Dir(path), file)
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s: %v", path, err)
			} else if fragment != "" && landings(t, target)[fragment] == "" {
				t.Errorf("%s: %s has no such anchor", path, link[1])
			}
		}
	}
}

// Each line of published-anchors.txt has an anchor of a released FINDINGS.md, and its finding unless it was that of a section.
func TestPublishedAnchorsLeadToTheirFindings(t *testing.T) {
	page, listed := landings(t, root+"FINDINGS.md"), []string{}
	for line := range strings.Lines(string(must(os.ReadFile("testdata/published-anchors.txt")))) {
		fragment, finding, _ := strings.Cut(strings.TrimSpace(line), " ")
		listed = append(listed, fragment)
		next := findingLink.FindStringSubmatch(page[fragment])
		if page[fragment] == "" {
			t.Errorf("#%s is gone; keep the title, or remove its line and add an upgrade step to CHANGELOG.md", fragment)
		} else if finding != "" && (next == nil || next[1] != finding) {
			t.Errorf("#%s leads to %q, want the page of %s", fragment, next, finding)
		}
	}
	for _, e := range must(rank()).All() {
		if !slices.Contains(listed, anchor(e.Title.Text)) {
			t.Errorf("add this line to testdata/published-anchors.txt: %s %s", anchor(e.Title.Text), e.Name)
		}
	}
}
