package main

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// integerFlags returns the integer flags of c and of its subcommands, by command and name.
func integerFlags(c *cobra.Command, flags map[string]*pflag.Flag) map[string]*pflag.Flag {
	c.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if strings.HasPrefix(strings.TrimPrefix(f.Value.Type(), "u"), "int") {
			flags[c.CommandPath()+" --"+f.Name] = f
		}
	})
	for _, sub := range c.Commands() {
		integerFlags(sub, flags)
	}
	return flags
}

func TestEveryIntegerFlagReadsLeadingZerosAsDecimal(t *testing.T) {
	flags := integerFlags(rootCommand(new(bool)), map[string]*pflag.Flag{})
	if flags["mirrorsim scenarios verify --seeds"] == nil {
		t.Fatalf("a subcommand's flag is missing from %v", flags)
	}
	accepted := map[string]string{
		"010": "10", "08": "8", "0010": "10", "-010": "-10", "+09": "9", "0_10": "10", "0": "0", "000": "0", "100": "100",
		"0x10": "16", "0o10": "8", "0b10": "2", "1_000": "1000",
	}
	for name, f := range flags {
		for text, want := range accepted {
			if err := f.Value.Set(text); err != nil || f.Value.String() != want {
				t.Errorf("%s %s is %s, want %s (error: %v)", name, text, f.Value, want, err)
			}
		}
		for _, text := range []string{"00x10", "0__1", "01_", "0.5", "ten"} {
			if f.Value.Set(text) == nil {
				t.Errorf("%s accepts %s", name, text)
			}
		}
	}
}

func TestASweepRunsADecimalCount(t *testing.T) {
	wantText(t, "sweep --count 010 --protocol hardened --json", 0, "", `"runs":10,`)
	wantText(t, "sweep --count 0x", exitBadInput, "", "--count 0x: invalid value")
}
