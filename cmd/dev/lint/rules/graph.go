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
// stands for the directory and all below it. The rows of nodes are made by row.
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
	"model/node":     {"model/disk", "model/event", "model/id", "model/point", "model/wire"},
	"model/client":   with(contract, "model/internal/sorted", "model/protocol"),
	"sim/choice":     {},
	"sim": {
		"model/assert", "model/disk", "model/event/...", "model/id", "model/node", "model/point", "model/wire", "sim/choice",
	},
	"faults": with(contract, "sim", "sim/choice"),

	"model/event/typed": {"model/event", "model/id", "model/point", "model/protocol", "model/record", "model/wire"},

	"checkers": with(family(families...), "checkers/internal/fact", "checkers/internal/outside", "checkers/linearize"),

	"checkers/symptom":            {"model/id", "model/record"},
	"checkers/internal/about":     with(observed, "checkers/property", "checkers/symptom"),
	"checkers/internal/codes":     {"model/wire"},
	"checkers/internal/fact":      with(judging, "checkers/ledger", "checkers/property", "checkers/internal/about", "checkers/symptom"),
	"checkers/internal/committed": observed,
	"checkers/internal/depend":    with(observed, "checkers/internal/committed"),
	"checkers/internal/owed":      with(observed, "checkers/internal/account"),
	"checkers/internal/retention": observed,
	"checkers/internal/outage":    {"model/event/...", "model/id"},
	"checkers/internal/handover":  {"checkers/internal/production", "model/id"},
	"checkers/internal/account":   with(observed, "checkers/internal/handover", "checkers/internal/production"),
	"checkers/internal/delivery": with(observed, "checkers/internal/account", "checkers/internal/committed",
		"checkers/internal/production"),
	"checkers/internal/atomicity":  with(observed, "checkers/internal/account"),
	"checkers/internal/processing": with(observed, "checkers/internal/account"),
	"checkers/internal/production": {"model/id"},
	"checkers/internal/outside": {"checkers/internal/committed", "checkers/internal/depend", "checkers/internal/outage", "checkers/property",
		"checkers/internal/about", "checkers/symptom", "model/event/...", "model/id", "model/record", "model/wire"},
	"checkers/internal/check": with(judging, "checkers/internal/outage", "checkers/ledger", "checkers/property",
		"checkers/internal/about", "checkers/symptom"),
	"checkers/internal/checktest": with(observed, "checkers", "checkers/ledger", "checkers/property", "checkers/symptom"),
	"checkers/property":           with(observed, "checkers/symptom"),
	"checkers/ledger": with(judging, "checkers/internal/account", "checkers/internal/delivery", "checkers/internal/outage",
		"checkers/internal/atomicity", "checkers/internal/processing", "checkers/internal/production", "checkers/internal/retention",
		"checkers/internal/handover", "checkers/property", "checkers/internal/about", "checkers/symptom"),
	"checkers/linearize": with(observed, "checkers/internal/codes", "checkers/internal/committed", "checkers/property",
		"checkers/ledger", "checkers/internal/about", "checkers/symptom"),

	"checkers/internal/clients":     family(),
	"checkers/internal/failover":    family("checkers/internal/fact"),
	"checkers/internal/kipsteps":    family(),
	"checkers/internal/lifecycle":   family("checkers/internal/outage"),
	"checkers/internal/loss":        family("checkers/internal/account", "checkers/internal/owed", "checkers/internal/retention"),
	"checkers/internal/metadata":    family("checkers/internal/outage", "checkers/internal/retention"),
	"checkers/internal/replication": family(),

	"scenarios":                               scenario("..."),
	"scenarios/atomicfile":                    {},
	"scenarios/apart":                         scenario(),
	"scenarios/format":                        scenario(),
	"scenarios/history":                       scenario("format"),
	"scenarios/catalogue":                     scenario("format"),
	"scenarios/findings":                      scenario("catalogue", "format"),
	"scenarios/generate":                      scenario("format", "generate/internal/..."),
	"scenarios/generate/internal/skew":        scenario(),
	"scenarios/generate/internal/application": scenario("format"),
	"scenarios/generate/internal/vary":        scenario("format"),
	"scenarios/inject":                        scenario("format", "internal/mutate"),
	"scenarios/corpus":                        scenario("catalogue", "format"),
	"scenarios/verdict":                       scenario("corpus", "explain", "format", "inject", "runner"),
	"scenarios/internal/problems":             scenario("format", "internal/failure", "internal/result", "internal/workaround", "runner"),
	"scenarios/report": scenario("internal/failure", "format", "history", "internal/problems", "internal/result", "report/internal/inspect",
		"report/internal/scene", "runner"),
	"scenarios/report/webpage": scenario("internal/failure", "explain", "format", "internal/result", "report/internal/inspect",
		"report/internal/scene", "internal/upstream", "internal/workaround", "runner"),
	"scenarios/report/internal/scene":   scenario("internal/failure", "format", "internal/result", "report/internal/inspect", "runner"),
	"scenarios/report/internal/inspect": scenario("format", "runner"),
	"scenarios/internal/result":         scenario("format", "internal/breach", "internal/result/internal/lag"),
	"scenarios/shrink":                  scenario("internal/failure", "format", "internal/shrinkrule", "runner"),
	"scenarios/internal/shrinkrule":     scenario("format", "runner"),
	"scenarios/sweep": scenario("apart", "atomicfile", "explain", "format", "generate", "internal/result", "report/webpage", "runner",
		"internal/upstream", "shrink"),
	"scenarios/explain": scenario("internal/failure", "explain/internal/...", "findings", "format", "internal/declared", "internal/result",
		"internal/problems", "runner", "shrink", "internal/shrinkrule", "internal/upstream", "internal/workaround", "internal/writeup"),
	"scenarios/explore": scenario("internal/failure", "format", "runner"),
	"scenarios/audit":   scenario("format", "internal/kafkalog"),
	"scenarios/mirrortest": scenario("explain", "catalogue", "corpus", "findings", "format", "generate", "inject",
		"internal/everypoll", "internal/fuzzrun", "internal/mutate", "report", "runner", "shrink", "sweep", "verdict"),
	"scenarios/internal/...":            scenario(),
	"scenarios/internal/failure":        scenario("format"),
	"scenarios/internal/upstream":       scenario("findings"),
	"scenarios/internal/workaround":     scenario("findings", "format", "internal/writeup"),
	"scenarios/internal/mutate":         scenario("format", "generate", "runner"),
	"scenarios/plan/internal/kafkatool": scenario("format", "internal/kafkalog", "plan/internal/kafkastate"),
	"scenarios/internal/pages": scenario("catalogue", "explain", "findings", "format", "internal/declared", "internal/repro",
		"internal/workaround", "internal/writeup", "report", "runner", "sweep"),
	"scenarios/internal/writeup": scenario("format"),
	"scenarios/internal/repro":   scenario("format", "runner"),
	"scenarios/plan":             scenario("format", "internal/failure", "runner", "plan/internal/..."),

	"scenarios/runner/internal/kiptext":  {"model/kip1279", "model/leader", "model/protocol", "scenarios/internal/declared"},
	"scenarios/internal/declared":        {"model/protocol"},
	"scenarios/internal/testenv":         {"cmd/testdefaults"},
	"scenarios/plan/internal/kafkaadmin": scenario("format", "plan/internal/kafkastate"),
	"scenarios/plan/internal/planwriter": scenario("format", "plan/internal/kafkastate"),
	"scenarios/explain/internal/...":     scenario("internal/failure", "catalogue", "format", "runner"),
	"scenarios/plan/internal/kafkastate": scenario(),
	"scenarios/plan/internal/forecast":   {"model/protocol", "model/record"},

	"scenarios/runner": scenario("format", "history", "internal/declared", "internal/everypoll", "internal/failure", "internal/noise",
		"internal/result", "runner/internal/..."),

	"scenarios/runner/internal/expiry": scenario("format", "runner/internal/env"),
	"scenarios/runner/internal/env":    scenario("format"),
	"scenarios/runner/internal/filter": scenario("format", "runner/internal/env"),
	"scenarios/runner/internal/calls":  scenario("format", "runner/internal/env"),
	"scenarios/runner/internal/effect": scenario("format", "runner/internal/calls", "runner/internal/env", "runner/internal/situation"),
	"scenarios/runner/internal/bound":  scenario("runner/internal/env"),
	"scenarios/runner/internal/loss":   scenario("format", "internal/breach", "runner/internal/env"),
	"scenarios/runner/internal/strike": scenario("format", "runner/internal/calls", "runner/internal/env", "runner/internal/measure"),
	"scenarios/runner/internal/review": scenario("format", "internal/breach", "internal/result", "runner/internal/..."),
	"scenarios/runner/internal/situation": with(scenario("format", "internal/failure", "internal/result", "runner/internal/calls",
		"runner/internal/env", "runner/internal/strike"), "model/kip1279"),
	"scenarios/runner/internal/live": scenario("format", "internal/readback", "runner/internal/calls",
		"runner/internal/env", "runner/internal/filter"),
	"scenarios/internal/outages":        {"model/id", "model/setting"},
	"scenarios/runner/internal/lasting": scenario("format", "runner/internal/env"),
	"scenarios/runner/internal/timing":  scenario("format", "runner/internal/env"),
	"scenarios/runner/internal/settle":  scenario(),
	"scenarios/runner/internal/measure": scenario(),
	"scenarios/runner/internal/reuse":   scenario(),

	"scenarios/brokers":                  scenario("catalogue", "findings", "format", "runner", "brokers/internal/...", "internal/cluster"),
	"scenarios/internal/cluster":         {},
	"scenarios/brokers/internal/outcome": scenario("findings", "format", "runner"),
	"scenarios/brokers/internal/drive": scenario("audit", "format", "brokers/internal/outcome", "internal/cluster", "internal/kafkalog",
		"internal/readback"),

	"cmd/mirrorsim/...": {"checkers", "checkers/property", "cmd/internal/pins", "cmd/internal/progress", "cmd/mirrorsim/...",
		"model/id", "model/leader", "model/protocol", "model/setting", "scenarios/...", "sim/choice"},
	"cmd/mirrorsim/internal/vectors": {"model/kip1279"},
	"cmd/mirrorsim/internal/child":   {"model/assert", "model/kip1279", "model/leader", "model/protocol"},
	"cmd/dev/proof":                {"checkers", "cmd/overlay", "scenarios/..."},
	"cmd/dev/bench":                {"checkers", "checkers/property", "faults", "model/protocol", "scenarios/..."},
	"cmd/testdefaults":               {},
	"cmd/internal/eventgen":          {},
	"cmd/internal/picktests":         {},
	"cmd/internal/pins":              {"scenarios/catalogue", "scenarios/explain", "scenarios/format", "scenarios/runner"},
	"cmd/internal/progress":          {},
	"cmd/overlay":                    {},
	"cmd/dev/lint/...":             {"cmd/dev/lint/..."},
	"cmd/dev/conform": {
		"model/disk", "model/event/...", "model/id", "model/node", "model/plog", "model/record", "model/wire", "scenarios/atomicfile",
	},
	"cmd/dev/mutants/...": {
		"cmd/internal/pins", "cmd/internal/progress", "cmd/dev/mutants/rewrite", "cmd/overlay", "model/event", "scenarios/...",
	},
}

func with(list []string, more ...string) []string { return slices.Concat(list, more) }

// families are the packages of checkers that the suite runs.
var families = []string{
	"checkers/internal/clients", "checkers/internal/failover", "checkers/internal/kipsteps", "checkers/internal/lifecycle",
	"checkers/internal/loss", "checkers/internal/metadata", "checkers/internal/replication",
}

// judging is what a package needs to say which damage excuses a check.
var judging = with(observed, "checkers/internal/committed", "checkers/internal/depend")

// family returns the row of a family of checkers. No family may import another.
func family(more ...string) []string {
	shared := with(observed, "checkers/internal/check", "checkers/internal/codes", "checkers/internal/committed",
		"checkers/internal/depend", "checkers/ledger", "checkers/property", "checkers/internal/about", "checkers/symptom")
	return with(shared, more...)
}

// scenario returns the row of a package under scenarios/: the lower layers, the shared helpers and the named siblings.
func scenario(siblings ...string) []string {
	may := []string{"checkers/...", "faults/...", "model/...", "sim/...", "scenarios/internal/narrate", "scenarios/internal/stats",
		"scenarios/internal/textfile", "scenarios/internal/ballast", "scenarios/internal/pattern", "scenarios/internal/spelling",
		"scenarios/internal/origin", "scenarios/internal/outages", "scenarios/internal/mismatch", "scenarios/internal/journaling"}
	for _, name := range siblings {
		may = append(may, "scenarios/"+name)
	}
	return may
}

// row answers what a directory may import; ok is false for a directory that the table does not know.
func row(dir string) (may []string, ok bool) {
	if i := slices.Index(nodes, dir); i >= 0 {
		return slices.Concat(contract, []string{"model/leader", "model/protocol"}, nodes[:i]), true
	}
	if may, ok = graph[dir]; ok {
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
