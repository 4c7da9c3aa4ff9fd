package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const root = "../../.."

func TestGeneratedFilesAreCurrent(t *testing.T) {
	files, err := generate(filepath.Join(root, declarationDir))
	if err != nil {
		t.Fatal(err)
	}
	for _, out := range outputs {
		stored, err := os.ReadFile(filepath.Join(root, out.path))
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(stored, files[out.path]) {
			t.Errorf("%s is out of date: run make generate", out.path)
		}
	}
}

const declaration = `package typed

// QuotaSet says that a quota has changed.
//
//event:kind number=1 group=Metadata from=metadata-log
type QuotaSet struct {
	Client      id.Node 'slot:"Peer" role:"client" file:",optional"' // the limited client
	BytesPerSec int64   'slot:"Offset" range:"-1.."'
	Enforced    bool    'slot:"Sequence"'
}
`

// generateFrom generates the files for one source file, in which ' stands for a backquote.
func generateFrom(t *testing.T, source string) (map[string][]byte, error) {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "quota.go"), []byte(strings.ReplaceAll(source, "'", "`")), 0o644); err != nil {
		t.Fatal(err)
	}
	return generate(dir)
}

func TestOneDeclarationAddsAKind(t *testing.T) {
	files, err := generateFrom(t, declaration)
	if err != nil {
		t.Fatal(err)
	}
	for path, wanted := range map[string][]string{
		"model/event/kinds.go": {
			"QuotaSet Kind = 1",
			"QuotaSet: MetadataEvents",
			`{"quota-set", []string{"Peer:client", "Offset:bytes per sec", "Sequence:enforced"}}`,
		},
		"model/event/typed/codec.go": {"Enforced: e.Sequence != 0", "Sequence: int32(id.Bit(x.Enforced))"},
		"scenarios/history/kinds.go": {
			`{name: "client", slot: slotPeer, form: client, optional: true, none: int64(id.None), means: "the limited client"}`,
			`{name: "bytes_per_sec", slot: slotOffset, form: number(-1, 9223372036854775807)}`,
		},
	} {
		text := strings.Join(strings.Fields(string(files[path])), " ")
		for _, want := range wanted {
			if !strings.Contains(text, want) {
				t.Errorf("%s lacks %s", path, want)
			}
		}
	}
}

func TestBadDeclarations(t *testing.T) {
	for _, c := range []struct{ old, new, want string }{
		{"// QuotaSet says", "// It says", "quota.go:6: QuotaSet: the doc comment must start with the name"},
		{"//event:kind", "//event:knid", "must end with //event:kind"},
		{"number=1", "number=2", "the next free number is 1"},
		{"number=1", "number=256", "does not fit an event.Kind"},
		{"from=metadata-log", "from=quorum", `unknown role "quorum"`},
		{`slot:"Offset"`, "", "event.Event has no slot BytesPerSec"},
		{`slot:"Offset"`, `slot:"To"`, "int64 does not fit the slot To"},
		{`slot:"Sequence"`, `slot:"Offset"`, "BytesPerSec and Enforced share the slot Offset"},
		{"Enforced ", "Enforced, Logged ", "one named field per line"},
		{"group=Metadata", "group=Quota", "unknown group Quota"},
		{"int64 ", "float64 ", "float64 does not fit"},
		{`slot:"Sequence"`, `slot:"Mirror"`, "bool does not fit the slot Mirror"},
		{`range:"-1.."`, `range:"-1"`, `field BytesPerSec: invalid tag range:"-1"`},
		{`range:"-1.."`, `rnage:"-1.."`, "invalid tag"},
		{`range:"-1.."`, `range:"5..1"`, "the range is empty"},
		{`slot:"Sequence"`, `slot:"To" range:"0..1000"`, "does not fit the slot"},
		{`slot:"Sequence"`, `slot:Sequence`, "invalid tag"},
		{`role:"client"`, `role:"flag"`, "invalid tag"},
		{",optional", ",omitempty", "invalid tag"},
		{",optional", "optional", "the name optional is reserved"},
		{",optional", "enforced", "Client and Enforced are both called enforced"},
		{"type QuotaSet struct {", "type QuotaSet struct{}\n\n// B is.\n//event:kind number=1 group=World from=any\ntype B struct {",
			"QuotaSet and B both have number 1"},
	} {
		_, err := generateFrom(t, strings.Replace(declaration, c.old, c.new, 1))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("with %q for %q: got %v, want %q", c.new, c.old, err, c.want)
		}
	}
}
