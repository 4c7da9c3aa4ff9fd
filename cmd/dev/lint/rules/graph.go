package rules

import (
	"slices"
	"strings"
)

// contract are the packages that everything about a node may import.
var contract = []string{
	"model/assert", "model/disk", "model/event/...", "model/id", "model/kip1279", "model/node", "model/point", "model/record",
	"model/setting", "model/wire",
}

// observed are the model packages that checkers may import: events, and the types of their fields.
var observed = []string{"model/event/...", "model/id", "model/protocol", "model/record", "model/wire"}

// nodes are the concrete parts of a broker in the order of their imports: each may import those before it.
var nodes = []string{
	"model/internal/sorted", "model/internal/reload", "model/internal/plain", "model/plog", "model/internal/refill", "model/metadata",
	"model/controller", "model/replica", "model/internal/lifecycle", "model/coordinator", "model/txn", "model/group",
	"model/mirror/internal/metasync", "model/mirror/internal/sourceleader", "model/mirror/internal/host", "model/mirror",
	"model/broker/internal/process", "model/broker",
}

// graph says which of the project's packages each directory may import (types, "Imports, one way"). A name with "/..."
// stands for the directory and all below it. The rows of nodes, families and layers are made by row.
var graph = map[string][]string{
	"model":          {},
	"model/id":       {},
	"model/assert":   {},
	"model/point":    {},
	"model/kip1279":  {},
	"model/leader":   {"model/kip1279"},
	"model/protocol": {"model/kip1279", "model/leader"},
	"model/setting":  {"model/id"},
	"model/record":   {"model/assert", "model/id", "model/kip1279"},
	"model/wire":     {"model/id", "model/record"},
	"model/disk":     {"model/assert", "model/id", "model/kip1279", "model/record"},
	"model/event":    {"model/id", "model/point", "model/protocol", "model/record", "model/wire"},
	"model/node":     {"model/disk", "model/event", "model/id", "model/point", "model/record", "model/wire"},
	"model/client":   with(contract, "model/internal/sorted", "model/protocol"),
	"sim/choice":     {},
	"sim": {
		"model/assert", "model/disk", "model/event/...", "model/id", "model/node", "model/point", "model/wire", "sim/choice",
	},
	"faults": with(contract, "sim", "sim/choice"),

	"model/event/typed": {"model/event", "model/id", "model/point", "model/protocol", "model/record", "model/wire"},

	"checkers": slices.Concat(checking, families, []string{"checkers/internal/checks/outside", "checkers/linearize", "checkers/liveness"}),

	"checkers/symptom":        {"model/id", "model/record"},
	"checkers/spell":          {"model/id", "model/record"},
	"checkers/outage":         {"model/event/...", "model/id"},
	"checkers/property":       with(observed, "checkers/symptom"),
	"checkers/internal/about": naming,
	"checkers/ledger":         with(reporting, "checkers/internal/facts/...", "checkers/outage"),
	"checkers/liveness":       with(reporting, "checkers/internal/facts/...", "checkers/outage", "checkers/ledger"),

	"checkers/internal/facts/production": {"model/id"},
	"checkers/internal/facts/states":     {"model/record"},
	"checkers/internal/facts/committed":  observed,
	"checkers/internal/facts/retention":  observed,
	"checkers/internal/facts/depend":     with(observed, facts("committed")...),
	"checkers/internal/facts/book":       with(observed, facts("production")...),
	"checkers/internal/facts/atomicity":  with(observed, facts("book")...),
	"checkers/internal/facts/processing": with(observed, facts("book")...),
	"checkers/internal/facts/delivery":   with(observed, facts("book", "committed", "production")...),

	"checkers/internal/checks":           with(reporting, "checkers/internal/facts/...", "checkers/outage", "checkers/ledger"),
	"checkers/internal/checks/checktest": with(reporting, "checkers", "checkers/ledger", "checkers/linearize"),
	"checkers/internal/suitetest":        {},

	// These two judge apart from the families, so that one mistake cannot fool every judge.
	"checkers/internal/checks/outside": slices.Concat(reporting, facts("committed", "depend"), []string{"checkers/outage"}),
	"checkers/linearize":               slices.Concat(reporting, facts("committed", "states"), []string{"checkers/ledger"}),

	"scenarios":                         {},
	"scenarios/runner/internal/kiptext": {"model/kip1279", "model/leader", "model/protocol"},
	"scenarios/plan/internal/forecast":  {"model/protocol", "model/record"},

	"cmd/mirrorsim": {
		"checkers", "checkers/ledger", "checkers/linearize", "checkers/property", "checkers/spell", "cmd/mirrorsim/...", "faults",
		"model/id", "model/leader", "model/protocol", "model/point", "model/record", "model/setting", "scenarios/...", "sim/choice",
	},
	"cmd/mirrorsim/progress":         {},
	"cmd/mirrorsim/internal/memory":  {},
	"cmd/mirrorsim/internal/vectors": {"model/kip1279"},
	"cmd/mirrorsim/internal/child":   {"model/assert", "model/kip1279", "model/leader", "model/protocol"},

	"cmd/dev/lint/...": {"cmd/dev/lint/..."},
	"cmd/dev/...": with(below, "scenarios/...", "cmd/mirrorsim/progress",
		"cmd/dev/mutants/rewrite", "cmd/dev/overlay", "cmd/dev/pages/repro"),
}

func with(list []string, more ...string) []string { return slices.Concat(list, more) }

// naming is what a package needs to name a violation, and reporting to build one.
var (
	naming    = with(observed, "checkers/property", "checkers/symptom")
	reporting = with(naming, "checkers/internal/about", "checkers/spell")
)

// checking is the row of a family of checks.
var checking = with(reporting, "checkers/internal/checks", "checkers/internal/facts/...", "checkers/ledger", "checkers/outage")

// families are the packages of checks that the suite runs. None may import another.
var families = under("checkers/internal/checks", "failover", "intent", "kipsteps", "loss", "replication", "responses", "syncing")

func facts(names ...string) []string { return under("checkers/internal/facts", names...) }

// below is what every layer may import.
var below = []string{"checkers/...", "faults", "model/...", "sim/..."}

// layers are the packages of scenarios in the order of their imports: each may import those before it. A layer includes its subpackages.
var layers = under("scenarios",
	"internal/lists", "textfile", "wording", "format", "internal/testcase", "catalogue", "findings", "corpus", "history", "generate",
	"internal/narrate", "internal/layout", "internal/measure", "internal/calls", "internal/strike", "internal/expect", "internal/readback",
	"internal/clock", "internal/operands", "internal/lagging", "internal/traffic",
	"runner", "internal/mutate", "inject", "verdict", "diagnose",
	"internal/runbooktest", "shrink", "explain", "assess", "report", "explore", "sweep",
	"internal/kafka", "plan", "audit", "brokers",
	"internal/fuzzrun", "mirrortest", "internal/acceptance",
)

// deciding are the packages above the runner that decide a verdict, in the order of their imports. They import nothing else that is
// above it, and so nothing that finds causes, gives advice or prints.
var deciding = under("scenarios", "internal/mutate", "inject", "diagnose/internal/timeline", "diagnose/internal/prototype",
	"diagnose/warnings", "verdict")

func under(dir string, names ...string) (dirs []string) {
	for _, name := range names {
		dirs = append(dirs, dir+"/"+name)
	}
	return dirs
}

// layerRow returns the row of a package in a layer.
func layerRow(dir string) (may []string, ok bool) {
	may = slices.Clone(below)
	for _, layer := range layers {
		may = append(may, layer+"/...")
		if within(dir, layer) {
			return may, true
		}
	}
	return nil, false
}

// row answers what a directory may import; ok is false for a directory that the table does not know.
func row(dir string) (may []string, ok bool) {
	if i := slices.Index(nodes, dir); i >= 0 {
		return slices.Concat(contract, []string{"model/leader", "model/protocol"}, nodes[:i]), true
	}
	if i := slices.Index(deciding, dir); i >= 0 {
		may, _ = layerRow("scenarios/runner")
		return append(may, deciding[:i]...), true
	}
	if may, ok = graph[dir]; ok {
		return may, true
	}
	if slices.Contains(families, dir) {
		return checking, true
	}
	if may, ok = layerRow(dir); ok {
		return may, true
	}
	for up := dir; up != ""; up = up[:max(0, strings.LastIndexByte(up, '/'))] {
		if may, ok = graph[up+"/..."]; ok {
			return may, true
		}
	}
	return nil, false
}

func covers(pattern, dir string) bool {
	if tree, ok := strings.CutSuffix(pattern, "/..."); ok {
		return within(dir, tree)
	}
	return pattern == dir
}
