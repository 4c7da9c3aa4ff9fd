package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/format"
)

func fmtCommand(asJSON *bool) *cobra.Command {
	var write bool
	c := &cobra.Command{
		Use:   "fmt FILE...",
		Short: "Format scenario files",
		Long: "Print scenario files in canonical form, keeping their comments. With -w, rewrite them in place.\n" +
			"Nothing is written unless every file parses.",
		Args: arguments(1, -1),
		RunE: func(c *cobra.Command, args []string) error {
			l := listing{Schema: "mirrorsim.scenarios/1"}
			for _, file := range args { // all are parsed before one is written
				s, err := read(file, "a scenario file", format.ReadFile)
				if err == nil && write {
					err = rewritable(file)
				}
				if err != nil {
					return err
				}
				l.Scenarios = append(l.Scenarios, listed{Name: s.Name, Story: s.Story, Text: string(s.AppendText(nil))})
			}
			for i, x := range l.Scenarios {
				if write {
					if err := replace(args[i], x.Text); err != nil {
						return err
					}
				} else if !*asJSON {
					fmt.Fprint(c.OutOrStdout(), x.Text)
				}
			}
			if *asJSON {
				printJSON(c.OutOrStdout(), l)
			}
			return nil
		},
	}
	c.Flags().BoolVarP(&write, "write", "w", false, "write the result back to the file")
	return c
}
