package report

import "flag"

// What stands between these lines of PROTOCOL.md is generated.
const (
	statesBegin = "<!-- generated: mirrorsim protocols --states -->\n"
	statesEnd   = "<!-- end of generated -->\n"
)

var update = flag.Bool("update", false, "rewrite the generated pages")
