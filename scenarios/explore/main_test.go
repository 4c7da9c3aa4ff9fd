package explore

import (
	"flag"
	"testing"

	"go.uber.org/goleak"
)

var longRuns = flag.Bool("long", false, "run the benchmarks of ten million events, and the explorations of findings that take long")

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
