package runner

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/sim/choice"
)

// withShortWait is withLongWait with a wait that only the polls skip.
func withShortWait(t *rapid.T) (*format.Scenario, Options) {
	s, o := withLongWait(t)
	for i := range s.Steps {
		if wait, ok := s.Steps[i].Do.(*format.Wait); ok && s.Steps[i].Line == 0 {
			wait.For /= 11
		}
	}
	return s, o
}

func TestSkippingPollsChangesNoVerdict(t *testing.T) {
	testenv.Long(t)
	var simulated, left uint64
	rapid.Check(t, func(t *rapid.T) {
		s, o := withShortWait(t)
		whole := mustRun(t, s, o)
		o.asIfLarge = true
		skipped := mustRun(t, s, o)
		if diff := cmp.Diff(conclusion(whole), conclusion(skipped)); diff != "" {
			t.Fatalf("(-simulated +skipped):\n%s\n%v", diff, s)
		}
		simulated, left = simulated+whole.Events, left+skipped.Events
	})
	if 2*left > simulated {
		t.Errorf("%d of %d events are left", left, simulated)
	}
}

func TestSeededRunsWithSkippedPollsReplayExactly(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s, o := withShortWait(t)
		o.asIfLarge = true
		first := mustRun(t, s, o.WithSeed(rapid.Uint64().Draw(t, "seed")))
		o = o.WithSeed(0)
		o.Choices = choice.Replay(first.Deviations, nil)
		if replayed := mustRun(t, s, o); replayed.Hash != first.Hash {
			t.Fatalf("hashes %x and %x replayed, of\n%v", first.Hash, replayed.Hash, s)
		}
	})
}

// Records are written at all phases of the mirror's poll. Then a follower crashes, and leaves the ISR.
func TestSkippedPollsKeepTheTimeOfEveryOtherEvent(t *testing.T) {
	text := "scenario idle\nprotocol hardened\nsetting latency-between=150ms\ncluster A brokers=3\ncluster B brokers=1\n" +
		"topic t on A partitions=1 replicas=3\nclient p producer on A\nmirror m from A to B\nstart t in m\n"
	for i := range 8 {
		text += fmt.Sprintf("wait %dms\nproduce p A/t-0 1\n", 20_000+100*i)
	}
	s, err := testcase.Parse(t.Name(), []byte(text+"wait 17s\nfault crash a2\nwait 1m\n"))
	if err != nil {
		t.Fatal(err)
	}
	history := func(large bool) (times map[event.Kind][]id.Duration, polls int) {
		times = map[event.Kind][]id.Duration{}
		_, err := Run(s, Options{asIfLarge: large, Observers: []Observer{Listener(func(e *event.Event) {
			if e.Kind == event.FetchAnswered || e.Kind == event.MirrorFetched {
				polls++
			} else {
				times[e.Kind] = append(times[e.Kind], e.At)
			}
		})}})
		if err != nil {
			t.Fatal(err)
		}
		return times, polls
	}
	want, all := history(false)
	got, left := history(true)
	if diff := cmp.Diff(want, got); diff != "" || 2*left > all {
		t.Errorf("%d of %d polls are left; times (-simulated +skipped):\n%s", left, all, diff)
	}
}

// One partition takes one write after another, for many periods of the polls. The other partitions of its topic stay idle.
func TestWritesResumeOnlyThePollsOfTheirPartition(t *testing.T) {
	text := "scenario busy\ncluster A brokers=2\ntopic t on A partitions=3 replicas=2\n" +
		"client p producer on A\nclient g group on A\nconsume g A/t\n" +
		strings.Repeat("produce p A/t-1 1\n", 2500) + "produce p A/t-2 1\nwait 1s\n"
	s, err := testcase.Parse(t.Name(), []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	history := func(large bool) (reads []id.Duration, idlePolls int) {
		_, err := Run(s, Options{asIfLarge: large, Observers: []Observer{Listener(func(e *event.Event) {
			switch {
			case e.Kind == event.BatchPolled:
				reads = append(reads, e.At)
			case e.Kind == event.FetchAnswered && e.Partition.Index == 2:
				idlePolls++
			}
		})}})
		if err != nil {
			t.Fatal(err)
		}
		return reads, idlePolls
	}
	want, all := history(false)
	got, left := history(true)
	if diff := cmp.Diff(want, got); diff != "" || len(want) == 0 || 2*left > all {
		t.Errorf("%d of %d idle polls are left; times of the %d reads (-simulated +skipped):\n%s", left, all, len(want), diff)
	}
}

func TestASeedSkipsIdlePollsAsTheDefaultScheduleDoes(t *testing.T) {
	text := "scenario idle\ncluster A brokers=3\ncluster B brokers=3\ntopic t on A partitions=32 replicas=3\nclient g group on A\n" +
		"mirror m from A to B\nstart t in m\nconsume g A/t\nwait 1m\n"
	polls := func(wait string, o Options) (n int) {
		s, err := testcase.Parse(t.Name(), []byte(text+wait))
		if err != nil {
			t.Fatal(err)
		}
		_, err = Run(s, o.With(Listener(func(e *event.Event) {
			if e.Kind == event.FetchAnswered {
				n++
			}
		})))
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	const fetchers, mostRounds = 32*6 + 12*2, 5 // of the topic and the internal topics; five minutes have 600 rounds
	for _, o := range []Options{{}, Options{}.WithSeed(1)} {
		if more := polls("wait 5m\n", o) - polls("", o); more > fetchers*mostRounds {
			t.Errorf("five idle minutes have %d polls of %d fetchers", more, fetchers)
		}
	}
}
