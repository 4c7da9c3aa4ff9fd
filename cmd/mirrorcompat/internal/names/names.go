package names

import (
	"go/types"
	"maps"
	"slices"
	"strings"

	"golang.org/x/tools/go/types/typeutil"
)

// Compare returns the names that current adds to released and list lacks, and the lines of list that are not such additions.
// Each package is a whole module, in which p.X is named "X(p)". Blank lines and lines that start with # are ignored.
func Compare(released, current *types.Package, list string) (unlisted, stale []string) {
	added := exported(current)
	for name := range exported(released) {
		delete(added, name)
	}
	for line := range strings.Lines(list) {
		if name := strings.TrimSpace(line); added[name] {
			delete(added, name)
		} else if name != "" && name[0] != '#' {
			stale = append(stale, name)
		}
	}
	return slices.Sorted(maps.Keys(added)), stale
}

// exported returns the names that an importer can use, as "p.X" and "p.X.Member".
func exported(api *types.Package) map[string]bool {
	names := map[string]bool{}
	// members adds the fields and methods of t below name. It follows an unexported or internal type wherever the API exposes it.
	var members func(name string, t types.Type, declared bool, outer ...types.Type)
	members = func(name string, t types.Type, declared bool, outer ...types.Type) {
		t = types.Unalias(t)
		if named, ok := t.(*types.Named); ok {
			foreignOrPublic := named.Obj().Pkg() != api || api.Scope().Lookup(named.Obj().Name()) != nil
			if foreignOrPublic && !declared || slices.Contains(outer, t) {
				return
			}
			outer = append(outer, t)
		}
		add := func(member types.Object) {
			if member.Exported() {
				names[name+"."+member.Name()] = true
				members(name+"."+member.Name(), member.Type(), false, outer...)
			}
		}
		if _, pointer := t.(*types.Pointer); !pointer {
			for _, method := range typeutil.IntuitiveMethodSet(t, nil) {
				add(method.Obj())
			}
		}
		switch t := t.Underlying().(type) {
		case *types.Struct:
			for field := range t.Fields() {
				if add(field); field.Embedded() {
					members(name, field.Type(), false, outer...)
				}
			}
		case *types.Signature:
			for _, v := range slices.AppendSeq(slices.Collect(t.Params().Variables()), t.Results().Variables()) {
				members(name, v.Type(), false, outer...)
			}
		case interface{ Elem() types.Type }:
			members(name, t.Elem(), false, outer...)
		}
	}
	for _, merged := range api.Scope().Names() {
		obj := api.Scope().Lookup(merged)
		ident, path, _ := strings.Cut(strings.TrimSuffix(merged, ")"), "(")
		_, declared := obj.(*types.TypeName)
		names[path+"."+ident] = true
		members(path+"."+ident, obj.Type(), declared)
	}
	return names
}
