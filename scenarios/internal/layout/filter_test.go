package layout

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

func TestExclusionWinsAndHasADefault(t *testing.T) {
	all, butUsers := &format.Mirror{Include: []string{".*"}}, &format.Mirror{Include: []string{".*"}, Exclude: []string{"users"}}
	got := []bool{IncludesTopic(all, "users"), IncludesTopic(all, "__x"), IncludesTopic(butUsers, "users"), IncludesTopic(butUsers, "__x"),
		IncludesTopic(&format.Mirror{}, "users"), IncludesGroup(&format.Mirror{}, "g")}
	if diff := cmp.Diff([]bool{true, false, false, true, false, true}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestGroupsFollowsChangesUntilTheMirrorIsDeleted(t *testing.T) {
	const cluster, mirror, group = 0, 1, 0
	layout := &Layout{
		Scenario: &format.Scenario{Mirrors: []format.Mirror{{Name: "m", From: "A", To: "B"}}},
		Names:    &id.Names{Clusters: []string{"B"}, Mirrors: []string{"", "m"}, Nodes: []string{"g"}},
	}
	var declared GroupFilters
	excluded := declared
	excluded.Observe(cluster, new(typed.GroupFilterChanged{Mirror: mirror, Group: group, Exclude: true}.Pack()))
	recreated := excluded
	recreated.Observe(cluster, new(typed.MirrorRemoved{Mirror: mirror}.Pack()))
	var got []bool
	for _, g := range []GroupFilters{declared, excluded, recreated} {
		got = append(got, g.Syncs(layout, cluster, mirror, group))
	}
	if diff := cmp.Diff([]bool{true, false, true}, got); diff != "" {
		t.Errorf("the group is synced (-want +got):\n%s", diff)
	}
	if cmp.Equal(declared.AppendState(nil), excluded.AppendState(nil)) {
		t.Error("the change is missing from the fingerprint")
	}
}

func TestStoredAppliesTheRecordsOfOneMirror(t *testing.T) {
	log := []record.Metadata{
		&record.MirrorRecord{Mirror: 1, Include: []string{"a"}},
		&record.TopicFilterRecord{Mirror: 1, Exclude: true, Patterns: []string{"b"}},
		&record.GroupFilterRecord{Mirror: 2, Patterns: []string{"c"}},
	}
	got, exists := StoredFilters(log, 1)
	if diff := cmp.Diff([][]string{{"a"}, {"b"}, nil}, [][]string{got.Include, got.Exclude, got.Groups}); diff != "" || !exists {
		t.Errorf("exists: %t (-want +got):\n%s", exists, diff)
	}
	if _, exists := StoredFilters(append(log, &record.RemoveMirrorRecord{Mirror: 1}), 1); exists {
		t.Error("a deleted mirror exists")
	}
}
