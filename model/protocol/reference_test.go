package protocol

import (
	"reflect"
	"runtime"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/kip1279"
)

// The simulator runs the very functions that a revision's literal names.
func TestRevisionsSelectTheirLiterals(t *testing.T) {
	byName := cmp.FilterPath(func(p cmp.Path) bool { return p.Last().Type().Kind() == reflect.Func },
		cmp.Transformer("name", func(f any) string { return runtime.FuncForPC(reflect.ValueOf(f).Pointer()).Name() }))
	for name, literal := range map[string]kip1279.Revision{"add-remove": kip1279.AddRemove(), "start-stop": kip1279.StartStop(),
		"aligned": kip1279.Aligned(), "hardened": kip1279.Hardened()} {
		c, err := Revision(name)
		if err != nil {
			t.Fatal(err)
		}
		if d := cmp.Diff(literal, c.Reference(), byName); d != "" {
			t.Errorf("%s (-literal +options):\n%s", name, d)
		}
		if err := c.Set("stop-bump", "plus-one"); err != nil || cmp.Equal(literal, c.Reference(), byName) {
			t.Errorf("%s selects the same functions with another bump (%v)", name, err)
		}
	}
}
