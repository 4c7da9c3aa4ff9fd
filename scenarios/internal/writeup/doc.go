// Package writeup reads the labelled paragraphs of a finding's opening comment, which package findings describes.
//
//	rules := writeup.Paragraph(s, "Rules")
//	options := writeup.Options(s)
package writeup
