package planwriter_test

import (
	"testing"
	"time"

	"mirrorsim/scenarios/internal/kafka/snapshot"
	"mirrorsim/scenarios/plan"
	"mirrorsim/scenarios/plan/internal/planwriter"
)

var orders = snapshot.Partition{Topic: "orders"}

// sample is a cluster with one partition and one group, which has no members.
func sample(second, end, committed int64) *snapshot.Cluster {
	return &snapshot.Cluster{
		Topics: map[string]*snapshot.Topic{
			"orders": {Count: 1, Partitions: map[int]snapshot.Assignment{0: {Replicas: []int64{0}, ISR: []int64{0}}}},
		},
		Earliest: map[snapshot.Partition]int64{orders: 0},
		Latest:   map[snapshot.Partition]int64{orders: end},
		Groups:   map[string]*snapshot.Group{"g": {Offsets: map[snapshot.Partition]snapshot.Commit{orders: {Offset: committed}}}},
		Time:     time.Unix(second, 0),
	}
}

// sampled returns a cluster that was read twice, 10 s apart.
func sampled(ends, commits [2]int64) *snapshot.Cluster {
	c := sample(10, ends[1], commits[1])
	c.Earlier = sample(0, ends[0], commits[0])
	return c
}

func TestRates(t *testing.T) {
	type pair = [2]int64
	for name, c := range map[string]struct {
		state          string
		source, mirror *snapshot.Cluster
		want           []string
	}{
		"idle": {"MIRRORING", sampled(pair{900, 900}, pair{900, 900}), sampled(pair{900, 900}, pair{900, 900}),
			[]string{"producers: {}", "add producers that were idle", "active: false", "!rate:", "!throughput", "!stuck"}},
		"keeping up": {"MIRRORING", sampled(pair{900, 1000}, pair{880, 990}), sampled(pair{900, 1000}, pair{800, 950}),
			[]string{`"orders@source": {cluster: source, topics: ["orders"], rate: {"orders": {0: [5, 20]}}}`, "!@mirror",
				"throughput: [5, 1000000000]", "cluster: source\n    active: true\n    offsets", "move-producers: {to: mirror}"}},
		"behind": {"MIRRORING", sampled(pair{900, 901}, pair{100, 130}), sampled(pair{200, 600}, pair{100, 100}),
			[]string{"{0: [0.05, 0.2]}", "throughput: [20, 80]", `    rate: {"orders": {0: [1.5, 6]}}`}},
		"stuck": {"MIRRORING", sampled(pair{900, 900}, pair{0, 0}), sampled(pair{800, 800}, pair{0, 0}),
			[]string{"orders-0: MIRRORING and behind, yet nothing was copied", "!throughput"}},
		"failed over": {"STOPPED", sampled(pair{900, 910}, pair{900, 900}), sampled(pair{950, 990}, pair{950, 980}),
			[]string{`stop-producers: ["orders@source", "orders@mirror"]`, "cluster: mirror\n    active: true", "!throughput"}},
		"truncated": {"MIRRORING", sampled(pair{900, 800}, pair{0, 0}), sampled(pair{800, 800}, pair{0, 0}),
			[]string{"orders-0: on the source, the rate of writes could not be measured"}},
		"read once": {"MIRRORING", sample(1, 900, 900), sample(1, 900, 900), []string{"producers and their rates: add", "!\nproducers:"}},
	} {
		t.Run(name, func(t *testing.T) {
			text, _, err := planwriter.Write(planwriter.Input{Source: c.source, Mirror: c.mirror, State: c.state})
			if err == nil {
				_, err = plan.Parse("imported.yaml", []byte(text))
			}
			if err != nil {
				t.Fatal(err)
			}
			contains(t, text, c.want...)
			if name == "idle" && settled(t, text).Verdict != plan.Go {
				t.Errorf("no GO for:\n%s", text)
			}
		})
	}
}

func TestOneClusterTwice(t *testing.T) {
	c := sample(1, 900, 900)
	c.ID = "abc"
	if _, _, err := planwriter.Write(planwriter.Input{Source: c, Mirror: c}); err == nil {
		t.Error("a cluster is accepted as its own mirror")
	}
}
