package leader_test

import (
	"fmt"
	"slices"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// cluster is a minimal host: one broker that is also the coordinator, with no failure and no delay.
type cluster struct {
	name    string
	source  *cluster
	machine leader.Machine

	desired kip1279.Desired
	epoch   int32
	batches []kip1279.Batch // one offset each, from 0
	record  leader.Record
	lme     *kip1279.LME
	fetched []kip1279.Batch
	access  leader.Access
}

func (c *cluster) log() kip1279.Log {
	log := kip1279.Log{End: int64(len(c.batches))}
	for _, b := range c.batches {
		if b.LeaderEpoch != log.LatestEpoch() {
			log.Epochs = append(log.Epochs, kip1279.EpochEntry{Epoch: b.LeaderEpoch, Start: b.Base})
		}
	}
	return log
}

func (c *cluster) appendOwn(kind kip1279.BatchType) {
	end := int64(len(c.batches))
	c.batches = append(c.batches, kip1279.Batch{Type: kind, Base: end, Last: end, LeaderEpoch: c.epoch})
}

// step passes an input to the leader, and then every reply that is ready.
func (c *cluster) step(in leader.Input) {
	for inputs := []leader.Input{in}; len(inputs) > 0; inputs = inputs[1:] {
		inputs[0].View = leader.View{Desired: c.desired, LeaderEpoch: c.epoch, Log: c.log(), Tail: slices.Clone(c.batches),
			Replication: leader.Replication{Committed: true, MinISR: true, ISRFetched: true, ISRTruncated: true, AllTruncated: true}}
		out := c.machine.Step(inputs[0])
		c.access = out.Access
		for _, command := range out.Commands {
			inputs = append(inputs, c.run(command)...)
		}
	}
}

// run runs a command and returns the inputs that it causes.
func (c *cluster) run(command leader.Command) []leader.Input {
	reply := leader.Input{Kind: command.Kind}
	switch command.Kind {
	case leader.Cancel:
		return nil
	case leader.ReadState:
		reply.Record = new(c.record)
	case leader.WriteState:
		if command.Record.State != c.record.State {
			fmt.Println(c.name, "stores", command.Record.State)
		}
		c.record = *command.Record
		reply.Record = command.Record
	case leader.WriteLME:
		fmt.Println(c.name, "stores the LME: epoch", command.LME.Epoch, "offset", command.LME.Offset)
		c.lme, reply.LME = command.LME, command.LME
	case leader.LookUp, leader.FindSource:
		reply.LME, reply.SourceEpoch = c.source.lme, c.source.epoch
	case leader.Fetch:
		if reply.Fetched = c.fetch(); command.LongPoll && reply.Fetched.Diverging == nil && len(c.fetched) == 0 {
			return nil // the source has nothing new
		}
	case leader.Append:
		fmt.Println(c.name, "copies", command.Count, "batches")
		c.batches = append(c.batches, c.fetched[:command.Count]...)
	case leader.Truncate:
		if reply.Removed = command.Offset < int64(len(c.batches)); reply.Removed {
			fmt.Println(c.name, "truncates to offset", command.Offset)
			c.batches = slices.Clone(c.batches[:command.Offset])
		}
	case leader.AppendMarkers:
		fmt.Println(c.name, "appends", command.Markers[0].Type)
		c.appendOwn(command.Markers[0].Type)
	case leader.Bump:
		c.epoch = command.Epoch
		return []leader.Input{{Kind: leader.Changed}, reply}
	default: // there are no groups, followers or compaction gaps, so the other requests succeed at once
	}
	return []leader.Input{reply}
}

func (c *cluster) fetch() *leader.Fetched {
	log := c.log()
	res := kip1279.AnswerWithLatestEpoch(c.source.log(), kip1279.FetchRequest{Offset: log.End, LastFetchedEpoch: log.LatestEpoch()})
	c.fetched = nil
	if res.Diverging == nil {
		c.fetched = c.source.batches[log.End:]
	}
	return &leader.Fetched{FetchResponse: res, Batches: c.fetched}
}

func (c *cluster) startMirroring(source *cluster, number uint8) {
	c.source, c.desired, c.record = source, kip1279.WantMirroring, leader.Record{State: kip1279.Unknown}
	c.machine = leader.NewReference(kip1279.Hardened())
	c.step(leader.Input{Kind: leader.Elected, Config: &leader.Config{ClusterNumber: number}})
}

// B mirrors A and is promoted. A accepts one more write, which B never sees. At the failback A truncates it and becomes the mirror.
func Example() {
	a, b := &cluster{name: "A"}, &cluster{name: "B"}
	a.appendOwn(kip1279.Data)
	a.appendOwn(kip1279.Data)
	b.startMirroring(a, 2)

	fmt.Println("-- failover")
	b.desired = kip1279.WantStopped
	b.step(leader.Input{Kind: leader.Changed})
	fmt.Println("B is writable:", b.access.Produce)
	a.appendOwn(kip1279.Data)
	b.appendOwn(kip1279.Data)

	fmt.Println("-- failback")
	a.startMirroring(b, 1)
	fmt.Println("A is writable:", a.access.Produce)
	fmt.Println("the logs are equal:", slices.Equal(a.batches, b.batches))

	// Output:
	// B stores PREPARING
	// B stores MIRRORING
	// B copies 2 batches
	// -- failover
	// B stores STOPPING
	// B stores the LME: epoch 0 offset 2
	// B appends MIRROR_PID_RESET
	// B stores STOPPED
	// B is writable: true
	// -- failback
	// A stores PREPARING
	// A truncates to offset 2
	// A stores MIRRORING
	// A stores EPOCH_FENCING
	// A stores MIRRORING
	// A copies 2 batches
	// A is writable: false
	// the logs are equal: true
}
