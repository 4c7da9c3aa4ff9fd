package planwriter_test

import (
	"os"
	"strings"
	"testing"

	"mirrorsim/scenarios/internal/kafka/snapshot"
	"mirrorsim/scenarios/plan"
	"mirrorsim/scenarios/plan/internal/planwriter"
)

// bothWays returns two clusters that each mirror a topic of the other. The mirror has all of signups-east.
func bothWays(t *testing.T, state string, edits ...edit) plan.ImportOptions {
	t.Helper()
	return saved(t, "both-directions", state, append(edits, edit{"west/latest.txt", "495", "500"})...)
}

func TestEachTopicKeepsItsDirection(t *testing.T) {
	for _, state := range []string{"", "MIRRORING", "STOPPED"} {
		contains(t, imported(t, bothWays(t, state)),
			`back-from-west: {name: "from-west", from: mirror, to: source}`, "\"signups-west\":\n    mirror: back-from-west",
			`- stop: {mirror: forward-from-east, topics: ["signups-east"]}`,
			`!"dr"`, "!forward-from-west", `!["signups-west"]`, "!has records that", "!is assumed")
	}
	passes(t, bothWays(t, ""))
	lagging := settled(t, imported(t, saved(t, "both-directions", "")))
	atMost(t, lagging, figure{"lost", "signups-east", 0, ""}, 5)
	if lagging.Exit != 1 || answer(lagging, "Q5").Answer != plan.Never {
		t.Errorf("%s", lagging.AppendText(nil))
	}
}

func TestDirectionFromTheStatesOfBothClusters(t *testing.T) {
	const reversed, forward = "\"signups-west\":\n    mirror: back", "\"signups-west\":\n    mirror: forward"
	onMirror := func(state string) edit {
		return edit{"west/mirrors.txt", "", "from-east signups-west 0 - - - " + state + "\n"}
	}
	onSource := func(state string) edit { return edit{"east/mirrors.txt", "MIRRORING", state} }
	unlisted := edit{"east/mirrors.txt", "from-west ", "# "}
	for name, c := range map[string]struct {
		state string
		edits []edit
		want  []string
	}{
		"paused":          {"", []edit{onSource("PAUSED")}, []string{reversed, "state: PAUSED"}},
		"mirrored back":   {"", []edit{onMirror("STOPPED")}, []string{reversed, "!state: STOPPED\n"}},
		"failed over":     {"", []edit{onSource("STOPPED")}, []string{reversed, "signups-west: it has failed over to the source"}},
		"mirrored again":  {"", []edit{onSource("STOPPED"), onMirror("MIRRORING")}, []string{forward, "!from-west"}},
		"stopped on both": {"", []edit{onSource("STOPPED"), onMirror("STOPPED")}, []string{forward, "STOPPED on both clusters"}},
		"running on both": {"", []edit{onMirror("MIRRORING")}, []string{forward, "the source is itself a mirror"}},
		"in no mirror":    {"", []edit{unlisted}, []string{`  - "signups-west: left out, since no mirror lists it`, `!"dr"`}},
		"given by state":  {"PAUSED", []edit{unlisted}, []string{forward, "state: PAUSED"}},
		"only failures":   {"", []edit{unlisted, {"west/mirrors.txt", "MIRRORING", "FAILED"}}, []string{forward, "is assumed"}},
		"one name": {"", []edit{{"east/mirrors.txt", "from-west", "from-east"}},
			[]string{reversed + "\n", `- stop: {mirror: forward, topics: ["signups-east"]}`}},
		"failback": {"", []edit{{"west/mirrors.txt", "MIRRORING", "STOPPED"}},
			[]string{reversed, `- start: {mirror: back-from-east, topics: ["signups-east"]}`, `!["signups-west"]`}},
	} {
		t.Run(name, func(t *testing.T) {
			contains(t, imported(t, bothWays(t, c.state, c.edits...)), c.want...)
		})
	}
}

func TestSwappedClusters(t *testing.T) {
	o := saved(t, "lagging", "")
	imported(t, o)
	o.Source, o.Mirror = o.Mirror, o.Source
	_, err := plan.Import(o)
	if err == nil {
		t.Fatal("no error")
	}
	contains(t, err.Error(), "no topic is mirrored from --source to --mirror; the source lists orders, payments, profiles")
}

// The mirror is measured first, so a busy topic's copy on the source is ahead. Only an epoch of its own shows a divergence.
func TestCopyOnTheSourceIsAhead(t *testing.T) {
	withEpochs := func(onSource string) plan.ImportOptions {
		o := bothWays(t, "", edit{"east/latest.txt", "690", "720"})
		for dir, text := range map[string]string{o.Source[0]: onSource, o.Mirror[0]: "0\n1\n0 0\n"} {
			if err := os.Mkdir(dir+"/signups-west-0", 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(dir+"/signups-west-0/leader-epoch-checkpoint", []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		return o
	}
	healthy := withEpochs("0\n1\n0 0\n")
	contains(t, unknownList.FindString(imported(t, healthy)), "signups-west-0: its copy on the source is ahead")
	passes(t, healthy)
	diverged := imported(t, withEpochs("0\n2\n0 0\n3 650\n"))
	contains(t, diverged, "the source has records that the mirror lacks", "end: 700")
	if r := settled(t, diverged); r.Exit == 0 {
		t.Errorf("%s", r.AppendText(nil))
	}
}

func TestClientsOfTheOtherDirectionStay(t *testing.T) {
	signups := snapshot.Partition{Topic: "signups"}
	cluster := func(mirrored snapshot.Partition) *snapshot.Cluster {
		c := sampled([2]int64{900, 1000}, [2]int64{900, 1000})
		c.States = map[snapshot.Partition]snapshot.MirrorState{mirrored: {Mirror: "dr", State: "MIRRORING"}}
		for _, x := range []*snapshot.Cluster{c, c.Earlier} {
			x.Topics["signups"] = x.Topics["orders"]
			x.Earliest[signups] = 0
			x.Latest[signups] = 2 * x.Latest[orders]
			x.Group("my signups").Offsets[signups] = snapshot.Commit{Offset: x.Latest[signups]}
		}
		return c
	}
	in := planwriter.Input{Source: cluster(signups), Mirror: cluster(orders), States: []string{"MIRRORING"}}
	text, _, err := planwriter.Write(in)
	if err != nil {
		t.Fatal(err)
	}
	contains(t, text, `"signups@mirror": {cluster: mirror`, "!signups@source", "from: mirror, to: source, throughput: [10, ",
		"\"my signups\":\n    cluster: mirror\n    active: true", "!active on both",
		`move-producers: {producers: ["orders@source"], to: mirror}`, `move-groups: {groups: ["g"], to: mirror}`)
	drained := strings.Replace(text, "  - stop:", "  - stop-producers: [orders@source]\n  - wait: 3m\n  - stop:", 1)
	if r := settled(t, drained); r.Exit != 0 {
		t.Errorf("%s", r.AppendText(nil))
	}
	if r := settled(t, text); r.Exit != 1 {
		t.Errorf("without the drain: %s", r.AppendText(nil))
	}
}
