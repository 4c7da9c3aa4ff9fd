package main

import (
	"go/ast"
	"path"
	"strings"
)

// scope has the packages that each qualifier can stand for in one file. Unqualified names have the qualifier ".", as in an import.
type scope map[string][]string

func newScope(pkg string, file *ast.File) scope {
	s := scope{".": {pkg}}
	for _, spec := range file.Imports {
		imported := strings.Trim(spec.Path.Value, `"`)
		qualifier := path.Base(imported)
		if spec.Name != nil {
			qualifier = spec.Name.Name
		}
		s[qualifier] = append(s[qualifier], imported)
	}
	return s
}

// mentionedIn returns every symbol that a name in the node may refer to.
func (s scope) mentionedIn(node ast.Node) []symbol {
	var mentioned []symbol
	mention := func(qualifier, name string) {
		for _, pkg := range s[qualifier] {
			mentioned = append(mentioned, symbol{pkg, name})
		}
	}
	ast.Inspect(node, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			if qualifier, ok := n.X.(*ast.Ident); ok {
				mention(qualifier.Name, n.Sel.Name)
			}
			mentioned = append(mentioned, s.mentionedIn(n.X)...)
			return false
		case *ast.Ident:
			if n.Name != "_" {
				mention(".", n.Name)
			}
		}
		return true
	})
	return mentioned
}

// declaredBy returns the package-level names that a declaration is a part of.
func declaredBy(decl ast.Decl) []string {
	if f, ok := decl.(*ast.FuncDecl); ok {
		return []string{ownerOf(f)}
	}
	var names []string
	for _, spec := range decl.(*ast.GenDecl).Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			names = append(names, spec.Name.Name)
		case *ast.ValueSpec:
			for _, name := range spec.Names {
				names = append(names, name.Name)
			}
		}
	}
	return names
}

// ownerOf returns the name of a method's receiver type, or the name of a plain function.
func ownerOf(f *ast.FuncDecl) string {
	if f.Recv != nil {
		for node := range ast.Preorder(f.Recv.List[0].Type) {
			if name, ok := node.(*ast.Ident); ok {
				return name.Name
			}
		}
	}
	return f.Name.Name
}
