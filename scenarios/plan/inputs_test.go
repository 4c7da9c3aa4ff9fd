package plan

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

var faultFree = Options{Count: 4}

// result is what a plan must come to in every fault-free run.
type result struct {
	exit    int
	answers string // to the questions asked, in order
	records counts
	text    string // part of the report
}

func (want result) check(t *testing.T, p *Plan) {
	t.Helper()
	r := answered(t, p, faultFree)
	text := string(r.AppendText(nil))
	answers := strings.Join(named(r.Answers, func(a *Answer) string { return a.Answer }), " ")
	if r.Exit != want.exit || answers != want.answers {
		t.Errorf("exit %d with %q, want %d with %q", r.Exit, answers, want.exit, want.answers)
	}
	got := counts{}
	for _, a := range r.Answers {
		for _, x := range a.Totals {
			if got[x.What] = x.Most; x.Least < x.Most {
				got[x.What+" at best"] = x.Least
			}
		}
	}
	if !maps.Equal(got, want.records) {
		t.Errorf("counted %v, want %v", got, want.records)
	}
	if !strings.Contains(strings.Join(strings.Fields(text), " "), want.text) {
		t.Errorf("the report lacks %q", want.text)
	}
	if t.Failed() {
		t.Log(text)
	}
}

// counts are the totals by kind. The key "KIND at best" holds the low end of a range.
type counts = map[string]int64

func TestReportedInputs(t *testing.T) {
	example := result{1, "never never possible never never", counts{"read-again": 90, "read-again at best": 0}, ""}
	noted := example
	noted.text = "not simulated: retention.ms"
	for name, want := range map[string]result{
		"form-plan-false-loss":              {0, "never never", nil, "12 partitions"},
		"form-plan-101-partitions":          {0, "never never", nil, "101 partitions"},
		"form-plan-boolean":                 example,
		"form-plan-epoch-order":             example,
		"form-plan-high-watermark":          example,
		"form-plan-other-config":            noted,
		"report-many-partitions":            {1, "certain", counts{"lost": 1200}, "1,200 records lost"},
		"report-offset-ahead-slow-producer": {1, "certain", counts{"read-again": 50_000}, "out of range"},
		"report-retention-passed-the-mirror": {1, "not-answered certain", counts{"skipped": 400_000, "lost": 528_000, "lost at best": 0},
			"WARNING orders-0: gap of 400,000 records"},
		"report-topic-configs": {0, "never never", nil, "retention.ms and max.message.bytes"},
	} {
		t.Run(name, func(t *testing.T) {
			p := load(t, name)
			if name == "form-plan-false-loss" || name == "form-plan-101-partitions" {
				p.Ask = []Question{Lost, Finished}
			}
			want.check(t, p)
		})
	}
}

// groupAtLogStart replaces the key producers of lagged. It adds a group that has read nothing.
const groupAtLogStart = "groups: {g: {offsets: {t: {0: {east: 100, west: none}}}}}\nproducers:"

// lagged is a failover of a paused mirror that is 30 records behind.
const lagged = `plan: lagged
clusters: {east: {}, west: {}}
mirrors: {out: {name: dr, from: east, to: west}, back: {name: dr, from: west, to: east}}
topics:
  t:
    mirror: out
    configs: {}
    partitions:
      0:
        east: {replicas: [1, 2], log-start: 100, end: 1030}
        west: {replicas: [11, 12], log-start: 100, end: 1000}
        state: PAUSED
producers: {}
ask: [Q1, Q5]
steps:
- stop: {mirror: out}
- wait-for-state: {mirror: out, state: STOPPED, within: 30s}
`

// changed parses lagged after replacing pairs of strings.
func changed(t *testing.T, pairs ...string) *Plan {
	t.Helper()
	text := lagged
	for pair := range slices.Chunk(pairs, 2) {
		if !strings.Contains(text, pair[0]) {
			t.Fatalf("the plan lacks %q", pair[0])
		}
		text = strings.Replace(text, pair[0], pair[1], 1)
	}
	return parsed(t, "mine.yaml", text)
}

func TestRealClusterStates(t *testing.T) {
	loses := func(n int64, text string) result { return result{1, "certain never", counts{"lost": n}, text} }
	safe := result{0, "never never", nil, ""}
	drain := "steps:\n- wait-for-lag: {mirror: out, within: 30s}"
	var epochs []string
	for e := range 300 {
		epochs = append(epochs, fmt.Sprintf("%d: %d", 2*e, 100+3*e))
	}
	for name, c := range map[string]struct {
		changes []string
		want    result
	}{
		"high watermark": {[]string{"end: 1030", "end: 1030, high-watermark: 1020"}, loses(30, "")},
		"high watermark, down": {
			[]string{"end: 1030", "end: 1030, high-watermark: 1020", "east: {}", "east: {down: [1, 2]}"},
			loses(30, "At most 20 had been"),
		},
		"one replica, 300 epochs": {[]string{"[1, 2]", "[1], epochs: {" + strings.Join(epochs, ", ") + "}"}, loses(30, "")},
		"leader epoch below batches": {[]string{"[1, 2]", "[1, 2], epochs: {40: 0}", "[11, 12]", "[11, 12], leader-epoch: 2, epochs: {40: 0}",
			"plan: lagged", "plan: lagged\nprotocol: start-stop"}, loses(30, "")},
		"groups above the leader epoch": {
			[]string{
				"[1, 2]", "[1, 2], epochs: {40: 0}",
				"[11, 12]", "[11, 12], leader-epoch: 2",
				"steps:", "protocol: start-stop\ngroups: {g: {offsets: {t: {0: {east: 900, west: 900}}}}}\nsteps:\n- move-groups: {to: west}",
			},
			loses(30, "the consumer stalls on west"),
		},
		"destination trimmed further": {
			[]string{"log-start: 100, end: 1000", "log-start: 900, end: 1000", "producers:", groupAtLogStart},
			loses(830, "plus 800 mirrored earlier"),
		},
		"diverged": {[]string{"[1, 2]", "[1, 2], epochs: {1: 0, 3: 990}", "[11, 12]", "[11, 12], epochs: {1: 0}"},
			loses(40, "the logs have diverged")},
		"mirror ahead":           {[]string{"end: 1030", "end: 990"}, result{0, "never never", nil, "the logs have diverged"}},
		"min ISR above replicas": {[]string{"configs: {}", "configs: {west: {min.insync.replicas: 3}}"}, loses(30, "")},
		"compacted": {[]string{"configs: {}", "configs: {east: {cleanup.policy: delete,compact}}"},
			result{1, "certain never", counts{"lost": 30, "lost at best": 1}, "about 30 records"}},
		"five controllers":     {[]string{"east: {}", "east: {controllers: 5, reachable: Yes}"}, loses(30, "")},
		"pausing":              {[]string{"PAUSED", "PAUSING"}, loses(30, "")},
		"stopping":             {[]string{"PAUSED", "STOPPING", "- stop: {mirror: out}\n", ""}, loses(30, "")},
		"epoch fencing":        {[]string{"PAUSED", "EPOCH_FENCING", "steps:", drain}, safe},
		"failed and recovered": {[]string{"PAUSED", "FAILED", "steps:", drain, "steps:", "steps:\n- recover: {mirror: out}"}, safe},
		"failed": {
			[]string{"PAUSED", "FAILED\n        reason: corrupt-batch", "steps:", drain},
			result{
				1,
				"certain certain",
				counts{"lost": 30},
				"timed out after 30s: the lag is not known to be 0, and the partition is FAILED (mine.yaml:17",
			},
		},
		"under min ISR": {[]string{"configs: {}", "configs: {west: {min.insync.replicas: 2}}", "[11, 12]", "[11, 12], isr: [12]"},
			result{1, "not-answered certain", nil, "its ISR has 1 replica and min.insync.replicas is 2"}},
	} {
		t.Run(name, func(t *testing.T) { c.want.check(t, changed(t, c.changes...)) })
	}
}

func TestMissingFactsAreNoAllClear(t *testing.T) {
	second := func(state string) string {
		return "      1: {east: {replicas: [1], log-start: 0, end: 5}, " +
			"west: {replicas: [2], log-start: 0, end: 5}, state: " + state + "}\nproducers:"
	}
	for text, changes := range map[string][]string{
		"unknown: the state": {"steps:", "unknown: [the state]\nsteps:"},
		"outside the ISR lead": {
			"configs: {}", "configs: {east: {unclean.leader.election.enable: true}}",
			"[1, 2]", "[1, 2], isr: [1]",
		},
		"t-1: it is LOG_ALIGNMENT":       {"producers:", second("LOG_ALIGNMENT")},
		"t-0: step 1 is refused for t-1": {"producers:", second("FAILED"), "steps:", "protocol: aligned\nsteps:"},
	} {
		t.Run(text, func(t *testing.T) {
			p := changed(t, append([]string{"end: 1030", "end: 1000", "[Q1, Q5]", "Q1"}, changes...)...)
			result{4, NotAnswered, nil, text}.check(t, p)
		})
	}
}

func TestErrorsStayShort(t *testing.T) {
	long := strings.Repeat("a", 100_000)
	for _, word := range []string{"lagged", "PAUSED", "1030", "out}", "configs", "Q5", "30s"} {
		_, err := Parse("mine.yaml", []byte(strings.Replace(lagged, word, long+word, 1)))
		if err == nil || len(err.Error()) > 600 || !strings.HasPrefix(err.Error(), "mine.yaml:") {
			t.Errorf("in place of %s: %.700v", word, err)
		}
	}
}
