package pages

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/catalogue"
)

var update = flag.Bool("update", false, "rewrite the generated pages")

// scenariosPage runs every case under every revision, so the tests share it.
var scenariosPage = sync.OnceValues(Page)

// TestPages: the generated pages are what the catalogue and the runs give. With -update it rewrites them.
func TestPages(t *testing.T) {
	testenv.Long(t)
	for _, page := range []struct {
		path string
		make func() (string, error)
	}{
		{"SCENARIOS.md", scenariosPage},
		{"FINDINGS.md", findingsPage},
		{"README.md", currentReadme},
	} {
		t.Run(page.path, func(t *testing.T) {
			want, err := page.make()
			if err != nil {
				t.Fatal(err)
			}
			checkPage(t, root+page.path, want)
		})
	}
}

// TestFindingPages: docs/findings has the current page of each root cause, and no other file. With -update it rewrites the directory.
func TestFindingPages(t *testing.T) {
	testenv.Long(t)
	pages := must(findingPages())
	for name, want := range pages {
		checkPage(t, filepath.Join(root, findingsDir, name), want)
	}
	for _, file := range must(os.ReadDir(root + findingsDir)) {
		if _, current := pages[file.Name()]; current {
			continue
		}
		if !*update {
			t.Errorf("%s/%s belongs to no finding; remove it with -update", findingsDir, file.Name())
		} else if err := os.Remove(filepath.Join(root, findingsDir, file.Name())); err != nil {
			t.Error(err)
		}
	}
}

func checkPage(t *testing.T, path, want string) {
	t.Helper()
	if *update {
		if err := os.WriteFile(path, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(strings.Split(want, "\n"), strings.Split(string(got), "\n")); d != "" {
		t.Errorf("%s is out of step; rewrite it with go test ./cmd/dev/pages -run Pages -update (-generated +page):\n%s", path, d)
	}
}

// TestPageHasEveryCase: a case whose name begins with a letter of no family would be left out.
func TestPageHasEveryCase(t *testing.T) {
	testenv.Long(t)
	page, err := scenariosPage()
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(page, "||") {
		t.Error("a case lacks its title")
	}
	for _, f := range catalogue.All() {
		if n := strings.Count(page, "\n| "+f.Name+" |"); n != 1 {
			t.Errorf("the page has %s %d times", f.Name, n)
		}
	}
}

func TestRowHasTheExpectedOutcomeOfItsFile(t *testing.T) {
	s := must(must(catalogue.Find("F1")).Scenario())
	s.Story = "B is promoted.\nExpected: A truncates\nto 3 | 4.\n"
	var row strings.Builder
	if err := writeCase(&row, s); err != nil {
		t.Fatal(err)
	}
	if want := `| F1 |Failover and failback|A truncates to 3 \| 4.|ok|`; !strings.HasPrefix(row.String(), want) {
		t.Errorf("got %q, want it to begin with %q", &row, want)
	}
	s.Story = "B is promoted.\n"
	if err := writeCase(&row, s); err == nil {
		t.Error("a case without an expected outcome was accepted")
	}
}
