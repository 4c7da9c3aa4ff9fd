package main

import (
	"regexp"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// leadingZeros matches a number that pflag would read as octal, and captures its sign and its significant digits.
var leadingZeros = regexp.MustCompile(`^([+-]?)0(?:_?0)*_?([0-9][0-9_]*)$`)

// decimalValue is an integer flag that reads 010 as ten. It leaves every other spelling, such as 0x10 or 1_000, to pflag.
type decimalValue struct{ pflag.Value }

func (v decimalValue) Set(text string) error {
	return v.Value.Set(leadingZeros.ReplaceAllString(text, "$1$2"))
}

var integerType = regexp.MustCompile(`^u?int[0-9]*$`)

// readIntegersAsDecimal makes each integer flag of c and of its subcommands a decimalValue.
func readIntegersAsDecimal(c *cobra.Command) {
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if integerType.MatchString(f.Value.Type()) {
			f.Value = decimalValue{f.Value}
		}
	})
	for _, sub := range c.Commands() {
		readIntegersAsDecimal(sub)
	}
}
