// Package tree checks the rules that span the repository rather than one Go package: the top-level layout, make targets, required
// libraries, the size of large types, and links in the docs.
//
//	problems, err := tree.Check(os.DirFS("."))
package tree
