// Package wording shapes the text of messages: it joins lists, wraps lines, quotes shell words, and finds the name that a
// misspelt word resembles.
//
//	fmt.Print(wording.Folded("  note: ", sentence))
//
// It is outside internal only because the command needs it too.
package wording
