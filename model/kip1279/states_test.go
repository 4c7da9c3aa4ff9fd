package kip1279

import (
	"fmt"
	"iter"
	"math"
	"math/big"
	"slices"
	"testing"
	"unicode/utf16"

	"pgregory.net/rapid"
)

// allMachines yields every combination of the options.
func allMachines(yield func(Machine) bool) {
	for bits := range 16 {
		if !yield(Machine{StopsUnknown: bits&1 != 0, StopsFailed: bits&2 != 0, FailsWhenStopped: bits&4 != 0, StopWaits: bits&8 != 0}) {
			return
		}
	}
}

// situation is a machine, and a mirrored partition's desired state and actual state. The actual state is not Failed.
type situation struct {
	Machine
	desired Desired
	state   State
}

func allSituations() iter.Seq[situation] {
	return func(yield func(situation) bool) {
		for m := range allMachines {
			for _, desired := range []Desired{WantMirroring, WantPaused, WantStopped} {
				for _, state := range allStates {
					if state != Failed && !yield(situation{m, desired, state}) {
						return
					}
				}
			}
		}
	}
}

// afterAction is the state that a leader stores when a state's action has finished.
var afterAction = map[State]State{
	Preparing: Mirroring, EpochFencing: Mirroring, ULERecovery: Mirroring, Pausing: Paused, Stopping: Stopped,
}

// path returns the states that a leader stores, from the given one until it has nothing left to do.
func (s situation) path() []State {
	path := []State{s.state}
	for range allStates { // a longer path has a cycle
		state := path[len(path)-1]
		next := s.Next(s.desired, state, Failure{})
		if next == state {
			if next = afterAction[state]; next == "" {
				break
			}
		}
		path = append(path, next)
	}
	return path
}

func TestLegalTransitions(t *testing.T) {
	for m := range allMachines {
		from := map[State][]State{
			Preparing:    {Unknown, Stopped, Failed},
			Mirroring:    {Preparing, EpochFencing, ULERecovery, Paused, Failed},
			EpochFencing: {Mirroring},
			ULERecovery:  {Mirroring},
			Pausing:      {Mirroring},
			Paused:       {Pausing},
			Stopping:     {Mirroring, Paused, Failed},
			Stopped:      {Stopping},
			Failed:       {Unknown, Preparing, EpochFencing, ULERecovery, Mirroring, Pausing, Paused, Stopping},
		}
		if m.StopsUnknown {
			from[Stopping] = append(from[Stopping], Unknown)
		}
		if !m.StopWaits {
			from[Stopping] = append(from[Stopping], Preparing, EpochFencing, ULERecovery, Pausing)
		}
		if m.FailsWhenStopped {
			from[Failed], from[Stopped] = append(from[Failed], Stopped), append(from[Stopped], Failed)
		}
		for _, to := range allStates {
			if to != Unknown { // which is never stored
				from[to] = append(from[to], to)
			}
			for _, state := range allStates {
				if got := m.Legal(state, to); got != slices.Contains(from[to], state) {
					t.Errorf("%+v: Legal(%s, %s) = %t", m, state, to, got)
				}
			}
		}
	}
}

func TestPartitionReachesTheDesiredStateByLegalTransitions(t *testing.T) {
	goals := map[Desired]State{WantMirroring: Mirroring, WantPaused: Paused, WantStopped: Stopped}
	for s := range allSituations() {
		path, want := s.path(), goals[s.desired]
		if s.desired == WantStopped && s.state == Unknown && !s.StopsUnknown {
			want = Unknown
		}
		if path[len(path)-1] != want || len(slices.Compact(slices.Sorted(slices.Values(path)))) != len(path) {
			t.Errorf("%+v: the path is %v, want one to %s without a cycle", s, path, want)
		}
		for i := 1; i < len(path); i++ {
			if !s.Legal(path[i-1], path[i]) {
				t.Errorf("%+v: %v has an illegal transition to %s", s, path, path[i])
			}
		}
	}
}

func TestPathsOfTheKIP(t *testing.T) {
	kip, waits := StartStop().Machine, Aligned().Machine
	for _, c := range []struct {
		name    string
		machine Machine
		desired Desired
		want    []State
	}{
		{"a start aligns the log first", kip, WantMirroring, []State{Unknown, Preparing, Mirroring}},
		{"so does a failback", kip, WantMirroring, []State{Stopped, Preparing, Mirroring}},
		{"a resume does not", kip, WantMirroring, []State{Paused, Mirroring}},
		{"a start lets a stop finish", kip, WantMirroring, []State{Stopping, Stopped, Preparing, Mirroring}},
		{"a pause is reached through MIRRORING", kip, WantPaused, []State{Unknown, Preparing, Mirroring, Pausing, Paused}},
		{"a stop interrupts an action", kip, WantStopped, []State{Preparing, Stopping, Stopped}},
		{"the prototype's stop waits for it", waits, WantStopped, []State{Preparing, Mirroring, Stopping, Stopped}},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := (situation{c.machine, c.desired, c.want[0]}).path(); !slices.Equal(got, c.want) {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}

func TestFailedPartitionWaitsForItsRetryUnlessItIsStopped(t *testing.T) {
	for s := range allSituations() {
		stops := s.desired == WantStopped && s.StopsFailed
		early, due := s.Next(s.desired, Failed, Failure{From: s.state}), s.Next(s.desired, Failed, Failure{From: s.state, RetryDue: true})
		if stops && (early != Stopping || due != Stopping) || !stops && (early != Failed || due == Failed) {
			t.Errorf("%+v: Next is %s before the retry is due, and %s after", s, early, due)
		}
	}
}

// A retry continues the work that failed. A stop that has to wait for the retry lets the partition recover first.
func TestRetryContinuesFromThePreviousState(t *testing.T) {
	m := Machine{FailsWhenStopped: true}
	for from, want := range map[State][3]State{ // desired mirroring, paused and stopped
		Unknown:      {Preparing, Preparing, Preparing},
		Preparing:    {Preparing, Preparing, Preparing},
		Mirroring:    {Mirroring, Mirroring, Mirroring},
		EpochFencing: {Mirroring, Mirroring, Mirroring},
		ULERecovery:  {Mirroring, Mirroring, Mirroring},
		Pausing:      {Mirroring, Mirroring, Mirroring},
		Paused:       {Mirroring, Paused, Mirroring}, // Legal refuses Paused, so the partition stays in Failed
		Stopping:     {Stopping, Stopping, Stopping},
		Stopped:      {Preparing, Preparing, Stopped},
	} {
		for i, desired := range []Desired{WantMirroring, WantPaused, WantStopped} {
			if got := m.Next(desired, Failed, Failure{From: from, RetryDue: true}); got != want[i] {
				t.Errorf("failed in %s, desired %s: got %s, want %s", from, desired, got, want[i])
			}
		}
	}
}

func TestMirroredPartitionIsWritableOnlyAfterItsStop(t *testing.T) {
	for desired, want := range map[Desired][]State{NotMirrored: allStates, WantMirroring: nil, WantPaused: nil, WantStopped: {Stopped}} {
		for _, state := range allStates {
			if got := Writable(desired, state); got != slices.Contains(want, state) {
				t.Errorf("Writable(%s, %s) = %t", desired, state, got)
			}
		}
	}
}

// javaHashCode follows the Javadoc of String.hashCode: s[0]*31^(n-1) + s[1]*31^(n-2) + ... + s[n-1], as a 32-bit int.
func javaHashCode(s string) int32 {
	chars, sum := utf16.Encode([]rune(s)), new(big.Int)
	for i, c := range chars {
		term := new(big.Int).Exp(big.NewInt(31), big.NewInt(int64(len(chars)-1-i)), nil)
		sum.Add(sum, term.Mul(term, big.NewInt(int64(c))))
	}
	return int32(sum.And(sum, big.NewInt(math.MaxUint32)).Uint64())
}

func TestStatePartitionAgreesWithJava(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		mirror := rapid.StringMatching(`[a-zA-Z0-9._-]{1,8}`).Draw(t, "mirror")
		topicID := rapid.StringMatching(`[a-zA-Z0-9_-]{22}`).Draw(t, "topic id")
		partition, n := rapid.Int32Range(0, 1000).Draw(t, "partition"), rapid.Int32Range(1, 50).Draw(t, "state partitions")
		hash := javaHashCode(fmt.Sprintf("%s:%s:%d", mirror, topicID, partition))
		if got, want := StatePartition(mirror, topicID, partition, n), int32(math.Abs(float64(hash)))%n; got != want {
			t.Fatalf("got %d, want %d for hash code %d", got, want, hash)
		}
	})
}

// Integer.MIN_VALUE has no absolute value, and Kafka's Utils.abs maps it to 0.
func TestStatePartitionOfTheLowestHashCode(t *testing.T) {
	const mirror, topicID = "aqrbcaxp", "AAAAAAAAAAAAAAAAAAAAAg"
	if hash := javaHashCode(mirror + ":" + topicID + ":0"); hash != math.MinInt32 {
		t.Fatalf("the key's hash code is %d", hash)
	}
	if got := StatePartition(mirror, topicID, 0, 50); got != 0 {
		t.Errorf("got %d, want 0", got)
	}
}
