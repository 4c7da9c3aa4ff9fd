package format

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Revisions number leader epochs differently, so expectations and waits may give an epoch by name:
//
//	expect log B/orders-0=0-2@0 3:reset@e1 4@e2
//
// The name eN stands for one epoch of at least N, and a higher name for a higher epoch. The first line that is met with a
// name binds it for the rest of the run, for that partition on every cluster.
//
// Epoch fields store eN as -1-N, below the -1 that means no epoch.

func isEpochName(epoch int64) bool { return epoch < -1 }

// leastEpoch returns the lowest epoch that a number or name can stand for.
func leastEpoch(epoch int64) int64 {
	if isEpochName(epoch) {
		return -1 - epoch
	}
	return epoch
}

func epochText(epoch int64) string {
	if isEpochName(epoch) {
		return "e" + strconv.FormatInt(leastEpoch(epoch), 10)
	}
	return strconv.FormatInt(epoch, 10)
}

func parseEpochName(text string) (name int64, ok bool) {
	digits, named := strings.CutPrefix(text, "e")
	n, err := strconv.ParseInt(digits, 10, 32)
	return -1 - n, named && err == nil && n > 0 && digits[0] != '+'
}

// epoch reads text, a part of word, as an epoch name or as a number between least and most.
func (l *line) epoch(word, text string, least, most int64) int64 {
	if !strings.HasPrefix(text, "e") {
		return l.number(word, text, least, most)
	}
	name, ok := parseEpochName(text)
	if !ok {
		l.fail(word, "invalid epoch name", "e1 to e"+itoa(math.MaxInt32))
	}
	return name
}

// epochNameView is the optional part of a View that keeps names bound. Without it, a name lasts for one line.
type epochNameView interface {
	// EpochNames returns the run's bindings by partition. Callers replace the inner maps and never change them.
	EpochNames() map[TP]map[int64]int64
}

// epochMatcher compares the epochs of one line with those of a partition.
type epochMatcher struct {
	run       map[TP]map[int64]int64
	partition TP
	bound     map[int64]int64 // by name, including those that this line would bind
	note      string          // the binding that contradicts the line, for its error
}

func matchEpochs(v View, tp TP) *epochMatcher {
	m := &epochMatcher{partition: TP{Topic: tp.Topic, Partition: tp.Partition}}
	if names, ok := v.(epochNameView); ok {
		m.run = names.EpochNames()
	}
	m.bound = m.run[m.partition]
	return m
}

// equal reports whether want, a number or a name, can stand for the epoch got.
func (m *epochMatcher) equal(want, got int64) bool {
	if !isEpochName(want) {
		return want == got
	}
	if epoch, ok := m.bound[want]; ok {
		return epoch == got || m.contradicts(want)
	}
	if got < leastEpoch(want) {
		return false
	}
	for _, name := range slices.Sorted(maps.Keys(m.bound)) {
		if epoch := m.bound[name]; epoch == got || (epoch < got) != (leastEpoch(name) < leastEpoch(want)) {
			return m.contradicts(name)
		}
	}
	bound := map[int64]int64{want: got}
	maps.Copy(bound, m.bound)
	m.bound = bound
	return true
}

// contradicts notes that the binding of name rules out a match, and returns false.
func (m *epochMatcher) contradicts(name int64) bool {
	m.note = fmt.Sprintf(", and %s is %d", epochText(name), m.bound[name])
	return false
}

// bind keeps the names of a line that is met for the rest of the run. It returns nil, the result of that line's check.
func (m *epochMatcher) bind() error {
	if m.run != nil && m.bound != nil {
		m.run[m.partition] = m.bound
	}
	return nil
}
