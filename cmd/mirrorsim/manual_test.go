package main

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// manualPages returns the text of every page of the manual, by file name, with continued shell lines joined.
func manualPages(t *testing.T) map[string]string {
	t.Helper()
	files, err := filepath.Glob("../../docs/*.md")
	if err != nil {
		t.Fatal(err)
	}
	findingPages, err := filepath.Glob("../../docs/findings/*.md")
	if err != nil {
		t.Fatal(err)
	}
	files = append(files, findingPages...)
	pages := map[string]string{}
	for _, file := range append(files, "../../README.md", "../../FINDINGS.md", "../../SCENARIOS.md") {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		pages[filepath.Base(file)] = strings.ReplaceAll(string(text), "\\\n", "")
	}
	return pages
}

var (
	mentionedCommand = regexp.MustCompile("(?m)(?:`|^ +|^\\$ )mirrorsim ([a-z][^`#|&;\n]*)")
	fencedBlock      = regexp.MustCompile("(?ms)^```(\\w*)(?: title=(\\S+))?\n(.*?)^```$")
	exitComment      = regexp.MustCompile(`#.*\bexit (\d)|$`)
)

// Every command that the manual mentions exists and has the flags that the manual gives it.
func TestManualNamesRealFlags(t *testing.T) {
	found := 0
	for name, page := range manualPages(t) {
		page = fencedBlock.ReplaceAllStringFunc(page, func(block string) string { return strings.ReplaceAll(block, "\n", "\n ") })
		for _, m := range mentionedCommand.FindAllStringSubmatch(page, -1) {
			found++
			words := strings.Fields(strings.TrimPrefix(m[1], "help "))
			c, _, err := rootCommand(new(bool)).Find(words)
			if err != nil || !c.HasParent() {
				t.Errorf("%s: no such command: mirrorsim %s", name, m[1])
				continue
			}
			c.InitDefaultHelpFlag()
			for _, word := range words {
				word, _, _ = strings.Cut(word, "=")
				if flag, ok := strings.CutPrefix(word, "--"); ok && flag != "" && c.Flag(flag) == nil {
					t.Errorf("%s: %s has no flag %s", name, c.CommandPath(), word)
				}
			}
		}
	}
	if found < 100 {
		t.Errorf("found only %d commands", found)
	}
}

// blocksOf returns the text of a page's fenced blocks in one language.
func blocksOf(t *testing.T, page, language string) (texts []string) {
	t.Helper()
	for _, block := range fencedBlock.FindAllStringSubmatch(contentOf(t, page), -1) {
		if block[1] == language {
			texts = append(texts, block[3])
		}
	}
	return texts
}

// The README's two text blocks quote lines from the first two commands of make run, in their order. The first command must fail.
func TestReadmeQuotesMakeRun(t *testing.T) {
	t.Chdir("../..")
	recipe := regexp.MustCompile(`(?m)^run:.*\n(?:\t.*\n)+`).FindString(contentOf(t, "Makefile"))
	commands := regexp.MustCompile(`\t\$\(MIRRORSIM\) ([^;\n]*)`).FindAllStringSubmatch(recipe, 2)
	quoted := blocksOf(t, "README.md", "text")
	if len(commands) != 2 || len(quoted) != 2 {
		t.Fatalf("the recipe of make run is %q, and the README quotes %q", recipe, quoted)
	}
	for i, want := range []int{1, 0} {
		args := commands[i][1]
		code, out, diag := command(strings.Fields(args)...)
		if code != want {
			t.Fatalf("%s: exit %d, want %d\n%s%s", args, code, want, out, diag)
		}
		rest := "\n" + out
		for line := range strings.Lines(quoted[i]) {
			start := strings.Index(rest, "\n"+line)
			if start < 0 {
				t.Fatalf("%s: the output lacks %q, or has it in another order:\n%s", args, line, out)
			}
			rest = rest[start+1:]
		}
	}
}

// The files that the README and the guide link to are what their scn blocks add up to.
func TestPagesShowTheirRunbooks(t *testing.T) {
	t.Chdir("../..")
	readme, guide := blocksOf(t, "README.md", "scn"), blocksOf(t, "docs/runbooks.md", "scn")
	if len(readme) != 1 || len(guide) != 9 {
		t.Fatalf("the README has %d scn blocks and the guide %d, want 1 and 9", len(readme), len(guide))
	}
	declarations, normal, planned, clients, failback := guide[0], guide[1], guide[2], guide[3], guide[4]
	fixes, outage, heal, allowances := guide[5], guide[6], guide[7], guide[8]
	correction := strings.NewReplacer("scenario early-stop", "scenario early-stop-fixed", "\nstop ", "\nuntil caught-up * in to-west\nstop ")
	for file, parts := range map[string][]string{
		"early-stop.scn":       readme,
		"early-stop-fixed.scn": {correction.Replace(readme[0])},
		"guide/switch.scn":     {declarations, normal, planned, clients, failback},
		"guide/outage.scn":     {strings.Replace(declarations, "\n", "\n"+fixes, 1), normal, outage, clients, heal, failback, allowances},
	} {
		if want := strings.Join(parts, "\n"); !strings.HasSuffix(contentOf(t, "docs/examples/"+file), want) {
			t.Errorf("after its description, docs/examples/%s must have:\n%s", file, want)
		}
	}
}

// TestManualCommands runs the mirrorsim commands of each page's sh blocks in order, in one directory per page. A command must exit
// with 0, or as its comment says ("# exit 1"), unless it is marked "# not run". A block with title=FILE is written to that file.
// Each line of a text block in the tutorial and the runbook page must be in the output of the block before it.
func TestManualCommands(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary and runs sweeps")
	}
	bin := t.TempDir()
	if out, err := exec.Command("go", "build", "-o", bin, ".").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	t.Setenv("TMPDIR", t.TempDir()) // for the pictures of linearizability violations
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	for name, page := range manualPages(t) {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			for _, dir := range []string{"scenarios", "docs"} {
				if err := os.Symlink(filepath.Join(root, dir), dir); err != nil {
					t.Fatal(err)
				}
			}
			var output string
			for _, block := range fencedBlock.FindAllStringSubmatch(page, -1) {
				if language, file, text := block[1], block[2], block[3]; file != "" {
					if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
						t.Fatal(err)
					}
				} else if language == "sh" {
					output = runShellBlock(t, text)
				} else if language == "text" && (name == "tutorial.md" || name == "runbooks.md") {
					for line := range strings.Lines(text) {
						if !strings.Contains(output, line) {
							t.Errorf("the output lacks %q", line)
						}
					}
				}
			}
		})
	}
}

var shellVariable = regexp.MustCompile(`^\w+=\S+\n`)

func runShellBlock(t *testing.T, block string) (output string) {
	t.Helper()
	variables := ""
	for line := range strings.Lines(block) {
		variables += shellVariable.FindString(line)
		if !strings.HasPrefix(line, "mirrorsim ") && !strings.HasPrefix(line, "sed ") || strings.Contains(line, "# not run") {
			continue
		}
		cmd := exec.Command("sh", "-c", variables+line)
		out, err := cmd.CombinedOutput()
		output += string(out)
		if want := cmp.Or(exitComment.FindStringSubmatch(line)[1], "0"); strconv.Itoa(cmd.ProcessState.ExitCode()) != want {
			t.Errorf("%sgot %v, want exit status %s\n%.1500s", line, err, want, out)
		}
	}
	return output
}
