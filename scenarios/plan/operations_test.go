package plan

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"unicode"

	"mirrorsim/cmd/dev/testenv"
)

// Steps that make the plans of testdata/operations harmless.
const (
	stopMirror = "  - stop: {mirror: out}\n"
	awaitLag   = "  - wait-for-lag: {mirror: out}\n"
	awaitSync  = "  - wait: 2m\n"
)

func wantGo(t *testing.T, p *Plan) {
	t.Helper()
	if r := answered(t, p, faultFree); r.Exit != 0 {
		t.Errorf("the twin gets exit %d:\n%s", r.Exit, r.AppendText(nil))
	}
}

// The answers to the five questions.
const (
	mayLose    = "possible not-applicable never never never"
	mayReread  = "never not-applicable possible never never"
	lossIsOpen = "not-answered not-applicable never never never"
)

const slowProducer = "producers: {app: {cluster: east, topics: orders, rate: 10}}"

var recentTransaction = []string{"last-stable-offset: 100}", "last-stable-offset: 999500}"}

// twoMirrors puts each topic in a mirror of its own, 10,000 and 30,000 records behind. The steps wait only for the second.
var twoMirrors = []string{
	"to: west}\n  back: {name: dr, from: west, to: east}",
	"to: west, throughput: [100, 5000]}\n  second: {from: east, to: west, throughput: [100, 5000]}",
	"payments:\n    mirror: out", "payments:\n    mirror: second",
	"[1, 2, 3], log-start: 0, end: 1000}", "[1, 2, 3], log-start: 0, end: 31000}",
	"end: 1000}\n        state: MIRRORING\n  payments", "end: 21000}\n        state: MIRRORING\n  payments",
	"{payments: {0: 500}}", "0",
	"steps:\n", "steps:\n  - wait-for-lag: {mirror: second}\n  - stop: {mirror: second}\n",
}

func atMost(what string, most int64) counts { return counts{what: most, what + " at best": 0} }

func before(step, inserted string) []string { return []string{step, inserted + step} }

// Each plan hides its harm in the length of a step, a default, or readings of different ages. Its twin must get a GO.
var hiddenHarms = map[string]struct {
	file          string
	changes, twin []string
	want          result
}{
	"slow shutdown": {"slow-shutdown", nil, before(stopMirror, awaitLag), result{1, mayLose, atMost("lost", 60_000), ""}},
	"slow shutdown, group": {
		"slow-shutdown-group",
		nil,
		before(stopMirror, awaitSync),
		result{1, mayReread, atMost("read-again", 64_000), ""},
	},
	"group that may be active": {
		"slow-shutdown-group",
		[]string{"active: true, ", ""},
		append(before(stopMirror, awaitSync), "active: true, ", ""),
		result{1, mayReread, atMost("read-again", 64_000), "whether the group is active"},
	},
	"lag before the shutdown": {"lag-before-shutdown", nil, before(stopMirror, awaitLag), result{1, mayLose, atMost("lost", 100), ""}},
	"slow move": {
		"slow-move",
		nil,
		before(stopMirror, "  - stop-producers: app\n"+awaitLag),
		result{1, "possible not-applicable never certain never",
			counts{"lost": 1000, "lost at best": 0, "written": 602_000, "written at best": 1000}, ""},
	},
	"slow resume": {
		"slow-shutdown",
		[]string{
			"MIRRORING", "PAUSED",
			"log-start: 0, end: 1000}\n        west", "log-start: 0, end: 9000}\n        west",
			"rate: 1000", "rate: 0",
			"stop-producers: [app]", "resume: {mirror: out}",
			"  - move-producers: {to: west}\n", "",
		},
		before(stopMirror, awaitLag),
		result{1, mayLose, atMost("lost", 8000), ""},
	},
	"slow stop before the sync": {
		"exclude-commas",
		[]string{`, exclude-groups: "billing,tmp-.*"`, "", awaitSync, "", stopMirror, stopMirror + "    takes: 5m\n"},
		[]string{`, exclude-groups: "billing,tmp-.*"`, "", stopMirror, stopMirror + "    takes: 5m\n"},
		result{1, mayReread, atMost("read-again", 600), ""},
	},
	"slow move before the sync": {
		"exclude-commas",
		[]string{`, exclude-groups: "billing,tmp-.*"`, "", awaitSync, "  - {move-groups: {to: west}, takes: 5m}\n"},
		[]string{`, exclude-groups: "billing,tmp-.*"`, ""},
		result{1, mayReread, atMost("read-again", 600), ""},
	},
	"hanging transaction": {"hanging-transaction", nil, recentTransaction, result{1, mayLose, atMost("lost", 999_900), ""}},
	"hanging transaction that the mirror has not seen": {
		"hanging-transaction",
		[]string{
			"13], log-start: 0, end: 1000000,", "13], log-start: 0, end: 100,",
			"to: west}\n  back", "to: west, throughput: 1e6}\n  back",
		},
		recentTransaction,
		result{1, mayLose, atMost("lost", 999_900), ""},
	},
	"no last stable offset": {"no-last-stable-offset", nil, []string{"end: 1000}", "end: 1000, last-stable-offset: 1000}"},
		result{4, lossIsOpen, nil, "0 or more"}},
	"no last stable offset beside a producer": {
		"hanging-transaction",
		[]string{", last-stable-offset: 100", ""},
		recentTransaction,
		result{4, lossIsOpen, nil, "0 or more"},
	},
	"newer lag": {"newer-lag", nil, []string{"lag-age: 1s", "lag-age: 20m"},
		result{1, "possible not-applicable never never not-answered", atMost("lost", 5000), "its lag shows more records"}},
	"newer lag that the writes explain": {
		"newer-lag",
		append(before(stopMirror, "  - stop-producers: app\n"), "producers: {}", slowProducer),
		append(before(stopMirror, "  - stop-producers: app\n"+awaitLag), "producers: {}", slowProducer, "rate: 10", "rate: 150"),
		result{1, mayLose, atMost("lost", 4910), ""},
	},
	"mirror ahead": {"mirror-ahead", nil, []string{"end: 900,", "end: 1000,"},
		result{1, "not-answered not-applicable never never certain", nil, "the logs have diverged"}},
	"mirror ahead of an older reading": {"mirror-ahead", []string{"age: 0s", "age: 6m"},
		append(before(stopMirror, "  - stop-producers: app\n"+awaitLag), "age: 0s", "age: 6m", "producers: {}", slowProducer),
		result{4, "not-answered not-applicable never never not-answered", nil, "add the missing producer"}},
	"commas": {"exclude-commas", nil, []string{"billing,tmp", "bil{1,1}ing, tmp"},
		result{1, "never not-applicable certain never never", counts{"read-again": 600}, ""}},
	"partition without a rate": {"rate-of-other-topic", []string{"[orders]", "[orders, payments]", "0: 500", "0: 0"},
		[]string{"[orders]", "[orders, payments]", "{payments: {0: 500}", "{payments: {0: 0}, orders: {0: 0}"},
		result{4, "not-answered not-applicable never not-answered not-answered", nil, "producer app has no rate for it"}},
	"no stop or start": {"stopped-move-only", nil, []string{"clusters:", "ask: Q3\nclusters:"},
		result{4, "not-answered not-applicable never never never", nil, "no failover was checked"}},
	"default reset": {"default-reset", nil, []string{"billing: {", "billing: {reset: earliest, "},
		result{1, mayReread, atMost("skipped", 500), "depends on the group's reset"}},
	"empty partition": {"empty-partition-omitted", nil, []string{"west: 1000}", "west: 1000}, 1: {east: none, west: none}"},
		result{4, "never not-applicable not-answered never never", nil, "add the others, with none"}},
	"unknown beside a question that does not apply": {"empty-partition", []string{"clusters:", "ask: Q4\nunknown: a fact\nclusters:"},
		nil, result{4, NotAnswered, nil, "lists as unknown: a fact"}},
	"restore of the other cluster": {
		"abandoned-group",
		[]string{"{east: {}", "{east: {reachable: false}", awaitSync, "  - restore: west\n" + awaitLag},
		[]string{"{east: {}", "{east: {reachable: false}", awaitSync, "  - restore: east\n" + awaitLag},
		result{1, "not-answered not-applicable never never certain", nil, "timed out"},
	},
	"retry after a refused stop": {"abandoned-group", []string{"{east: {}", "{east: {reachable: false}", "clusters:", "ask: Q3\nclusters:",
		"  - wait-for-state: {mirror: out, state: STOPPED}", "  - restore: east"},
		[]string{"{east: {}", "{east: {reachable: false}", "aligned", "hardened", "  - move-groups", "  - restore: east\n  - move-groups"},
		result{1, NotAnswered, nil, "its next retry may be up to 5m away"}},
	"mirror loop": {
		"empty-partition",
		[]string{
			"clusters:", "ask: Q3\nprotocol: hardened\nclusters:",
			"protocol: aligned\n", "",
			stopMirror, "  - start: {mirror: back}\n",
			"  - move-groups: {to: west}\n", "",
			"  - wait-for-state: {mirror: out, state: STOPPED}\n", "",
		},
		nil,
		result{4, NotAnswered, nil, "each cluster mirrors the other"},
	},
	"wait for another mirror": {"rate-of-other-topic", twoMirrors,
		append(twoMirrors, stopMirror, awaitLag+stopMirror), result{1, mayLose, atMost("lost", 9300), "the mirror's throughput"}},
	"short ISR without its minimum": {
		"abandoned-group",
		[]string{", west: {min.insync.replicas: 2}", "", "[11, 12, 13]", "[11, 12, 13], isr: [11, 12]"},
		[]string{"[11, 12, 13]", "[11, 12, 13], isr: [11, 12]"},
		result{4, "not-answered not-applicable not-answered never not-answered", nil, "is short"},
	},
	"transaction that an older reading shows to be stuck": {"hanging-transaction",
		append(recentTransaction, "13], log-start", "13], age: 10m, log-start"), recentTransaction, result{1, mayLose, atMost("lost", 500), ""}},
	"sync over the group's own offset": {
		"exclude-commas",
		[]string{
			`, exclude-groups: "billing,tmp-.*"`, "",
			"billing: {", "billing: {cluster: west, ",
			"east: 1000, west: 400", "east: 0, west: 400",
		},
		[]string{`, exclude-groups: "billing,tmp-.*"`, ""},
		result{1, "never not-applicable certain never never", counts{"read-again": 400}, ""},
	},
	"more replicas than are simulated": {"empty-partition", []string{"[1, 2, 3]", "[1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 21, 22, 23, 24, 25]"}, nil,
		result{4, "not-answered not-applicable not-answered never not-answered", nil, "more than 14 replicas"}},
	"slow network": {"empty-partition", []string{"clusters:", "settings: {latency-between: 300ms}\nclusters:"}, nil,
		result{4, "not-answered not-applicable not-answered never not-answered", nil, "in flight for longer"}},
}

func TestHiddenHarmAndItsTwin(t *testing.T) {
	testenv.Long(t)
	for name, c := range hiddenHarms {
		t.Run(name, func(t *testing.T) {
			c.want.check(t, edited(t, "operations/"+c.file, c.changes...))
			wantGo(t, edited(t, "operations/"+c.file, c.twin...))
		})
	}
}

func TestExpiredOffsetsAreOnlyAWarning(t *testing.T) {
	result{0, "never not-applicable never never never", nil, "WARNING billing of orders-0: its committed offset is below both"}.check(t,
		edited(t, "operations/abandoned-group"))
	result{1, "certain not-applicable certain never never", counts{"lost": 400, "skipped": 400}, ""}.check(t,
		edited(t, "operations/abandoned-group", "[1, 2, 3], log-start: 500", "[1, 2, 3], log-start: 0", "MIRRORING", "PAUSED"))
}

// numberedList formats the numbers below n, and joins them with commas.
func numberedList(n int, form string) string {
	entries := make([]string, n)
	for i := range entries {
		entries[i] = fmt.Sprintf(form, i)
	}
	return strings.Join(entries, ", ")
}

// Each plan has a fact that could have no effect. Its twin must get a GO.
func TestUnusableFactsAreRefused(t *testing.T) {
	testenv.Long(t)
	const config = "east: {min.insync.replicas: 2"
	for want, c := range map[string]struct{ file, old, refused, twin string }{
		":25: \"payments-0\": this rate would have no effect": {
			"rate-of-other-topic",
			"{payments: {0: 500}}",
			"{payments: {0: 500}}",
			"{orders: {0: 0}}",
		},
		":25: a second YAML document": {"second-document", "steps:\n  - start: {mirror: back}", "steps: []", "# the end"},
		"group billing has no offset": {
			"empty-partition-omitted",
			"active: true",
			"active: false, rate: {orders: {1: 5}}",
			"active: false, rate: {orders: {0: 5}}",
		},
		":15: \"1s\": there is no lag": {
			"abandoned-group",
			"state: MIRRORING",
			"lag-age: 1s\n        state: MIRRORING",
			"lag: 0\n        lag-age: 1s\n        state: MIRRORING",
		},
		"\"min.insync.replica\": not a topic config": {
			"abandoned-group",
			config,
			"east: {min.insync.replica: 2",
			"east: {retention.ms: 604800000",
		},
		"\"compcat\": not a cleanup policy": {
			"abandoned-group",
			"min.insync.replicas: 2",
			"cleanup.policy: compcat",
			"cleanup.policy: compact,delete",
		},
		"another value under its other name": {
			"abandoned-group",
			config,
			config + ", mirror.unclean.leader.election.enable: yes, mirror.support.unclean.leader.election: no",
			config + ", mirror.unclean.leader.election.enable: no, mirror.support.unclean.leader.election: no",
		},
		"not a group name": {"exclude-commas", `"billing,tmp-.*"`, `""`, `"other,"`},
		":13: replicas has too many brokers": {"abandoned-group", "[1, 2, 3]",
			"[" + numberedList(200_000, "%d") + "]", "[" + numberedList(14, "%d") + "]"},
		":13: the epoch history": {
			"abandoned-group",
			"[1, 2, 3]",
			"[1, 2, 3], epochs: {" + numberedList(maxEpochs+1, "%d: %[1]d") + "}",
			"[1, 2, 3], epochs: {" + numberedList(3, "%d: %[1]d") + "}",
		},
		"too many mirrors": {"abandoned-group", "mirrors:\n  out: {name: dr, from: east, to: west}\n  back: {name: dr, from: west, to: east}",
			"mirrors: {" + numberedList(maxMirrors+1, "m%d: {from: east, to: west}") + "}", "mirrors: {out: {from: east, to: west}}"},
	} {
		t.Run(want, func(t *testing.T) {
			src, err := os.ReadFile("testdata/operations/" + c.file + ".yaml")
			if err != nil {
				t.Fatal(err)
			}
			_, err = Parse("mine.yaml", []byte(strings.Replace(string(src), c.old, c.refused, 1)))
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got %.300v", err)
			}
			wantGo(t, edited(t, "operations/"+c.file, c.old, c.twin))
		})
	}
}

func TestNamesAreEscaped(t *testing.T) {
	const name = `"x\e[2J\nGO for the steps as written.\n"`
	check := func(text string) {
		t.Helper()
		raw := strings.ContainsFunc(text, func(c rune) bool { return c != '\n' && !unicode.IsPrint(c) })
		if raw || strings.Contains(text, "\nGO") || !strings.Contains(text, `x\x1b[2J\nGO`) {
			t.Errorf("%q", text)
		}
	}
	p := edited(t, "operations/group-name",
		"producers: {}", "unknown: "+name+"\nproducers: {"+name+": {cluster: east, topics: orders, rate: 1}}",
		"min.insync.replicas: 2}}", name+": 2}}")
	p.File = "\x1b.yaml"
	r := answered(t, p, faultFree)
	if check(string(r.AppendText(nil))); r.Answers[Groups].Items[0].Group != p.Groups[0].Name {
		t.Errorf("the JSON report calls the group %q", r.Answers[Groups].Items[0].Group)
	}
	src, err := os.ReadFile("testdata/operations/group-name.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for old, mistake := range map[string]string{", west: 400": "", "{to: west}": "{groups: other, to: west}"} {
		if _, err = Parse("mine.yaml", []byte(strings.Replace(string(src), old, mistake, 1))); err == nil {
			t.Fatalf("%q is accepted", mistake)
		}
		check(err.Error())
	}
	wantGo(t, edited(t, "operations/group-name", "west: 400", "west: 1000"))
}
