package plan

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

// saved writes the output for one partition that ends at 1,000, and one more file.
func saved(t *testing.T, name, text string) []string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{
		"topics.txt":   {Data: []byte("Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n")},
		"earliest.txt": {Data: []byte("t:0:0\n")},
		"latest.txt":   {Data: []byte("t:0:1000\n")},
		name:           {Data: []byte(text)},
	}); err != nil {
		t.Fatal(err)
	}
	return []string{dir}
}

func TestImportUsesAllEvidence(t *testing.T) {
	const row = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID\ng t 0 "
	for _, c := range []struct {
		file, text string
		want       result
	}{
		{"groups.txt", row + "1400 1500 100 -", result{1, Possible, counts{"lost": 500, "lost at best": 0}, "kafka-consumer-groups disagree"}},
		{"groups.txt", row + "- 1500 - c", result{1, Possible, counts{"lost": 500, "lost at best": 0}, "kafka-consumer-groups disagree"}},
		{"groups.txt", row + "800 900 100 -", result{4, NotAnswered, nil, "kafka-consumer-groups disagree"}},
		{"groups.txt", row + "1400 - - -", result{4, NotAnswered, nil, "committed beyond the log end"}},
		{"t-0/leader-epoch-checkpoint", "0\n2\n0 0\n1 1200\n",
			result{1, Possible, counts{"lost": 200, "lost at best": 0}, "checkpoint disagree"}},
		{"groups.txt", "", result{4, NotAnswered, nil, "is empty: it has no groups, or the tool failed"}},
	} {
		r := imported(t, ImportOptions{Source: saved(t, c.file, c.text), Mirror: saved(t, "groups.txt", "\n"), State: "MIRRORING"})
		p := parsed(t, "imported.yaml", r.Plan)
		if p.Protocol != "aligned" || p.GroupsSaid != (c.file == "groups.txt") {
			t.Errorf("wrong revision or groups:\n%s", r.Plan)
		}
		p.Ask = []Question{Lost}
		if !strings.Contains(strings.Join(r.Missing, "\n"), c.want.text) {
			t.Errorf("%q is not among %q", c.want.text, r.Missing)
		}
		c.want.text = ""
		c.want.check(t, p)
	}
}

func TestImportOfOneDirectoryTwice(t *testing.T) {
	dir := saved(t, "groups.txt", "")
	r := imported(t, ImportOptions{Source: dir, Mirror: []string{dir[0] + "/."}, State: "MIRRORING"})
	if !strings.Contains(r.Missing[0], "both --source and --mirror") {
		t.Errorf("%q", r.Missing)
	}
}
