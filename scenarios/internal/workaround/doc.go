// Package workaround looks up what an operator can do about a finding without a patch. Every report takes its workarounds from here.
//
//	if w := workaround.For("older-position", design.Revision); w != nil {
//		fmt.Println(w)
//	}
//
// The words are in the finding's opening comment, which package findings describes.
package workaround
