package format

import (
	"cmp"
	"slices"
	"strings"

	"mirrorsim/model/id"
)

// Live is the second phase of a run, in which nothing goes wrong any more and everything must come to its end:
//
//	live
//	live core=a0,a1,b0 within 5m
//	live read-back
//	live core=a1,a2,b0 keep-faults
//
// The brokers of the core are well again, and so are the links between all nodes that are up, the clients, the admins,
// and the controllers and metadata logs of the clusters that have a broker in the core. Every other broker is down for
// good, and of a cluster without a broker in the core the rest too. Faults that have not fallen yet do not fall any
// more. It has completed when nothing is pending, or when its time is over: then each liveness property of which
// something is still pending is violated. It is the last step.
type Live struct {
	Core   []string    // brokers; nil: all
	Within id.Duration // 0: DefaultLive
	// ReadBack ends the phase by reading every cluster's metadata, offsets and logs, electing each replica in turn.
	ReadBack bool
	// KeepFaults leaves the brokers outside the core as they are, instead of shutting them down. The faults that are in force on them
	// and on their links never end. It needs a Core.
	KeepFaults bool
}

// DefaultLive is how long the second phase may take that names no time: a session, the replica lag, a scan and the
// longest chain of retries, twice over.
const DefaultLive = 5 * id.Minute

// Limit is how long the second phase may take.
func (a *Live) Limit() id.Duration {
	return cmp.Or(a.Within, DefaultLive)
}

func parseLive(l *line) Act {
	a := &Live{}
	if len(l.p.open) > 0 {
		l.fail("live", "live cannot be inside a repeat", "end")
	}
	if word, ok := strings.CutPrefix(l.peek(), "core="); ok {
		l.next++
		a.Core = l.core("core="+word, strings.Split(word, ","))
	}
	a.KeepFaults = l.skip("keep-faults")
	a.Within = l.positiveAfter("within", "the timeout cannot be zero")
	a.ReadBack = l.skip("read-back")
	if a.KeepFaults = a.KeepFaults || l.skip("keep-faults"); a.KeepFaults && a.Core == nil {
		l.fail("keep-faults", "only brokers outside the core keep their faults, and the default core has all brokers",
			"live core=BROKER,... keep-faults")
	}
	return a
}

// core looks the brokers up.
func (l *line) core(word string, names []string) []string {
	brokers := l.p.s.brokers()
	for i, name := range names {
		switch {
		case !slices.Contains(brokers, name):
			l.fail(word, "no cluster has a broker "+name, brokers...)
		case slices.Contains(names[:i], name):
			l.fail(word, "a broker is named twice")
		}
	}
	return names
}

// positiveAfter reads the keyword and a positive duration. It returns 0 if the keyword is not next.
func (l *line) positiveAfter(keyword, why string) id.Duration {
	if !l.skip(keyword) {
		return 0
	}
	w := l.word("a time")
	d := l.time(w, w)
	if d == 0 {
		l.fail(w, why, "a positive duration")
	}
	return d
}

// brokers are the names of the brokers of all clusters.
func (s *Scenario) brokers() (names []string) {
	for i := range s.Clusters {
		names = append(names, s.Clusters[i].brokers()...)
	}
	return names
}

// Keyword is live.
func (a *Live) Keyword() string { return "live" }

// AppendText appends the line.
func (a *Live) AppendText(dst []byte) []byte {
	dst = append(dst, "live"...)
	dst = appendList(dst, "core", a.Core)
	dst = appendFlag(dst, " keep-faults", a.KeepFaults)
	if a.Within != 0 {
		dst = append(dst, " within "+a.Within.String()...)
	}
	return appendFlag(dst, " read-back", a.ReadBack)
}

// Simpler returns the step with every broker in the core, and the step without the read-back.
func (a *Live) Simpler() (list []Act) {
	if len(a.Core) > 0 {
		list = append(list, &Live{Within: a.Within, ReadBack: a.ReadBack})
	}
	if a.ReadBack {
		list = append(list, &Live{Core: a.Core, Within: a.Within, KeepFaults: a.KeepFaults})
	}
	return list
}
