package plan

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/cmd/dev/testenv"
)

const maxTestOffset = 1_000_000_000_000

// drawOffset draws from [low, high], often at or near one of its ends.
func drawOffset(t *rapid.T, low, high int64) int64 {
	n := rapid.OneOf(rapid.Int64Range(0, min(2, high-low)), rapid.Int64Range(0, high-low)).Draw(t, "distance")
	if rapid.Bool().Draw(t, "from the top") {
		return high - n
	}
	return low + n
}

// sums is a generated plan, and the counts that plain arithmetic gives for it by subject and kind.
type sums struct {
	partitions, offsets strings.Builder
	want                map[[2]string]int64
}

// removes notes how many records a partition loses. If an empty log leaves in doubt whether some have expired, and no others are
// removed, the question is open and has no count.
func (s *sums) removes(partition, what string, records int64, expiryInDoubt bool) {
	if records > 0 || !expiryInDoubt {
		s.want[[2]string{partition, what}] = records
	}
}

func drawSide(t *rapid.T, start, end int64, more string) string {
	brokers := rapid.SliceOfNDistinct(rapid.Int64Range(1, 500), 1, 3, rapid.ID).Draw(t, "replicas")
	return fmt.Sprintf("{replicas: [%s], log-start: %d, end: %d, high-watermark: %d%s}", strings.Join(words(brokers), ", "), start, end,
		drawOffset(t, start, end), more)
}

func drawEpochs(t *rapid.T, end int64) string {
	var entries []string
	for epoch, at := 0, int64(0); len(entries) < 4 && at < end; at = drawOffset(t, at+1, end) {
		epoch += rapid.IntRange(1, 30).Draw(t, "elections")
		entries = append(entries, fmt.Sprintf("%d: %d", epoch, at))
	}
	return ", epochs: {" + strings.Join(entries, ", ") + "}"
}

func (s *sums) check(t *rapid.T, rest string) {
	text := "plan: drawn\nprotocol: hardened\n" +
		"mirrors: {out: {name: dr, from: east, to: west, throughput: 1e9, exclude-groups: g},\n" +
		"  back: {name: dr, from: west, to: east, throughput: 1e9}}\n" +
		"topics:\n t:\n  mirror: out\n  partitions:\n" + s.partitions.String() + rest
	p, err := Parse("drawn.yaml", []byte(text))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	r, err := p.Run(t.Context(), Options{Start: rapid.Uint64Range(0, 1000).Draw(t, "seed"), Count: 1})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	for _, a := range r.Answers {
		for _, i := range a.Items {
			key := [2]string{i.Subject, i.What}
			if want := s.want[key]; i.Most != want || i.About || (i.Runs > 0) != (want > 0) {
				t.Errorf("%v: %s, want exactly %d", key, i.Sentence, want)
			}
			delete(s.want, key)
		}
	}
	violated := slices.ContainsFunc(r.Violations, func(v Violation) bool { return v.Property != "group-offset" })
	if len(s.want) > 0 || violated || t.Failed() {
		t.Fatalf("not reported: %v\n%s\n%s", s.want, text, r.AppendText(nil))
	}
}

// After a failover west holds the copied records, the producer reset, and what the producer has written there since.
func TestFailoverMatchesArithmetic(t *testing.T) {
	testenv.Long(t)
	rapid.Check(t, func(t *rapid.T) {
		s := &sums{want: map[[2]string]int64{}}
		n, rate := rapid.IntRange(1, 4).Draw(t, "partitions"), rapid.Int64Range(1, 100_000_000).Draw(t, "rate")
		reset := rapid.SampledFrom([]string{"earliest", "latest"}).Draw(t, "reset")
		east := rapid.SampledFrom([]string{"{}", "{reachable: false}"}).Draw(t, "east")
		for i := range n {
			end := drawOffset(t, 0, maxTestOffset)
			copied := drawOffset(t, 0, end)
			eastStart, start := drawOffset(t, 0, end), drawOffset(t, 0, copied)
			read, committed := drawOffset(t, 0, end), drawOffset(t, 0, maxTestOffset)
			fmt.Fprintf(&s.partitions, "   %d: {state: MIRRORING, east: %s, west: %s}\n", i, drawSide(t, eastStart, end, drawEpochs(t, end)),
				drawSide(t, start, copied, ""))
			fmt.Fprintf(&s.offsets, "%d: {east: %d, west: {offset: %d, epoch: none}}, ", i, read, committed)
			westIsEmpty := start == copied
			oldest := min(start, eastStart) // older records are gone whatever the steps do
			if east == "{}" {               // the mirror catches up, and adopts the source's log start
				// A log that is empty or ends below the source's log start restarts there, and offsets follow it.
				if start == copied && start > eastStart || copied < eastStart {
					start, committed = eastStart, min(committed, eastStart)
				}
				copied, start = end, max(start, eastStart)
			}
			resume, westEnd := committed, copied+1+3*rate
			if committed < start || committed > westEnd {
				resume = map[string]int64{"earliest": start, "latest": westEnd}[reset]
			}
			name := fmt.Sprint("t-", i)
			unread := max(start-max(eastStart, read), 0) // of the records that have expired on west
			s.removes(name, "lost", end-max(copied, eastStart)+unread, westIsEmpty && start-eastStart > unread)
			s.want[[2]string{"g of " + name, "read-again"}] = max(min(read, copied)-resume, 0)
			s.want[[2]string{"g of " + name, "skipped"}] = max(min(resume, copied)-max(read, oldest), 0) + max(resume-copied-1, 0)
		}
		s.check(t, fmt.Sprintf(`clusters: {east: %s, west: {}}
groups: {g: {active: false, reset: %s, offsets: {t: {%s}}}}
producers: {p: {cluster: east, topics: t, rate: %d}}
steps:
- {stop-producers: p, takes: 0s}
%s
- {stop: {mirror: out}, takes: 0s}
- wait-for-state: {mirror: out, state: STOPPED}
- {move-producers: {to: west}, takes: 0s}
- wait: 3s
- {move-groups: {to: west}, takes: 0s}
`, east, reset, &s.offsets, rate*int64(n), when(east == "{}", "- wait-for-lag: {mirror: out, within: 5h}")))
	})
}

// A failback discards east's records from the failover offset on. Those below west's log start have expired, and no group needs them.
func TestFailbackMatchesArithmetic(t *testing.T) {
	testenv.Long(t)
	rapid.Check(t, func(t *rapid.T) {
		s := &sums{want: map[[2]string]int64{}}
		for i := range rapid.IntRange(1, 4).Draw(t, "partitions") {
			failover := drawOffset(t, 0, maxTestOffset-1)
			end, westEnd := drawOffset(t, failover, maxTestOffset), drawOffset(t, failover+1, maxTestOffset)
			start, westStart := drawOffset(t, 0, end), drawOffset(t, 0, westEnd)
			fmt.Fprintf(&s.partitions, "   %d: {state: STOPPED, mirrored-end: %d, east: %s, west: %s}\n", i, failover,
				drawSide(t, start, end, drawEpochs(t, end)), drawSide(t, westStart, westEnd, ""))
			expired := min(westStart, failover) > start
			s.removes(fmt.Sprint("t-", i), "discarded", end-max(failover, start), westStart == westEnd && expired)
		}
		s.check(t, "clusters: {east: {}, west: {}}\ngroups: {}\nproducers: {p: {cluster: west, topics: t, rate: 1200}}\n"+
			"steps: [start: {mirror: back}, wait-for-lag: {mirror: back, within: 5h}]\n")
	})
}
