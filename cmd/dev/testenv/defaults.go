package testenv

import (
	"cmp"
	"errors"
	"flag"
	"os"
	"testing"

	_ "pgregory.net/rapid" // registers rapid.seed
)

// The command line is parsed later, so it overrides these values.
func init() {
	testing.Init()
	if err := errors.Join(flag.Set("test.short", "true"), flag.Set("rapid.seed", cmp.Or(os.Getenv("RAPID_SEED"), "1"))); err != nil {
		panic(err)
	}
}
