package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/history"
)

// helpTopics returns the reference tables that "mirrorsim help TOPIC" prints.
func helpTopics() []*cobra.Command {
	return []*cobra.Command{{
		Use:   "events",
		Short: "The event kinds of a history file, and their fields",
		Long: "The event kinds of a history file; see docs/file-formats.md. ? marks a field that is omitted when it is none, 0 or false.\n" +
			"In Go, each kind is a struct of mirrorsim/model/event/typed.\n\n" + plainTables(history.Tables()),
	}, {
		Use:   "language",
		Short: "An index of the keywords of scenario files",
		Long:  languageIndex(),
	}}
}

// plainTables formats Markdown headings and tables for a terminal. It aligns only the first column, as the others can be long.
func plainTables(markdown string) string {
	var b strings.Builder
	for line := range strings.Lines(strings.ReplaceAll(markdown, "`", "")) {
		switch {
		case strings.HasPrefix(line, "|---"):
		case strings.HasPrefix(line, "| "):
			name, rest, _ := strings.Cut(strings.Trim(line, "| \n"), " | ")
			fmt.Fprintf(&b, "  %-27s %s\n", name, rest)
		default:
			b.WriteString(strings.TrimPrefix(line, "### "))
		}
	}
	return b.String()
}
