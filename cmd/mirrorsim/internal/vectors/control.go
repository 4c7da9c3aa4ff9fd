package vectors

import (
	"slices"
	"strings"

	kip "mirrorsim/model/kip1279"
)

type membership struct {
	Mirror  string      `json:"mirror"`
	Desired kip.Desired `json:"desired"`
}

type text struct {
	Value string `json:"value"`
}

type lists struct {
	Include []string `json:"include"`
	Exclude []string `json:"exclude"`
}

type patternStop struct {
	lists
	Patterns []string `json:"patterns"`
}

type request struct {
	Request kip.Request `json:"request"`
	Topic   kip.Topic   `json:"topic"`
}

type validation struct {
	Error   kip.Code    `json:"error"`
	Desired kip.Desired `json:"desired"`
}

type transition struct {
	From kip.State `json:"from"`
	To   kip.State `json:"to"`
}

type partition struct {
	Desired kip.Desired `json:"desired"`
	State   kip.State   `json:"state"`
}

type failedPartition struct {
	partition
	Failure kip.Failure `json:"failure"`
}

type stateKey struct {
	Mirror     string `json:"mirror"`
	TopicID    string `json:"topicId"`
	Partition  int32  `json:"partition"`
	Partitions int32  `json:"statePartitions"`
}

// controlRules are the rules of the controller, the coordinator and the state machine.
func controlRules() []anyRule {
	mirrorNames := []string{
		"", "m", "Dr_1-a.b", ".", "..", "...", "a b", "a/b", "é",
		"m.paused", "m.stopped", "m.removed", "m.paused.x", "m.stopped.paused", "m.paused.x.paused",
		"m\n", "m.removed.stopped", "m.PAUSED", "mpaused",
		strings.Repeat("m", 249), strings.Repeat("m", 250),
	}
	names := each(mirrorNames, func(t *text, name string) { t.Value = name })
	members := vary([]membership{{Mirror: "m"}, {Mirror: "dr.east"}}, desires, func(m *membership, d kip.Desired) { m.Desired = d })
	patternStops := vary([]patternStop{{}, {lists: lists{[]string{"b", "a.*", "ab"}, []string{"c"}}}}, sequences([]string{"a.*", "b", "c"}, 2),
		func(s *patternStop, patterns []string) { s.Patterns = patterns })
	transitions := each(states, func(t *transition, s kip.State) { t.From = s })
	transitions = vary(transitions, states, func(t *transition, s kip.State) { t.To = s })
	partitions := each(desires, func(p *partition, d kip.Desired) { p.Desired = d })
	partitions = vary(partitions, states, func(p *partition, s kip.State) { p.State = s })
	return []anyRule{
		define("format-mirror-name", members, func(r kip.Revision, m membership) string { return r.MirrorName.Format(m.Mirror, m.Desired) }),
		define("parse-mirror-name", names, func(r kip.Revision, t text) (m membership) {
			m.Mirror, m.Desired = r.MirrorName.Parse(t.Value)
			return m
		}),
		define("valid-mirror-name", names, func(r kip.Revision, t text) bool { return r.MirrorName.Valid(t.Value) }),
		define("exclude-patterns", patternStops, func(_ kip.Revision, s patternStop) (l lists) {
			l.Include, l.Exclude = kip.ExcludePatterns(s.Include, s.Exclude, s.Patterns)
			return l
		}),
		define("precheck", requests(), func(r kip.Revision, q request) bool { return r.Requests.Precheck(q.Request, q.Topic) }),
		define("validate", requests(), func(r kip.Revision, q request) validation {
			if code := r.Requests.Validate(q.Request, q.Topic); code != kip.OK {
				return validation{code, q.Topic.Desired}
			}
			return validation{kip.OK, q.Request.Desired()}
		}),
		define("legal", transitions, func(r kip.Revision, t transition) bool { return r.Machine.Legal(t.From, t.To) }),
		define("next-state", failures(partitions), func(r kip.Revision, p failedPartition) kip.State {
			return r.Machine.Next(p.Desired, p.State, p.Failure)
		}),
		define("writable", partitions, func(_ kip.Revision, p partition) bool { return kip.Writable(p.Desired, p.State) }),
		define("state-partition", stateKeys(), func(_ kip.Revision, k stateKey) int32 {
			return kip.StatePartition(k.Mirror, k.TopicID, k.Partition, k.Partitions)
		}),
	}
}

// requests pairs each request with a topic in each desired state, of one partition in any state or two in different ones.
func requests() []request {
	unread := []kip.State{kip.Unknown}
	topics := []kip.Topic{{Desired: kip.NotMirrored}, {Exists: true, Desired: kip.NotMirrored, States: unread}}
	for _, d := range desires[1:] {
		topics = append(topics, kip.Topic{Exists: true, Desired: d, OtherMirror: true, States: unread})
		for _, s := range sequences(states, 2)[1:] {
			if len(s) == 1 || s[0] != s[1] && slices.Contains([]kip.State{kip.Mirroring, kip.Paused, kip.Stopped}, s[0]) {
				topics = append(topics, kip.Topic{Exists: true, Desired: d, States: s})
			}
		}
	}
	kinds := []kip.Request{kip.StartTopics, kip.StopTopics, kip.PauseTopics, kip.ResumeTopics}
	all := each(kinds, func(q *request, r kip.Request) { q.Request = r })
	return vary(all, topics, func(q *request, t kip.Topic) { q.Topic = t })
}

// failures returns the mirrored partitions, and those in FAILED once for each possible failure.
func failures(partitions []partition) (all []failedPartition) {
	for _, p := range partitions {
		one := []failedPartition{{p, kip.Failure{From: kip.Unknown}}}
		if p.State == kip.Failed {
			one = vary(one, states[:len(states)-1], func(p *failedPartition, s kip.State) { p.Failure.From = s })
			one = vary(one, booleans, func(p *failedPartition, due bool) { p.Failure.RetryDue = due })
		}
		if p.Desired != kip.NotMirrored {
			all = append(all, one...)
		}
	}
	return all
}

func stateKeys() []stateKey {
	keys := each([]string{"m", "dr-east", "WKCMYYT"}, func(k *stateKey, m string) { k.Mirror = m }) // the last gives Integer.MIN_VALUE once
	keys = vary(keys, []string{"AAAAAAAAAAAAAAAAAAAAAg", "x7-_Qm3TSLeK0bqk9zVd1w"}, func(k *stateKey, id string) { k.TopicID = id })
	keys = vary(keys, []int32{0, 1, 12}, func(k *stateKey, p int32) { k.Partition = p })
	return vary(keys, []int32{1, 3, 50}, func(k *stateKey, n int32) { k.Partitions = n })
}
