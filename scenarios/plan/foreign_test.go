package plan

import (
	"slices"
	"strings"
	"testing"
)

func TestJSONEscapes(t *testing.T) {
	for src, want := range map[string]string{
		`{"a": "x\ud83d\ude80\uD83D\uDE80"}`: "x🚀🚀",
		`{"a": "\\ud83d\\ude80"}`:            `\ud83d\ude80`,
		`{"a": "\/\u00e9\"\n\b"}`:            "/é\"\n\b",
		`{a: '\ud83d\ude80'}`:                `\ud83d\ude80`,
	} {
		r := &reader{}
		if root := r.root([]byte(src)); root == nil || root.Content[1].Value != want {
			t.Errorf("%s: %v, want %q", src, r.err(), want)
		}
	}
}

func TestStopAll(t *testing.T) {
	const text = `plan: x
clusters: {east: {}, west: {}}
mirrors: {dr: {from: east, to: west}}
topics:
  t:
    mirror: dr
    partitions: {0: {east: {replicas: [1], log-start: 0, end: 9}, west: {replicas: [1], log-start: 0, end: 9}, state: MIRRORING}}
groups: {g: &g {offsets: {t: {0: {east: 1, west: 1}}}}, h: *g}
producers: {p: &p {cluster: east, topics: [t], rate: 1}, q: *p}
steps:
  - stop-producers: {}
  - stop-groups: g
  - stop-groups: {}
`
	p, err := Parse("mine.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(p.Steps[0].Names, []int{0, 1}) || !slices.Equal(p.Steps[2].Names, []int{1}) {
		t.Errorf("%+v", p.Steps)
	}
	wantErrorAt(t, text+"  - stop-groups: {}\n", 14, "every group was stopped by a step above")
	wantErrorAt(t, strings.Replace(text, "stop-producers: {}", "stop-producers:", 1), 11, "or {} for all")
}
