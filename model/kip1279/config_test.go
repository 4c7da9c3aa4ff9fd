package kip1279

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestMirrorNameSpelling(t *testing.T) {
	for name, want := range map[string][4]string{ // in the order of allDesired
		"add-remove": {"", "m", "m.paused", "m.removed"},
		"start-stop": {"", "m", "m.paused", "m.stopped"},
		"aligned":    {}, // the desired state is a metadata record
		"hardened":   {"", "m", "m.paused", "m.stopped"},
	} {
		for i, desired := range allDesired {
			if got := revisions[name].MirrorName.Format("m", desired); got != want[i] {
				t.Errorf("%s: Format(m, %s) = %q, want %q", name, desired, got, want[i])
			}
		}
	}
}

// A name is valid exactly if mirror.name is unambiguous for it, provided that it is a legal topic name.
func TestValidNamesSurviveTheConfig(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.SampledFrom([]MirrorName{AddRemove().MirrorName, StartStop().MirrorName}).Draw(t, "spelling")
		name := rapid.StringMatching(`[a-zA-Z0-9_-]{1,4}(\.|\.paused|\.stopped|\.removed){0,2}`).Draw(t, "name")
		survives := true
		for _, want := range []Desired{WantMirroring, WantPaused, WantStopped} {
			mirror, desired := n.Parse(n.Format(name, want))
			survives = survives && mirror == name && desired == want
		}
		if n.Valid(name) != survives {
			t.Fatalf("Valid(%q) = %t, but survives Format and Parse = %t", name, n.Valid(name), survives)
		}
	})
}

func TestUnsetMirrorNameMeansNotMirrored(t *testing.T) {
	if mirror, desired := StartStop().MirrorName.Parse(""); mirror != "" || desired != NotMirrored {
		t.Errorf("got %q, %s", mirror, desired)
	}
}

func TestMirrorNameMustBeALegalTopicName(t *testing.T) {
	for name, want := range map[string]bool{
		"Dc-1_to.dc-2": true, "...": true, strings.Repeat("m", 249): true,
		"": false, ".": false, "..": false, "a b": false, "a:b": false, "é": false, strings.Repeat("m", 250): false,
	} {
		if got := StartStop().MirrorName.Valid(name); got != want {
			t.Errorf("Valid(%q) = %t", name, got)
		}
	}
}

func TestStopMovesPatternsFromIncludeToExclude(t *testing.T) {
	entries := []string{"a", "b", "a.*", ".*"} // they are compared as text, although some match others
	rapid.Check(t, func(t *rapid.T) {
		list := rapid.SliceOfDistinct(rapid.SampledFrom(entries), rapid.ID)
		include, exclude := list.Draw(t, "include"), list.Draw(t, "exclude")
		patterns := rapid.SliceOfN(rapid.SampledFrom(entries), 0, 3).Draw(t, "patterns")
		before := slices.Concat(include, exclude)
		newInclude, newExclude := ExcludePatterns(include, exclude, patterns)
		for _, entry := range entries {
			stopped := slices.Contains(patterns, entry)
			if slices.Contains(newInclude, entry) != (slices.Contains(include, entry) && !stopped) {
				t.Fatalf("include %q is wrong about %q", newInclude, entry)
			}
			if slices.Contains(newExclude, entry) != (slices.Contains(exclude, entry) || stopped) {
				t.Fatalf("exclude %q is wrong about %q", newExclude, entry)
			}
		}
		if !slices.IsSortedFunc(newInclude, func(a, b string) int { return slices.Index(include, a) - slices.Index(include, b) }) ||
			!slices.Equal(newExclude[:len(exclude)], exclude) {
			t.Fatalf("the order has changed: %q, %q", newInclude, newExclude)
		}
		if len(slices.Compact(slices.Sorted(slices.Values(newExclude)))) != len(newExclude) {
			t.Fatalf("exclude %q has a duplicate", newExclude)
		}
		if !slices.Equal(slices.Concat(include, exclude), before) {
			t.Fatalf("the arguments have changed: %q, %q", include, exclude)
		}
	})
}
