package rewrite

import (
	"go/ast"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// source is one file of a package.
type source struct {
	dir, path string // of the package and the file: from the module's root, with slashes
	text      string
	tree      *ast.File
}

// load type-checks the packages below dir, and returns them ordered by path. The error says that one does not compile.
func load(root, dir string) ([]*packages.Package, error) {
	list, err := packages.Load(&packages.Config{Dir: root, Mode: packages.LoadSyntax}, "./"+dir+"/...")
	for _, p := range list {
		if len(p.Errors) > 0 {
			return nil, p.Errors[0]
		}
	}
	slices.SortFunc(list, func(a, b *packages.Package) int { return strings.Compare(a.PkgPath, b.PkgPath) })
	return list, err
}
