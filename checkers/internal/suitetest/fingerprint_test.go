package suitetest_test

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unsafe"

	. "mirrorsim/checkers"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/cmd/dev/apart"
)

// visibility says how the changes of a field must show in the fingerprint.
type visibility int

const (
	exact     visibility = iota // each change gives a fingerprint of its own
	reduced                     // some change shows: the fingerprint has a fact about the field, such as whether it is set
	omitted                     // no change shows
	unchecked                   // a change may or may not show
)

// A rule applies to the named fields, and to all fields inside them. A name is a type and a path in it, as "ClusterPart.Stop.Index".
// If several names match a field, the one that starts furthest out decides, and then the longest. A field without a rule must be exact.
type rule struct {
	visibility visibility
	reason     string
	names      string
}

// The search merges worlds whose fingerprints are equal, so a field that is missing from a fingerprint can hide a violation.
func TestFingerprintHasEveryField(t *testing.T) {
	ruleOf := map[string]*rule{}
	for i := range fieldRules {
		for name := range strings.FieldsSeq(fieldRules[i].names) {
			if ruleOf[name] != nil {
				t.Errorf("%s is listed twice", name)
			}
			ruleOf[name] = &fieldRules[i]
		}
	}
	unused := maps.Clone(ruleOf)
	counts := map[visibility]int{}
	for _, f := range changeFields(specimen(t)) {
		name := mostSpecific(f.path, ruleOf)
		delete(unused, name)
		r := ruleOf[name]
		if r == nil {
			r = &rule{visibility: exact}
		}
		counts[r.visibility]++
		switch {
		case (r.visibility == exact || r.visibility == reduced) && f.shown == 0:
			t.Errorf("%s is not in the fingerprint: append it, or list it in fieldRules with the reason why no verdict depends on it", f)
		case r.visibility == exact && f.shown < f.changes:
			t.Errorf("only %d of %d changes of %s show in the fingerprint", f.shown, f.changes, f)
		case r.visibility == exact && f.twin != nil:
			t.Errorf("a change of %s and one of %s give the same fingerprint", f, f.twin)
		case r.visibility == omitted && f.shown > 0:
			t.Errorf("%s is in the fingerprint, but %s is listed as omitted (%s)", f, name, r.reason)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(unused)) {
		t.Errorf("%s is listed, but decides for no field", name)
	}
	t.Logf("%d exact, %d reduced, %d omitted, %d unchecked", counts[exact], counts[reduced], counts[omitted], counts[unchecked])
}

// field is what the changes of one field did to the fingerprint.
type field struct {
	path           []string
	changes, shown int
	twin           *field // has a change with the same fingerprint as one of these; it may be this field
}

func (f *field) String() string { return strings.Join(f.path, " > ") }

// changeFields changes every field of s in turn.
func changeFields(s *Suite) (fields []*field) {
	before := string(s.AppendState(nil))
	causes := map[string]*field{}
	apart.Changes(s, func(path []string) {
		if len(fields) == 0 || !slices.Equal(fields[len(fields)-1].path, path) {
			fields = append(fields, &field{path: path})
		}
		f := fields[len(fields)-1]
		f.changes++
		state, valid := fingerprint(s)
		if state == before {
			return
		}
		f.shown++
		if other := causes[state]; valid && other != nil {
			f.twin, other.twin = other, f
		}
		causes[state] = f
	})
	return fields
}

// fingerprint returns valid=false if AppendState panics, as it does on an index past its table. It has then read the changed field.
func fingerprint(s *Suite) (state string, valid bool) {
	defer func() { _ = recover() }()
	return string(s.AppendState(nil)), true
}

// mostSpecific returns the key of names that decides for the field at path, or "".
func mostSpecific[V any](path []string, names map[string]V) string {
	for from := range path {
		for to := len(path); to > from; to-- {
			name := nameOf(path[from:to])
			if _, listed := names[name]; listed {
				return name
			}
		}
	}
	return ""
}

// nameOf turns the path ["A.b", "B.c"] into "A.b.c".
func nameOf(path []string) string {
	name := path[0]
	for _, step := range path[1:] {
		name += step[strings.LastIndexByte(step, '.'):]
	}
	return name
}

// specimen returns a suite with all its checkers, in which every list and map has one entry, every pointer a value, and every bool is true.
// Integers are 0, so that each is a valid index. The exceptions are in specimenValues.
func specimen(t *testing.T) *Suite {
	t.Helper()
	s, err := NewSuite(TwoClusters)
	if err != nil {
		t.Fatal(err)
	}
	f := filler{used: map[string]bool{}}
	f.fill(reflect.ValueOf(s).Elem(), nil)
	for name := range specimenValues {
		if !f.used[name] {
			t.Errorf("%s is given a value, but is no field", name)
		}
	}
	return s
}

// filler notes which names of specimenValues it has used.
type filler struct{ used map[string]bool }

func (f *filler) fill(v reflect.Value, path []string) {
	v = reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem()
	filled := func(t reflect.Type, path []string) reflect.Value {
		x := reflect.New(t).Elem()
		f.fill(x, path)
		return x
	}
	name := mostSpecific(path, specimenValues)
	f.used[name] = true
	value, given := specimenValues[name]
	switch kind := v.Kind(); {
	case given && value == 0:
		v.SetZero()
	case kind == reflect.Struct:
		for i := range v.NumField() {
			// The second link of a chain stays nil.
			if step := v.Type().Name() + "." + v.Type().Field(i).Name; !slices.Contains(path, step) {
				f.fill(v.Field(i), append(slices.Clip(path), step))
			}
		}
	case kind == reflect.Pointer:
		v.Set(filled(v.Type().Elem(), path).Addr())
	case kind == reflect.Interface && !v.IsNil():
		v.Set(filled(v.Elem().Type(), path))
	case kind == reflect.Slice || kind == reflect.Array:
		if kind == reflect.Slice && v.Type().Elem().Kind() != reflect.Interface {
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		}
		f.fill(v.Index(0), path)
		for i := 1; i < v.Len() && v.Type().Elem().Kind() == reflect.Interface; i++ {
			f.fill(v.Index(i), path)
		}
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(filled(v.Type().Key(), path), filled(v.Type().Elem(), path))
	case kind == reflect.Bool:
		v.SetBool(true)
	case v.CanInt():
		v.SetInt(value)
	case v.CanUint():
		v.SetUint(uint64(value))
	}
}
