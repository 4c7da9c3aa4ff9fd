package pages

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/runner"
)

// figure pairs a phrase of the README with the phrase of the file that it repeats. Both are regular expressions over text in which
// white space is collapsed and links are replaced by their text. Their groups must be equal.
type figure struct{ readme, file, source string }

var figures = []figure{
	{`You need Go ([\d.]+) `, "go.mod", ` go (\d+\.\d+)`},
	{`in (\d+) of \d+ random failover scenarios`, "docs/fidelity.md", `(\d+) runs agree throughout`},
	{`in \d+ of (\d+) random failover scenarios`, "docs/fidelity.md", `brokers --seeds (\d+)`},
	{`detected (\d+) of (\d+) planted bugs`, "docs/performance.md", `detected (\d+) of (\d+) bugs`},
	{`Commit (\w+) detected`, "docs/performance.md", `Commit (\w+) detected`},
	{`showuon/kafka (\w+)\)`, "docs/fidelity.md", `showuon/kafka, branch .cl3., at (\w+)`},
	{`the prototype's code of (\w+ \d+)`, "docs/fidelity.md", `up to \w+ of (\w+ \d+)`},
}

var (
	linkedText = regexp.MustCompile(`\[([^]]+)\]\([^)]+\)`)
	// quantity matches a number in digits or words. It matches the name of a KIP too, so that its digits can be told from a figure.
	quantity = regexp.MustCompile(`(?i)KIP-\d+|\d+([,.]\d+)*|\b(zero|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|` +
		`\w+teen|(twen|thir|for|fif|six|seven|eigh|nine)ty|dozen|hundred|thousand|million|billion|half|third|quarter|twice)s?\b`)
)

func readFile(path string) string { return string(must(os.ReadFile(root + path))) }

func flatten(markdown string) string {
	return strings.Join(strings.Fields(linkedText.ReplaceAllString(strings.ReplaceAll(markdown, "**", ""), "$1")), " ")
}

// section returns the text below a second-level heading, or "".
func section(page, heading string) string {
	_, rest, _ := strings.Cut(page, "\n## "+heading+"\n")
	text, _, _ := strings.Cut(rest, "\n## ")
	return text
}

// figureProblems lists the figures of a README that differ from their source, and those under "Figures and limits" that have none.
func figureProblems(readme string) (problems []string) {
	listed := flatten(section(readme, "Figures and limits"))
	if listed == "" {
		return []string{`there is no section "Figures and limits"`}
	}
	unsourced := []byte(listed)
	for _, f := range figures {
		phrase := regexp.MustCompile(f.readme)
		claims := phrase.FindAllStringSubmatch(flatten(readme), -1)
		sources := regexp.MustCompile(f.source).FindAllStringSubmatch(flatten(readFile(f.file)), -1)
		if len(claims) == 0 || len(sources) != 1 {
			problems = append(problems,
				fmt.Sprintf("%q matches the README %d times, and %q matches %s %d times", f.readme, len(claims), f.source, f.file, len(sources)))
			continue
		}
		for _, claim := range claims {
			if !slices.EqualFunc(claim[1:], sources[0][1:], strings.EqualFold) {
				problems = append(problems, fmt.Sprintf("the README says %q, but %s says %q", claim[0], f.file, sources[0][0]))
			}
		}
		for _, at := range phrase.FindAllStringSubmatchIndex(listed, -1) {
			for group := range slices.Chunk(at[2:], 2) {
				clear(unsourced[group[0]:group[1]])
			}
		}
	}
	for _, number := range quantity.FindAllString(string(unsourced), -1) {
		if !strings.HasPrefix(number, "KIP-") {
			problems = append(problems, fmt.Sprintf("the figure %q has no source; add it to the list of figures in this test", number))
		}
	}
	return problems
}

func TestReadmeFiguresAgreeWithTheirSources(t *testing.T) {
	for _, problem := range figureProblems(readFile("README.md")) {
		t.Error(problem)
	}
}

func TestWrongOrUnsourcedFigureIsDetected(t *testing.T) {
	for line, want := range map[string]string{
		"- A sweep detected 99 of 99 planted bugs.":  "but docs/performance.md says",
		"- A sweep runs [1,234 seeds](x.md) a week.": `"1,234" has no source`,
		"- Seven brokers were compared.":             `"Seven" has no source`,
	} {
		const heading = "## Figures and limits\n"
		problems := figureProblems(strings.Replace(readFile("README.md"), heading, heading+line+"\n", 1))
		if !strings.Contains(strings.Join(problems, "\n"), want) {
			t.Errorf("after adding %q, got %q, want %q", line, problems, want)
		}
	}
}

func TestReadmeCountsOurInterpretations(t *testing.T) {
	readme := readFile("README.md")
	stale := readmeCount.ReplaceAllLiteralString(readme, "0 of `start-stop`'s 0 decisions are our interpretation")
	if current := must(withInterpretations(stale)); current != readme {
		t.Errorf("the README must say %q; rewrite it with make generate", readmeCount.FindString(current))
	}
	if _, err := withInterpretations(readmeCount.ReplaceAllLiteralString(readme, "")); err == nil {
		t.Error("a README without the count was accepted")
	}
}

// functionNames returns the functions that a Go file declares, with methods as Type.Method.
func functionNames(path string) (names []string, err error) {
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, decl := range file.Decls {
		f, ok := decl.(*ast.FuncDecl)
		if !ok {
			continue
		}
		name := f.Name.Name
		if f.Recv != nil {
			for node := range ast.Preorder(f.Recv.List[0].Type) {
				if receiver, ok := node.(*ast.Ident); ok {
					name = receiver.Name + "." + name
					break
				}
			}
		}
		names = append(names, name)
	}
	return names, nil
}

func TestCodeMapNamesRealFunctions(t *testing.T) {
	text := section(readFile("docs/architecture.md"), "Code map")
	_, table, _ := strings.Cut(text, "|---|\n")
	for _, part := range []string{
		"partition leader", "Each step of the KIP",
		"state machine", "LME truncation", "Stop sequence", "Producer reset", "scheduler", "Linearizability", "Epoch checks",
	} {
		if !strings.Contains(table, part) {
			t.Errorf("the table has no row for %q", part)
		}
	}
	row := regexp.MustCompile("^\\| [^|]+ \\| \\[(.+)\\]\\(\\.\\./(.+)\\) \\| `(.+)` \\|\n$")
	pageRow := regexp.MustCompile(`^\| [^|]+ \| \[(.+\.md)\]\(.+\) \| (.+) \|\n$`)
	for line := range strings.Lines(table) {
		if !strings.HasPrefix(line, "|") {
			break
		}
		if cells := pageRow.FindStringSubmatch(line); cells != nil {
			if section(readFile(cells[1]), cells[2]) == "" {
				t.Errorf("%s has no section %q", cells[1], cells[2])
			}
			continue
		}
		cells := row.FindStringSubmatch(line)
		if cells == nil || cells[1] != cells[2] {
			t.Errorf("want a part, a link that shows its path, and functions: %s", line)
			continue
		}
		declared, err := functionNames(root + cells[2])
		if err != nil {
			t.Error(err)
		}
		for name := range strings.SplitSeq(cells[3], "`, `") {
			if !slices.Contains(declared, name) {
				t.Errorf("%s does not declare %s", cells[2], name)
			}
		}
	}
}

// The README introduces the revisions that most users need, and sends the others to the glossary.
func TestReadmeNamesTheDefaultAndGlossaryEveryRevision(t *testing.T) {
	text := flatten(section(readFile("README.md"), "The protocol and its code"))
	for _, phrase := range []string{"`" + runner.DefaultRevision + "` is the default", "`hardened`"} {
		if !strings.Contains(text, phrase) {
			t.Errorf("the README does not say %q", phrase)
		}
	}
	listed := section(readFile("docs/glossary.md"), "Revisions")
	for _, revision := range protocol.Revisions() {
		if !strings.Contains(listed, "`"+revision.Name+"`") {
			t.Errorf("the glossary does not list the revision %s", revision.Name)
		}
	}
}
