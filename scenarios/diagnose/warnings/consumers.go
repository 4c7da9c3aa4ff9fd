package warnings

import (
	"fmt"
	"slices"
	"sync"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/expect"
)

// assignment is a partition that a consume step has given to a client.
type assignment struct {
	client    string
	partition format.TP
}

// Assigned records that the current step has given partitions to a consumer.
func (r *Review) Assigned(client string, partitions ...format.TP) {
	if r != nil && len(partitions) > 0 {
		for _, tp := range partitions {
			r.assigned = append(r.assigned, assignment{client, tp})
			r.ClientNeeds(client, tp)
		}
		r.commanded(r.Layout().Node[client])
		r.consumed[client] = lastConsume{r.World().Now(), r.Checked().Read(client)}
		r.runs[clientOn{r.Layout().Node[client], r.Layout().ClusterOf(partitions[0].Cluster)}] = true
	}
}

// clientOn is a client's instance on one cluster.
type clientOn struct {
	client  id.Node
	cluster id.Cluster
}

// GroupCommand records that the current step makes a group or a processor commit on a cluster, and perhaps leave. It warns if the
// client runs only on another cluster.
func (r *Review) GroupCommand(client string, c id.Cluster, leaves bool) {
	if r == nil {
		return
	}
	clusters, node := r.Layout().Scenario.Clusters, r.Layout().Node[client]
	for other := range clusters {
		if !r.runs[clientOn{node, c}] && r.runs[clientOn{node, id.Cluster(other)}] {
			r.StepUnused("has no effect, because "+client+" does not run on "+clusters[c].Name,
				"name the cluster where it runs, with `on "+clusters[other].Name+"`")
		}
	}
	if leaves {
		delete(r.runs, clientOn{node, c})
	}
}

// checkConsumers warns of a consumer that has stopped with an error, unless the scenario expects that error.
func (r *Review) checkConsumers() {
	for _, x := range r.Calls().Assignments() {
		expected := func(e format.ErrorIs) bool { return e.Step == x.Number && e.Code == x.Code }
		if x.Code == wire.OK || x.Step == nil || expects(r, expected) {
			continue
		}
		r.diagnosedHarm(RequestFailed, x.Step.Line, string(x.Step.Do.AppendText(nil)), diagnosis{
			problem:    fmt.Sprintf("stopped with %v on %s, and reads no more there", x.Code, r.Layout().Names.Partition(x.Partition)),
			remedy:     r.orAccept(remedyForStop(x.Step.Do, x.Code), fmt.Sprintf("end the scenario with `expect error %d=%v`", x.Number, x.Code)),
			acceptedBy: format.ErrorIs{Step: x.Number, Code: x.Code},
		})
	}
}

// remedyForStop says how to keep the client of a consume or process step from stopping with an error.
func remedyForStop(step format.Act, code wire.Code) string {
	switch _, processes := step.(*format.Process); {
	case !processes:
		return "give it a valid offset or another reset="
	case code == wire.ReadOnlyTopic:
		return "if production is to move there, promote its output topics first (`until same-log`, `stop`, then `until writable`); " +
			"otherwise run it where they are writable, or `leave` before they become read-only"
	default:
		return "remove the cause and repeat the `process` step"
	}
}

// checkOwnOffsets warns of the records that a consumer with from= has skipped, if no expectation counts them. A group that skips by
// its offset violates a property, but nothing else would tell this run from a clean one. A skip that one such step has caused is not
// reported for the others.
func (r *Review) checkOwnOffsets() {
	var seeks []calls.Assignment
	for _, x := range r.Calls().Assignments() {
		if x.Step == nil {
			continue
		}
		if a, ok := x.Step.Do.(*format.Consume); ok && a.Seeks {
			seeks = append(seeks, x)
		}
	}
	table := sync.OnceValue(r.Table)
	for _, x := range seeks {
		needsNoWarning := func(b expect.Breach) bool {
			if r.isCounted(b) {
				return true
			}
			line := r.lineBlamedFor(b, table())
			return line != x.Step.Line && slices.ContainsFunc(seeks, func(other calls.Assignment) bool {
				return other.Step.Line == line && other.Client == x.Client && other.Partition == x.Partition
			})
		}
		a := x.Step.Do.(*format.Consume)
		if skips, first := r.Losses().UncheckedSkips(needsNoWarning, a.Client, x.Partition); len(skips) > 0 {
			r.untested(CannotFail, x.Step.Line, string(a.AppendText(nil)), "has a skip that no expectation counts: "+skips[0],
				"add `expect no-loss`"+r.orCountAtEnd(first))
		}
	}
}

// lineBlamedFor returns the line that the result table gives as the cause of a consumer's skip, or 0.
func (r *Review) lineBlamedFor(skip expect.Breach, table *result.Table) int {
	names := r.Layout().Names
	for _, x := range table.Losses {
		samePlace := x.Cluster == names.Cluster(skip.Cluster) && x.Partition == names.Partition(skip.Partition)
		if samePlace && x.Consumer == skip.Reader && slices.Contains(x.Offsets, skip.Offset) {
			return x.Line
		}
	}
	return 0
}

// lastConsume is when a client's latest consume step began, and how many records the client had read by then.
type lastConsume struct {
	at   id.Duration
	read int64
}

// hadNoTimeToRead reports whether a count of a client's reads says nothing yet of its latest consume step.
func (r *Review) hadNoTimeToRead(client string) (vacuous bool, why, remedy string) {
	const enough = id.Second // to join a group, fetch its offset and get the first records
	last := r.consumed[client]
	vacuous = r.World().Now()-last.at < enough && r.Checked().Read(client) == last.read
	return vacuous, client + " has had no time to read since its last `consume`", "put `until read` or `wait 1s` before it"
}

// Unsettled warns of a group or a consumer that may still skip records, because the run has ended before a leader accepted its position.
func (r *Review) Unsettled(x expect.Reader) {
	if r == nil {
		return
	}
	names := r.Layout().Names
	where := names.Cluster(x.Cluster) + "/" + names.Topic(x.Partition.Topic)
	who, remedy := "consumer ", "end what blocks it"
	if r.Layout().Scenario.IsGroup(names.Node(x.Group)) {
		who, remedy = "group ", remedy+", or `leave` the group"
	}
	r.untested(CannotFail, 0, who+names.Node(x.Group)+" on "+where,
		fmt.Sprintf("had no accepted position %v after the last step, so the records that it skips are not counted", expect.SettleLimit), remedy)
}
