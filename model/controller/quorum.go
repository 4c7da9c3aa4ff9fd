package controller

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/setting"
)

// quorum says which controllers of a cluster are in contact with its metadata log. The zero value stands for a single controller.
type quorum struct {
	voters []id.Node // never changed
	silent []id.Node // the voters whose session has expired, ascending; never changed in place
}

// hasMajority reports whether enough voters are left to elect a controller and to commit. Unlike in Kafka, one of two is enough.
func (q quorum) hasMajority() bool { return len(q.voters) <= 2 || 2*len(q.silent) < len(q.voters) }

// otherVoters returns the controllers of which one has to store a record beside self. With fewer than three there are none.
func otherVoters(voters [3]id.Node, self id.Node) (others [2]id.Node) {
	if i := slices.Index(voters[:], self); i >= 0 {
		others = [2]id.Node{voters[(i+1)%3], voters[(i+2)%3]}
	}
	return others
}

// session returns for how long a controller counts as alive after a heartbeat. With Kafka's defaults another one takes over within about
// four seconds. A single controller has nobody to lose an election to.
func (q quorum) session(s *setting.Settings) id.Duration {
	if len(q.voters) <= 1 {
		return s.BrokerSession
	}
	return min(s.BrokerSession, s.BrokerHeartbeat*3/2)
}

func (q *quorum) heard(n id.Node) {
	if i, found := slices.BinarySearch(q.silent, n); found {
		q.silent = slices.Delete(slices.Clone(q.silent), i, i+1)
	}
}

func (q *quorum) lost(n id.Node) {
	if i, found := slices.BinarySearch(q.silent, n); !found {
		q.silent = slices.Insert(slices.Clone(q.silent), i, n)
	}
}

func (q quorum) appendState(dst []byte) []byte {
	dst = append(dst, byte(len(q.silent)))
	for _, n := range q.silent {
		dst = append(dst, byte(n))
	}
	return dst
}
