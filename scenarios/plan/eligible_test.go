package plan

import (
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
)

// outage returns the changes that give the mirror of lagged no lag, min.insync.replicas=2, and these brokers down and replica lists.
func outage(down, lists string, more ...string) []string {
	return append([]string{"end: 1030", "end: 1000", "configs: {}", "configs: {west: {min.insync.replicas: 2}}",
		"[11, 12]", "[11, 12, 13], " + lists, "west: {}", "west: {down: " + down + "}"}, more...)
}

var restoreWest = []string{"steps:", "steps:\n- restore: west\n- wait: 30s"}

func TestEligibleReplicas(t *testing.T) {
	testenv.Long(t)
	safe := result{0, "never never", nil, ""}
	stuck := func(why string) result { return result{1, "not-answered certain", nil, why} }
	for name, c := range map[string]struct {
		changes []string
		want    result
	}{
		"down":                    {outage("[12]", "isr: [], elr: [12]"), stuck("Unfinished in every run")},
		"restored":                {outage("[12]", "isr: [], elr: [12]", restoreWest...), safe},
		"one is up":               {outage("[11, 13]", "isr: [], elr: [11, 12]"), stuck("its ISR has 1 replica")},
		"two are up":              {outage("[13]", "isr: [], elr: [11, 12]"), safe},
		"up, and the ISR is down": {outage("[11, 13]", "isr: [11], elr: [12]"), stuck("its ISR has 1 replica")},
		"none":                    {outage("[12]", "isr: [], elr: []", restoreWest...), stuck("it has no leader")},
		"not given":               {outage("[12]", "isr: []", restoreWest...), safe},
		"uncommitted records": {outage("[13]", "isr: [], elr: [11, 12], high-watermark: 990"),
			result{4, "not-answered not-answered", nil, "how much it lacks"}},
		"uncommitted records, restored": {outage("[11, 12]", "isr: [11], elr: [12], high-watermark: 990", restoreWest...),
			result{4, "not-answered not-answered", nil, "how much it lacks"}},
	} {
		t.Run(name, func(t *testing.T) { c.want.check(t, changed(t, c.changes...)) })
	}
}

func TestEligibleReplicasNeedTheSetting(t *testing.T) {
	text := strings.NewReplacer(
		"[11, 12]", "[11, 12], isr: [], elr: [12]",
		"steps:", "settings: {eligible-replicas: 0}\nsteps:",
	).Replace(lagged)
	if _, err := Parse("mine.yaml", []byte(text)); err == nil || !strings.HasPrefix(err.Error(), "mine.yaml:11:") {
		t.Error(err)
	}
}

// A plan without elr, as for a cluster older than Kafka 4.1, must not profit from the model's eligible replicas.
func TestOlderClustersKeepTheirAnswers(t *testing.T) {
	testenv.Long(t)
	states := [][2]string{
		{"[11]", "isr: [11]"},
		{"[11, 12]", "isr: [12]"},
		{"[11, 12]", "isr: [11, 12]"},
		{"[11, 13]", "isr: [13]"},
		{"[12]", "isr: [11]"},
		{"[12]", "isr: [11, 13]"},
		{"[11]", "isr: [11], high-watermark: 990"},
		{"[11, 12]", "isr: []"},
	}
	for _, state := range states {
		for _, steps := range [][]string{nil, restoreWest} {
			answers := func(setting string) string {
				r := answered(t, changed(t, append(outage(state[0], state[1], steps...), "ask:", setting+"ask:")...), faultFree)
				return strings.Join(named(r.Answers, func(a *Answer) string { return a.Answer }), " ") + when(r.Exit == 0, ", GO")
			}
			if now, old := answers(""), answers("settings: {eligible-replicas: 0}\n"); now != old {
				t.Errorf("%v %q: %s, but %s without eligible replicas", state, steps, now, old)
			}
		}
	}
}
