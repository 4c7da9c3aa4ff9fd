package main

import (
	"fmt"
	"go/types"
	"io"
	"os"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"

	"mirrorsim/cmd/mirrorcompat/internal/names"
)

func main() { os.Exit(run(os.Args[1:], os.Stdout)) }

func run(args []string, out io.Writer) int {
	if len(args) != 2 && len(args) != 3 {
		fmt.Fprintln(out, "usage: mirrorcompat OLD-DIR NEW-DIR [LIST]")
		return 2
	}
	var apis [2]*types.Package
	for i, dir := range args[:2] {
		var err error
		if apis[i], err = loadAPI(dir); err != nil {
			fmt.Fprintf(out, "mirrorcompat: %s: %v\n", dir, err)
			return 2
		}
	}
	broken := 0
	for _, change := range apidiff.Changes(apis[0], apis[1]).Changes {
		if !change.Compatible && !countGrew(change.Message) {
			fmt.Fprintln(out, change.Message)
			broken++
		}
	}
	fmt.Fprintf(out, "%d released names, %d incompatible changes\n", apis[0].Scope().Len(), broken)
	if len(args) == 3 {
		return max(min(broken, 1), checkList(apis[0], apis[1], args[2], out))
	}
	return min(broken, 1)
}

// checkList checks that the file at path lists exactly the names added since the release, and returns the exit status.
func checkList(released, current *types.Package, path string, out io.Writer) int {
	list, err := os.ReadFile(path)
	if err != nil {
		fmt.Fprintln(out, "mirrorcompat:", err)
		return 2
	}
	unlisted, stale := names.Compare(released, current, string(list))
	if len(unlisted) > 0 {
		fmt.Fprintf(out, "New exported names. Unexport them, or add these lines to %s:\n%s\n", path, strings.Join(unlisted, "\n"))
	}
	if len(stale) > 0 {
		fmt.Fprintf(out, "Nonexistent, released or repeated names. Remove these lines from %s:\n%s\n", path, strings.Join(stale, "\n"))
	}
	return min(len(unlisted)+len(stale), 1)
}

// loadAPI merges the module in dir into one package, in which p.X is named "X(p)". To apidiff, a move between two of the module's
// packages is then a rename, which it follows through the alias.
func loadAPI(dir string) (*types.Package, error) {
	// Type-checking the dependencies from source takes less time than compiling a release for its export data.
	loaded, err := packages.Load(&packages.Config{Dir: dir, Mode: packages.LoadAllSyntax}, "./...")
	if err != nil {
		return nil, err
	}
	api := types.NewPackage("api", "api")
	for _, p := range loaded {
		if len(p.Errors) > 0 {
			return nil, p.Errors[0]
		}
		importable := p.Name != "main" && !slices.Contains(strings.Split(p.PkgPath, "/"), "internal")
		for _, name := range p.Types.Scope().Names() {
			merged := name + "(" + p.PkgPath + ")"
			if !importable { // apidiff follows an unexported type where the API exposes it, but looks an exported one up by name
				merged = "_" + merged
			}
			if obj := move(p.Types.Scope().Lookup(name), api, merged); obj.Exported() {
				api.Scope().Insert(obj)
			}
		}
	}
	return api, nil
}

// move returns obj as a member of another package, under a new name.
func move(obj types.Object, to *types.Package, name string) types.Object {
	switch obj := obj.(type) {
	case *types.TypeName:
		// A named type points back to its TypeName, so this one has to change in place.
		*obj = *types.NewTypeName(obj.Pos(), to, name, obj.Type())
		return obj
	case *types.Const:
		return types.NewConst(obj.Pos(), to, name, obj.Type(), obj.Val())
	case *types.Func:
		return types.NewFunc(obj.Pos(), to, name, obj.Signature())
	default:
		return types.NewVar(obj.Pos(), to, name, obj.Type())
	}
}
