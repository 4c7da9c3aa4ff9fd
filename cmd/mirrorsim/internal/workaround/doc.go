// Package workaround prints what an operator can do about a finding that a command has named as the cause of a failure.
//
//	var printer workaround.Printer
//	printer.Print(out, design, workaround.NamedIn(advice)...)
//
// The words are the "Workaround:" paragraph of the finding's opening comment, which package findings describes.
package workaround
