package metasync

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// pass is one pass of a mirror's work over topics, their configs, and ACLs: a broker of the source is asked for one thing after the
// other, and what differs here is asked of the controller, whose decision it is. Whatever fails, or is not answered in time, ends
// the pass; the next one begins anew, at another broker. What the mirror does not keep from pass to pass cannot be wrong after
// a crash (section 9 of the design).
type pass struct {
	mirror      id.Mirror
	stage       stage
	server      id.Node // who is asked
	correlation uint32
	changes     int32 // requests to the controller so far

	version record.SourceVersion // of the last response
}

// stage is what a pass waits for.
type stage uint8

const (
	listing     stage = iota // the source's topics
	configuring              // the dynamic configs of those that are mirrored
	authorizing              // its ACLs
)

// syncTopics begins a pass, unless one is under way, or there is nothing to do: the sync covers no topic, has no
// pattern to discover one, and leaves the ACLs alone meanwhile.
func (m *Syncer) syncTopics(x id.Mirror, env Env) {
	r := env.Image.Mirror(x)
	if m.findPass(x) != nil || len(r.Bootstrap) == 0 || len(r.Include)+len(synchronised(x, env)) == 0 && !env.Config.ReplacesACLs() {
		return
	}
	for len(m.turns) <= int(x) {
		m.turns = append(m.turns, 0)
	}
	m.turns[x]++ // another broker each time, but see passDone: one of them may be down, or its metadata old
	p := &pass{mirror: x, server: r.Bootstrap[int(m.turns[x])%len(r.Bootstrap)]}
	i := 0
	for i < len(m.passes) && m.passes[i].mirror < x {
		i++
	}
	m.passes = slices.Insert(m.passes, i, p)
	env.Out.Send(p.server, &wire.DescribeTopicPartitionsRequest{Correlation: m.inquire(p, listing, env)})
}

// stopExcluded asks to stop the topics that a config change has excluded. It needs nothing from the source. The request goes through
// this broker as an operator's would, so stop-from applies. After a refusal, the next sync asks again.
func stopExcluded(x id.Mirror, env Env) {
	var topics []id.Topic
	for i := range env.Image.Topics {
		if t := &env.Image.Topics[i]; env.Image.StopsExcluded(x, t) {
			topics = append(topics, t.Topic)
		}
	}
	if len(topics) > 0 {
		env.Out.Send(env.Self, &wire.MirrorTopicsRequest{Action: wire.StopMirrorTopics, Mirror: x, Topics: topics, Excluded: true,
			Client: id.None, Correlation: env.NextCorrelation()})
	}
}

// synchronised returns the topics that the sync of x covers.
func synchronised(x id.Mirror, env Env) []id.Topic {
	var list []id.Topic
	for i := range env.Image.Topics {
		if t := &env.Image.Topics[i]; t.SyncedBy(x, env.Config.SyncsStopped()) {
			list = append(list, t.Topic)
		}
	}
	return list
}

// inquire begins a stage, numbers its question and arms its time-out.
func (m *Syncer) inquire(p *pass, s stage, env Env) uint32 {
	correlation := env.NextCorrelation()
	p.stage, p.correlation = s, correlation
	env.Out.Await(passTimer(p, env), p.server, env.Settings.FetchTimeout)
	return p.correlation
}

func passTimer(p *pass, env Env) node.Timer {
	return node.Timer{Kind: env.Timer, Partition: id.Partition{Index: uint16(p.mirror)}}
}

func (m *Syncer) findPass(x id.Mirror) *pass {
	for _, p := range m.passes {
		if p.mirror == x {
			return p
		}
	}
	return nil
}

// answered is the pass that an answer of a source is for, and its mirror; nil when it is late, or ends the pass: this broker
// does the mirror's work no more, the answer is of another cluster, or older than one that was heard of that cluster (D63).
func (m *Syncer) answered(correlation uint32, c id.Cluster, offset int64, env Env) (*pass, *record.MirrorRecord) {
	for _, p := range m.passes {
		if p.correlation != correlation {
			continue
		}
		r := env.Image.Mirror(p.mirror)
		inCharge := responsible(p.mirror, env) || p.stage == listing && env.Watches(p.mirror, env.Env)
		if r == nil || r.Source != c || !inCharge || offset < m.heardOf(c, env) && env.Config.RechecksSync() {
			m.EndPass(p.mirror, env)
			return nil, nil
		}
		m.newest[c] = offset
		p.version = sourceVersion(c, offset, env)
		return p, r
	}
	return nil, nil
}

// heardOf is the newest offset of the metadata log of cluster c that an answer was as of. A broker whose metadata are old
// would turn back what another one has told.
func (m *Syncer) heardOf(c id.Cluster, env Env) int64 {
	for len(m.newest) <= int(c) {
		m.newest = append(m.newest, 0)
	}
	return max(m.newest[c], env.Image.Synced(c).Offset)
}

// sourceVersion returns the version that a write carries if it copies the metadata of cluster c at offset.
func sourceVersion(c id.Cluster, offset int64, env Env) record.SourceVersion {
	if !env.Config.VersionsSync() {
		return record.SourceVersion{}
	}
	return record.SourceVersion{Cluster: c, Offset: offset}
}

// TopicsTold takes the source's list of topics: it grows those that are mirrored, starts those that are discovered, and asks
// for the configs.
func (m *Syncer) TopicsTold(res *wire.DescribeTopicPartitionsResponse, env Env) {
	p, r := m.answered(res.Correlation, res.Cluster, res.Offset, env)
	if p == nil {
		return
	}
	env.SourceListed(p.mirror, res.Topics, env.Env)
	if !responsible(p.mirror, env) {
		m.EndPass(p.mirror, env)
		return
	}
	discovered := &wire.MirrorTopicsRequest{Action: wire.StartMirrorTopics, Mirror: p.mirror, Discovered: true, Synced: p.version}
	for _, s := range res.Topics {
		t := env.Image.Topic(s.Topic)
		switch {
		case t != nil && t.SyncedBy(p.mirror, env.Config.SyncsStopped()):
			if s.Partitions > t.Partitions {
				m.ask(p, &wire.CreatePartitionsRequest{Topics: []id.Topic{s.Topic}, Partitions: s.Partitions, Mirror: p.mirror,
					Synced: p.version}, env)
			}
		case t != nil && s.Mirrored: // the source's topic may be a copy of this one (D65)
		case (t == nil || t.Desired == record.WantNone) && metadata.Discovers(r, s.Name):
			discovered.Topics, discovered.Sources = append(discovered.Topics, s.Topic), append(discovered.Sources, s)
		}
	}
	if len(discovered.Topics) > 0 {
		m.ask(p, discovered, env)
	}
	topics := synchronised(p.mirror, env)
	if len(topics) == 0 && !env.Config.ReplacesACLs() {
		m.passDone(p, env)
		return
	}
	env.Out.Send(p.server, &wire.DescribeConfigsRequest{Topics: topics, Correlation: m.inquire(p, configuring, env)})
}

// ConfigsTold takes the source's dynamic configs of the topics that are mirrored: those that are not excluded and have another
// value here are set. What is deleted there stays here.
func (m *Syncer) ConfigsTold(res *wire.DescribeConfigsResponse, env Env) {
	p, r := m.answered(res.Correlation, res.Cluster, res.Offset, env)
	if p == nil {
		return
	}
	req := &wire.IncrementalAlterConfigsRequest{Mirror: p.mirror, Changes: configChanges(r, res.Configs, false, env), Synced: p.version}
	if len(req.Changes) > 0 {
		m.ask(p, req, env)
	}
	env.Out.Send(p.server, &wire.DescribeAclsRequest{Correlation: m.inquire(p, authorizing, env)})
}

// ask has the controller change something here. Its answer is not waited for: the metadata show what came of it, and the
// next pass finds what is still different.
func (m *Syncer) ask(p *pass, request wire.Body, env Env) {
	if env.Controller != id.None {
		p.changes++
		correlation := m.numberWrite(env)
		env.Out.Send(env.Controller, wire.ForClient(wire.Numbered(request, correlation), env.Self))
	}
}

// passDone ends a pass that has heard all it asked for.
func (m *Syncer) passDone(p *pass, env Env) {
	if p.changes == 0 && env.Image.Synced(p.version.Cluster).Before(p.version) && env.Controller != id.None {
		// Nothing differs, but an older version may. An empty request makes the controller store this one.
		env.Out.Send(env.Controller,
			&wire.IncrementalAlterConfigsRequest{Mirror: p.mirror, Synced: p.version, Client: env.Self, Correlation: env.NextCorrelation()})
	}
	if env.Config.VersionsSync() && p.version.Offset == 0 {
		// An unmodified source reports no version. One broker's metadata only moves forward, so ask this one for as long as it responds.
		m.turns[p.mirror]--
	}
	env.Out.Report(typed.MirrorSynced{Mirror: p.mirror, Source: p.server, Requests: p.changes}.Pack())
	m.EndPass(p.mirror, env)
}

// EndPass forgets a pass, done or not.
func (m *Syncer) EndPass(x id.Mirror, env Env) {
	for i, p := range m.passes {
		if p.mirror == x {
			env.Out.Cancel(passTimer(p, env))
			m.passes = append(m.passes[:i:i], m.passes[i+1:]...)
			return
		}
	}
}

// appendPasses appends the passes under way, correlations apart.
func (m *Syncer) appendPasses(dst []byte) []byte {
	for _, p := range m.passes {
		dst = append(dst, byte(p.mirror), byte(p.stage), byte(p.server), byte(p.changes))
		dst = appendVersion(dst, p.version)
	}
	for _, offset := range m.newest {
		dst = binary.LittleEndian.AppendUint64(dst, uint64(offset))
	}
	return append(dst, m.turns...)
}
