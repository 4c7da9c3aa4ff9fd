package main

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// listValue is a string flag that holds a comma-separated list. Repeating the flag adds to the list.
type listValue struct {
	pflag.Value
	given []string
}

func (v *listValue) Set(text string) error {
	v.given = append(v.given, text)
	return v.Value.Set(strings.Join(v.given, ","))
}

// accumulate makes each of the named string flags of c a listValue.
func accumulate(c *cobra.Command, names ...string) {
	for _, name := range names {
		f := c.Flags().Lookup(name)
		f.Value = &listValue{Value: f.Value}
		f.Usage += ";\nrepeat the flag, or use commas, to name several"
	}
}
