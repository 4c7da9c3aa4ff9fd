package rules

import (
	"go/ast"
	"go/types"
	"slices"

	"golang.org/x/tools/go/analysis"
)

// slots refuses the packed fields of event.Event outside the packages that convert them, in tests too.
var slots = &analysis.Analyzer{
	Name: "slots",
	Doc: "refuse raw slots of event.Event\n\n" +
		"A slot means something else in each kind of event. Only model/event and scenarios/history may read or write one; " +
		"other code uses the structs of model/event/typed.",
	Run: runSlots,
}

// commonFields are the fields of event.Event that mean the same in every kind. All others are slots.
var commonFields = []string{"Index", "At", "Kind", "Node", "Mirror", "Partition", "Life"}

func runSlots(pass *analysis.Pass) (any, error) {
	dir, ok := packageDir(pass)
	if !ok || within(dir, "model/event") || within(dir, "scenarios/history") {
		return nil, nil
	}
	for _, file := range pass.Files {
		for node := range ast.Preorder(file) {
			if name, ok := node.(*ast.Ident); ok && isSlot(pass.TypesInfo.Uses[name]) {
				pass.Reportf(name.Pos(), "raw event slot %s: read the event with typed.AsKIND, and write it with Pack", name.Name)
			}
		}
	}
	return nil, nil
}

// isSlot reports whether object is a slot of event.Event, however the code reached it.
func isSlot(object types.Object) bool {
	field, ok := object.(*types.Var)
	if !ok || !field.IsField() || field.Pkg().Path() != module+"/model/event" || slices.Contains(commonFields, field.Name()) {
		return false
	}
	packed := field.Pkg().Scope().Lookup("Event").Type().Underlying().(*types.Struct)
	return slices.Contains(slices.Collect(packed.Fields()), field)
}
