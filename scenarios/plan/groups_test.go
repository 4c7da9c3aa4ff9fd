package plan

import (
	"fmt"
	"strings"
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// A replayed group must resume where the model's consumer does, when it joins the same scenario with the same offsets.
func TestReplayMatchesSimulatedConsumer(t *testing.T) {
	offsets := [][2]int64{{900, 800}, {1020, 1020}, {50, 40}, {1020, 500}, {5000, 5000}}
	if testing.Short() {
		offsets = offsets[:2]
	}
	for _, revision := range revisions() {
		for _, at := range offsets {
			for _, before := range []string{"wait-for-lag: {mirror: out}", "wait: 70s"} { // without and with an offset sync
				for _, reset := range []string{"earliest", "latest"} {
					p := changed(t, "PAUSED", "MIRRORING", "[Q1, Q5]", "Q3", "30s}\n", "30s}\n- wait: 1s\n- move-groups: {to: west}\n", "steps:",
						fmt.Sprintf("protocol: %s\ngroups: {g: {reset: %s, offsets: {t: {0: {east: %d, west: %d}}}}}\nsteps:\n- %s",
							revision, reset, at[0], at[1], before))
					got := *find(t, answered(t, p, Options{Count: 1}), counted{question: "Q3", subject: "g of t-0", what: "skipped"}).Resume
					if want := simulatedResume(t, p, at, reset); got != want {
						t.Errorf("%s, offsets %v, %s, %s: resumes at %d, the consumer at %d", revision, at, before, reset, got, want)
					}
				}
			}
		}
	}
}

func simulatedResume(t *testing.T, p *Plan, at [2]int64, reset string) (position int64) {
	t.Helper()
	text := strings.NewReplacer(
		"# Step 1", fmt.Sprintf("reset-offset %s A/t.0-0 to=%d\nreset-offset %[1]s B/t.0-0 to=%[3]d\n#", probeGroup, at[0], at[1]),
		"wait 0us # groups move", "consume "+probeGroup+" B/t.0-0 reset="+reset).Replace(p.Scenario(Schedule{}))
	s, err := format.Parse("consumer.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	d, err := p.design(nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := runner.Run(s, runner.Options{Protocol: d.Config, Listen: func(e *event.Event) {
		if e.Kind == event.ConsumerMoved {
			position = e.Offset
		}
	}}); err != nil {
		t.Fatal(err)
	}
	return position
}

func TestGroupMoves(t *testing.T) {
	const (
		group    = "groups: {g: {offsets: {t: {0: {east: 990, west: 900}}}}}\nsteps:"
		move     = "- move-groups: {to: west}\n"
		failback = "- start: {mirror: back}\n- wait-for-lag: {mirror: back}\n- move-groups: {to: east}\n"
	)
	synced := []string{"PAUSED", "MIRRORING", "steps:", "steps:\n- wait: 70s"}
	for name, c := range map[string]struct {
		changes []string
		want    counts
	}{
		"active":          {[]string{"{offsets", "{active: true, offsets"}, counts{"read-again": 100}},
		"synchronised":    {synced, nil},
		"excluded":        {append([]string{"name: dr,", "name: dr, exclude-groups: 'g.*',"}, synced...), counts{"read-again": 90}},
		"there and back":  {[]string{move, move + failback}, counts{"read-again": 90 + 10}},
		"below both logs": {[]string{"east: 990, west: 900", "east: 60, west: 60"}, counts{"skipped": 40}},
		"before the mirror has caught up": {[]string{"east: 990", "east: 1020", "steps:\n",
			"steps:\n" + move + "- resume: {mirror: out}\n- wait-for-lag: {mirror: out}\n"}, counts{"read-again": 120}},
	} {
		t.Run(name, func(t *testing.T) {
			want := result{1, Certain, c.want, ""}
			if c.want == nil {
				want = result{answers: Never}
			}
			want.check(t, changed(t, append([]string{"steps:", group, "[Q1, Q5]", "Q3", "30s}\n", "30s}\n" + move}, c.changes...)...))
		})
	}
}
