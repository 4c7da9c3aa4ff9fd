package runner_test

import (
	"bytes"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"testing"
	"unsafe"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// notCloned lists the fields that a Clone may drop or share although they are written later, with the reason for each.
var notCloned = map[string]string{
	"broker.Broker.lent":   "rebuilt at the start of each step",
	"failover.Head.at":     "set whenever a reused fact is delivered",
	"ledger.Ledger.Change": "describes only the current event",
}

// A fork is sound only if every Clone method keeps two rules:
//
//  1. The clone equals the original.
//  2. Memory that the two share is never written again.
//
// The test clones the nodes and the checkers throughout generated runs, and checks both rules. It sees only the fields that
// these runs use.
func TestClonesAreEqualAndIsolated(t *testing.T) {
	testenv.Long(t)
	const builtInSeeds, hostedSeeds = 12, 6
	revisions := protocol.Revisions()
	for seed := range uint64(builtInSeeds) {
		revision := revisions[int(seed)%len(revisions)].Name
		t.Run(fmt.Sprintf("%s/seed=%d", revision, seed), func(t *testing.T) {
			checkClones(t, seed, revision, nil)
		})
	}
	for seed := range uint64(hostedSeeds) {
		t.Run(fmt.Sprintf("reference leader/seed=%d", seed), func(t *testing.T) {
			checkClones(t, seed, "hardened", &protocol.Leader{New: leader.NewReference})
		})
	}
}

// checkClones runs one generated scenario. A nil hosted leader selects the built-in one.
func checkClones(t *testing.T, seed uint64, revision string, hosted *protocol.Leader) {
	const turnsBetweenClones = 150

	scenario := generate.Generate(seed, faults.Swarm)
	design, err := runner.ChooseWithLeader(scenario, revision, nil, hosted)
	if err != nil {
		t.Fatal(err)
	}
	run, err := runner.Prepare(scenario, runner.Options{Protocol: design.Config}.WithLevel(seed, faults.Swarm))
	if err != nil {
		t.Fatal(err)
	}
	if err := run.Boot(); err != nil {
		t.Fatal(err)
	}
	run.Begin()

	guard := newCloneGuard()
	for turn := 1; run.Turn(); turn++ {
		if turn%turnsBetweenClones != 0 {
			continue
		}
		guard.add(run.Suite(), run.Suite().Clone())
		for n := range id.Node(run.World.Nodes()) {
			if node := run.World.Node(n); node != nil {
				guard.add(node, node.Clone(run.World.Disk(n).Clone()))
			}
		}
	}
	if len(guard.shared) == 0 {
		t.Fatal("the run ended before the first clone")
	}
	for _, problem := range guard.problems() {
		t.Error(problem)
	}
}

// cloneGuard compares clones with their originals, and remembers the contents of the memory that they share.
type cloneGuard struct {
	unequal  map[field]bool
	shared   map[region]snapshot
	compared map[region]bool // within one clone; it ends cycles
	fields   map[reflect.Type][]field
}

// field is a struct field to which a problem is attributed.
type field struct {
	name  string // as package.Type.field
	index int
}

// region identifies the target of a pointer, a map, or the array of a slice. The array includes the spare capacity,
// because an append writes there.
type region struct {
	start    unsafe.Pointer
	via      reflect.Type
	capacity int
}

// snapshot is the contents of a region when it was first shared.
type snapshot struct {
	read     func() []byte // returns the current contents
	contents []byte
	through  field // where the sharing begins
}

func newCloneGuard() *cloneGuard {
	return &cloneGuard{
		unequal:  map[field]bool{},
		shared:   map[region]snapshot{},
		compared: map[region]bool{},
		fields:   map[reflect.Type][]field{},
	}
}

// regionOf returns the region of a pointer, a map or a slice.
func regionOf(v reflect.Value) region {
	r := region{start: v.UnsafePointer(), via: v.Type(), capacity: 1}
	if v.Kind() == reflect.Slice {
		r.capacity = v.Cap()
	}
	return r
}

// readerOf returns a function that reads the region that v refers to now, even after v is reassigned.
// A map has no fixed layout, so its sorted text stands for it.
func readerOf(v reflect.Value) func() []byte {
	if v.Kind() == reflect.Map {
		detached := v.Convert(v.Type()) // a copy of the reference
		return func() []byte { return fmt.Appendf(nil, "%#v", detached) }
	}
	r := regionOf(v)
	memory := unsafe.Slice((*byte)(r.start), r.capacity*int(r.via.Elem().Size()))
	return func() []byte { return memory }
}

// add checks a clone that has just been taken.
func (g *cloneGuard) add(original, clone any) {
	clear(g.compared)
	g.compare(reflect.ValueOf(original), reflect.ValueOf(clone), field{name: fmt.Sprintf("%T", original)})
}

// compare walks two values of field f in step, down to the memory that they share.
func (g *cloneGuard) compare(original, clone reflect.Value, f field) {
	if !shallowEqual(original, clone) {
		g.unequal[f] = true
		return
	}
	if sameMemory(original, clone) {
		g.watch(clone, f)
		return
	}
	switch original.Kind() {
	case reflect.Struct:
		for _, inner := range g.fieldsOf(original.Type()) {
			g.compare(original.Field(inner.index), clone.Field(inner.index), inner)
		}
	case reflect.Interface:
		if !original.IsNil() {
			g.compare(original.Elem(), clone.Elem(), f)
		}
	case reflect.Pointer:
		if r := regionOf(clone); !g.compared[r] {
			g.compared[r] = true
			g.compare(original.Elem(), clone.Elem(), f)
		}
	case reflect.Slice, reflect.Array:
		for i := range original.Len() {
			g.compare(original.Index(i), clone.Index(i), f)
		}
	case reflect.Map:
		for key, value := range original.Seq2() {
			g.compare(value, clone.MapIndex(key), f)
		}
	}
}

// sameMemory reports whether a and b are pointers, maps or slices that refer to the same place.
func sameMemory(a, b reflect.Value) bool {
	switch a.Kind() {
	case reflect.Pointer, reflect.Map, reflect.Slice:
		return a.UnsafePointer() == b.UnsafePointer()
	}
	return false
}

// shallowEqual compares two values of one type without their fields, elements and targets.
func shallowEqual(a, b reflect.Value) bool {
	if !b.IsValid() { // a missing map entry
		return false
	}
	switch a.Kind() {
	case reflect.Struct, reflect.Array:
		return true
	case reflect.Slice, reflect.Map:
		return a.Len() == b.Len()
	case reflect.Pointer, reflect.Func:
		return a.IsNil() == b.IsNil()
	case reflect.Interface:
		if a.IsNil() || b.IsNil() {
			return a.IsNil() == b.IsNil()
		}
		return a.Elem().Type() == b.Elem().Type()
	}
	return a.Equal(b)
}

// watch takes a snapshot of each region that v can reach. v is shared through field f.
func (g *cloneGuard) watch(v reflect.Value, f field) {
	switch v.Kind() {
	case reflect.Struct:
		for _, inner := range g.fieldsOf(v.Type()) {
			g.watch(v.Field(inner.index), f)
		}
	case reflect.Interface:
		g.watch(v.Elem(), f)
	case reflect.Pointer:
		if g.remember(v, f) {
			g.watch(v.Elem(), f)
		}
	case reflect.Slice, reflect.Array:
		if v.Kind() == reflect.Array || g.remember(v, f) {
			for i := range v.Len() {
				g.watch(v.Index(i), f)
			}
		}
	case reflect.Map:
		if g.remember(v, f) {
			for _, value := range v.Seq2() {
				g.watch(value, f)
			}
		}
	}
}

// remember takes a snapshot of the region of v, and reports whether the region is new.
func (g *cloneGuard) remember(v reflect.Value, f field) bool {
	if v.IsNil() {
		return false
	}
	r := regionOf(v)
	if _, ok := g.shared[r]; ok {
		return false
	}
	read := readerOf(v)
	g.shared[r] = snapshot{read: read, contents: bytes.Clone(read()), through: f}
	return true
}

// fieldsOf returns the fields of a struct type that the rules apply to.
func (g *cloneGuard) fieldsOf(t reflect.Type) []field {
	list, ok := g.fields[t]
	if !ok {
		for i := range t.NumField() {
			if name := t.String() + "." + t.Field(i).Name; notCloned[name] == "" {
				list = append(list, field{name: name, index: i})
			}
		}
		g.fields[t] = list
	}
	return list
}

// problems returns one sentence for each field that has broken a rule.
func (g *cloneGuard) problems() []string {
	found := map[string]bool{}
	for f := range g.unequal {
		found[f.name+" differs between a clone and its original"] = true
	}
	for _, before := range g.shared {
		if !bytes.Equal(before.read(), before.contents) {
			found[before.through.name+" is shared with a clone, and was written afterwards"] = true
		}
	}
	return slices.Sorted(maps.Keys(found))
}
