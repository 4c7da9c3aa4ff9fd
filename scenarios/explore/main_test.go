package explore

import (
	"flag"
	"testing"

	"go.uber.org/goleak"
)

var longRuns = flag.Bool("long", false, "run the benchmarks of ten million events, and the explorations of findings that take long")

var update = flag.Bool("update", false, "rewrite the generated pages")

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
