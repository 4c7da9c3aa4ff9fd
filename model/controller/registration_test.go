package controller_test

import (
	"fmt"
	"strings"
	"testing"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// electionRig drives a controller with eligible leader replicas, for a partition on brokers a, b and c of four.
type electionRig struct {
	*rig
	t           *testing.T
	incarnation [4]uint32
}

func newElectionRig(t *testing.T, minISR uint8, unclean bool, set ...string) *electionRig {
	t.Helper()
	first := append(plain(unclean, a, b, c), &record.BrokerRecord{Broker: 3, Incarnation: 1})
	first[3] = &record.TopicRecord{Topic: topic, Name: "t", Partitions: 1, MinISR: minISR, Unclean: unclean}
	r := &electionRig{rig: active(t, first, set...), t: t, incarnation: [4]uint32{1, 1, 1, 1}}
	r.settings.EligibleReplicas = 1
	return r
}

func brokersOf(letters string) (list []id.Node) {
	for _, letter := range letters {
		list = append(list, id.Node(letter-'a'))
	}
	return list
}

func letters(s id.Set) (text string) {
	for n := range id.Node(4) {
		if s.Has(n) {
			text += string(rune('a' + n))
		}
	}
	return text
}

// do performs a step such as "fence a", "isr ab" or "min-isr 3".
func (r *electionRig) do(step string) {
	verb, arg, _ := strings.Cut(step, " ")
	n, p := id.Node(arg[0]-'a'), r.partition()
	switch verb {
	case "fence":
		r.fence(r.t, n)
	case "clean", "unclean":
		r.endSession(r.t, n)
		r.incarnation[n]++
		r.sequence++
		call[*wire.BrokerHeartbeatResponse](r.rig, n, x, &wire.BrokerHeartbeatRequest{Incarnation: r.incarnation[n],
			CleanShutdown: verb == "clean", Correlation: r.sequence})
		fallthrough
	case "unfence":
		equal(r.t, step+": fenced", r.heartbeat(n, r.incarnation[n], int64(len(r.records()))).Fenced, false)
	case "isr":
		res := call[*wire.AlterPartitionResponse](r.rig, p.Leader, x, alter(p.LeaderEpoch, p.PartitionEpoch, brokersOf(arg)...))
		equal(r.t, step, res.Code, wire.OK)
	case "reassign":
		res := call[*wire.AlterPartitionReassignmentsResponse](r.rig, admin, x,
			&wire.AlterPartitionReassignmentsRequest{Partition: tp, Replicas: brokersOf(arg)})
		equal(r.t, step, res.Code, wire.OK)
	case "min-isr":
		res := call[*wire.IncrementalAlterConfigsResponse](r.rig, admin, x,
			&wire.IncrementalAlterConfigsRequest{Changes: []wire.TopicConfig{{Topic: topic, Key: "min.insync.replicas", Value: arg}}})
		equal(r.t, step, res.Results[0].Code, wire.OK)
	default:
		r.t.Fatalf("unknown step %q", step)
	}
}

func (r *electionRig) String() string {
	p, replicas := r.partition(), ""
	for _, n := range p.Replicas {
		replicas += letters(id.SetOf(n))
	}
	leader := "-"
	if p.Leader != id.None {
		leader = letters(id.SetOf(p.Leader))
	}
	return fmt.Sprintf("%s@%d of %s isr=%s elr=%s last=%s",
		leader, p.LeaderEpoch, replicas, letters(p.ISR), letters(p.Eligible), letters(p.LastKnown))
}

func TestAddingALiveEligibleReplicaFails(t *testing.T) {
	r := newElectionRig(t, 2, false)
	r.do("reassign a")
	r.do("fence a")
	res := call[*wire.AlterPartitionReassignmentsResponse](r.rig, admin, x,
		&wire.AlterPartitionReassignmentsRequest{Partition: tp, Replicas: brokersOf("ab")})
	equal(t, "code", res.Code, wire.UnknownServerError)
	equal(t, "registration", r.String(), "-@2 of a isr= elr=abc last=a")
}

func TestEligibleReplicasAndReassignments(t *testing.T) {
	const alone = "fence c; fence b; "
	for _, test := range []struct {
		name, steps, want string
		unclean           bool
		set               []string
	}{
		{name: "at the minimum nobody is eligible", steps: "fence c", want: "a@0 of abc isr=ab elr= last="},
		{name: "below it the last to leave is", steps: alone[:len(alone)-2], want: "a@0 of abc isr=a elr=b last="},
		{name: "so are laggards", steps: "isr a", want: "a@0 of abc isr=a elr=bc last="},
		{name: "until the ISR is large enough", steps: "isr a; isr ab", want: "a@0 of abc isr=ab elr= last="},
		{name: "a live eligible replica takes over", steps: "isr a; fence a", want: "b@1 of abc isr=b elr=ac last="},
		{name: "the ISR can be empty", steps: alone + "fence a", want: "-@1 of abc isr= elr=ab last=a"},
		{name: "another replica is not elected", steps: alone + "fence a; unfence c", want: "-@1 of abc isr= elr=ab last=a"},
		{name: "a clean restart stays eligible", steps: alone + "fence a; clean b", want: "b@2 of abc isr=b elr=a last="},
		{name: "an unclean one does not", steps: alone + "fence a; unclean a", want: "-@1 of abc isr= elr=b last=a"},
		{name: "even if it restarts during its session", steps: alone + "unclean a", want: "-@1 of abc isr= elr=b last=a"},
		{name: "the last known leader comes last", steps: alone + "unclean a; unclean b", want: "a@2 of abc isr=a elr= last="},
		{name: "and is waited for", steps: alone + "fence a; unclean b; unclean c", want: "-@1 of abc isr= elr=a last=a"},
		{name: "an unclean election forgets them", steps: alone + "fence a; unfence c", unclean: true, want: "c@2 of abc isr=c elr= last="},
		{name: "a new minimum clears them", steps: "isr a; min-isr 3", want: "a@0 of abc isr=a elr= last="},
		{name: "and the last known leader", steps: alone + "fence a; min-isr 1; clean a", want: "-@1 of abc isr= elr= last="},

		{name: "a reassignment adds first", steps: "reassign dbc", want: "a@0 of dbca isr=abc elr= last="},
		{name: "and removes the leader last", steps: "reassign dbc; isr abcd", want: "d@1 of dbc isr=bcd elr= last="},
		{name: "removing a follower raises the epoch", steps: "reassign abd; isr abcd", want: "a@1 of abd isr=abd elr= last="},
		{name: "adding does not", steps: "reassign abcd; isr abcd", want: "a@0 of abcd isr=abcd elr= last="},
		{name: "a new order elects nobody", steps: "reassign cba", want: "a@0 of cba isr=abc elr= last="},
		{name: "it waits for new replicas only", steps: "fence c; reassign dbc; isr abd", want: "d@1 of dbc isr=bd elr= last="},
		{name: "unless it shrinks", steps: "fence c; reassign bc", want: "a@0 of bca isr=ab elr= last="},
		{name: "a removed replica stays eligible", steps: "reassign a", want: "a@1 of a isr=a elr=bc last="},
		{name: "while other brokers come and go", steps: "reassign a; fence b; clean b", want: "a@1 of a isr=a elr=bc last="},
		{name: "and leads if it is added again", steps: "reassign a; fence b; fence a; reassign ab; clean b",
			want: "b@3 of ab isr=b elr=ac last="},

		{name: "safe upkeep drops it", steps: "reassign a", set: []string{"elr-upkeep=safe"}, want: "a@1 of a isr=a elr= last="},
		{name: "and keeps a partition electable", steps: alone + "fence a; min-isr 1; clean b", set: []string{"elr-upkeep=safe"},
			want: "b@2 of abc isr=b elr= last="},
		{name: "but clears under a leader", steps: "isr a; min-isr 3", set: []string{"elr-upkeep=safe"}, want: "a@0 of abc isr=a elr= last="},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := newElectionRig(t, 2, test.unclean, test.set...)
			for step := range strings.SplitSeq(test.steps, "; ") {
				r.do(step)
			}
			equal(t, "registration", r.String(), test.want)
		})
	}
}
