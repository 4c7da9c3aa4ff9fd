package plan

import (
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

func TestAVersionDirectiveIsAcceptedAndKeepsTheLineNumbers(t *testing.T) {
	const lineOfLag = 16
	for _, head := range []string{
		"%YAML 1.2\n---\n",
		"%YAML 1.1\n---\n",
		"\ufeff%YAML 1.2\r\n---\r\n",
		"# a plan\n\n%TAG ! tag:example.com,2027:\n%YAML  1.2 # the version\n---\n",
	} {
		if _, err := Parse("mine.yaml", []byte(head+sound)); err != nil {
			t.Errorf("%q: %v", head, err)
		}
		wantErrorAt(t, head+strings.Replace(sound, "lag: 20", "lag: 1021", 1), lineOfLag+strings.Count(head, "\n"), "")
	}
	wantErrorAt(t, "%YAML 1.2\n---\nplan: x\nclusters: @x\n", 4, "neither YAML nor JSON")
	wantErrorAt(t, inUTF16(t, "%YAML 1.2\n---\nplan: x\nclusters: @x\n"), 4, "neither YAML nor JSON")
	wantErrorAt(t, "%YAML 1.2 protocol: start-stop\n"+sound, 1, "neither YAML nor JSON")
	wantErrorAt(t, "%YAML 2.0\n---\n"+sound, 1, "neither YAML nor JSON")
}

func TestAVersionDirectiveCanEndInACarriageReturn(t *testing.T) {
	if _, err := Parse("mine.yaml", []byte(strings.ReplaceAll("# a plan\n%YAML 1.2\n---\n"+sound, "\n", "\r"))); err != nil {
		t.Error(err)
	}
}

func TestASecondPlanWithAVersionDirectiveIsNamed(t *testing.T) {
	const head = "%YAML 1.2\n---\n"
	for _, between := range []string{"", "...\n", "...\n# the second plan\n"} {
		beforeSecond := head + sound + between + head
		wantErrorAt(t, beforeSecond+sound, strings.Count(beforeSecond, "\n")+1, "a second YAML document")
	}
}

func TestACommentCanBeInALegacyCodePage(t *testing.T) {
	const comment = "# \xdcbergabe an K\xf6ln\n"
	if _, err := Parse("mine.yaml", []byte(comment+sound)); err != nil {
		t.Error(err)
	}
	wantErrorAt(t, comment+"plan: x\nclusters: @x\n", 3, "neither YAML nor JSON")
}

func TestAMarkdownFenceIsNamed(t *testing.T) {
	const named = "Markdown code fence"
	wantErrorAt(t, "```yaml\n"+sound+"```\n", 1, named)
	wantErrorAt(t, "\ufeff\r\n  ```\r\n"+sound+"```\r\n", 2, named)
	wantErrorAt(t, inUTF16(t, "```yaml\n"+sound+"```\n"), 1, named)
	wantErrorAt(t, "~~~yaml\n"+sound+"~~~\n", 1, named)
	wantErrorAt(t, "Here is the plan:\n\n```yaml\n"+sound+"```\n", 3, named)
	wantErrorAt(t, sound+"```\n", strings.Count(sound, "\n")+1, named)
	wantErrorAt(t, "plan: |\n  ```\nclusters: @x\n", 3, "neither YAML nor JSON")
}

func wantErrorAt(t *testing.T, src string, line int, text string) {
	t.Helper()
	_, err := Parse("mine.yaml", []byte(src))
	if err == nil || !strings.HasPrefix(err.Error(), fmt.Sprintf("mine.yaml:%d: ", line)) || !strings.Contains(err.Error(), text) {
		t.Errorf("%.30q: got %v, want %q at line %d", src, err, text, line)
	}
}

func inUTF16(t *testing.T, text string) string {
	t.Helper()
	encoded, err := unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return encoded
}
