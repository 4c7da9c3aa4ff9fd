package kip1279

import (
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// drawDivergedLogs returns two logs and the length of their common prefix. Each epoch has one writer: after the prefix at most one
// log continues the last common epoch, and each has later epochs of its own.
func drawDivergedLogs(t *rapid.T) (source, mirror records, shared int) {
	prefix := drawRecords(t, "prefix", 0, 1, 2)
	own := [][]int32{{3, 5, 7}, {4, 6, 8}}
	if len(prefix) > 0 {
		own[0] = append(own[0], prefix[len(prefix)-1])
	}
	own = rapid.Permutation(own).Draw(t, "epochs of each cluster")
	source = slices.Concat(prefix, drawRecords(t, "source", own[0]...))
	mirror = slices.Concat(prefix, drawRecords(t, "mirror", own[1]...))
	return source, mirror, len(prefix)
}

// KIP-279: fetching removes every record that the source lacks, and no other, before anything is appended.
func TestFetchingTruncatesToTheCommonPrefix(t *testing.T) {
	for name, revision := range revisions {
		t.Run(name, func(t *testing.T) {
			rapid.Check(t, func(t *rapid.T) {
				source, mirror, shared := drawDivergedLogs(t)
				sourceLog := source.log()
				if name != "hardened" { // Kafka's answer needs a source whose leader epoch is above the mirror's
					sourceLog = elected(sourceLog, 9)
				}
				if mirror = fetchUntilAppend(t, revision.Fetch, sourceLog, mirror); len(mirror) != shared {
					t.Fatalf("the mirror appends at offset %d, but the logs agree up to %d", len(mirror), shared)
				}
			})
		})
	}
}

// The two answers differ only for an epoch above all of the source's.
func TestAnswerToAFetch(t *testing.T) {
	log := records{0, 0, 2, 2, 4, 4}.logFrom(1)
	batches, outOfRange := FetchResponse{}, FetchResponse{OutOfRange: true}
	diverging := func(epoch int32, end int64) FetchResponse { return FetchResponse{Diverging: &EpochEnd{epoch, end}} }
	for _, c := range []struct {
		name                       string
		log                        Log
		req                        FetchRequest
		likeKafka, withLatestEpoch FetchResponse
	}{
		{"at the log start", log, FetchRequest{1, 0}, batches, batches},
		{"at the end of an epoch", log, FetchRequest{4, 2}, batches, batches},
		{"at the log end", log, FetchRequest{6, 4}, batches, batches},
		{"below the log start", log, FetchRequest{0, 0}, outOfRange, outOfRange},
		{"beyond the end of an epoch", log, FetchRequest{3, 0}, diverging(0, 2), diverging(0, 2)},
		{"beyond the log end", log, FetchRequest{7, 4}, diverging(4, 6), diverging(4, 6)},
		{"in an epoch that the source lacks", log, FetchRequest{3, 3}, diverging(2, 4), diverging(2, 4)},
		{"without an epoch, at the log end", log, FetchRequest{6, None}, batches, batches},
		{"without an epoch, beyond the log end", log, FetchRequest{7, None}, outOfRange, outOfRange},
		{"in a later epoch", log, FetchRequest{3, 5}, outOfRange, diverging(4, 6)},
		{"in a later epoch, at the log start", log, FetchRequest{1, 5}, outOfRange, diverging(4, 6)},
		{"in a later epoch, below the log start", log, FetchRequest{0, 5}, outOfRange, outOfRange},
		{"from a source without epochs", emptyLogAt(2), FetchRequest{2, 0}, outOfRange, outOfRange},
	} {
		t.Run(c.name, func(t *testing.T) {
			check := func(rule string, got, want FetchResponse) {
				want.LogStart, want.LogEnd = c.log.Start, c.log.End // every response has the source's bounds
				if !reflect.DeepEqual(got, want) {
					t.Errorf("%s = %+v diverging at %v, want %+v diverging at %v", rule, got, got.Diverging, want, want.Diverging)
				}
			}
			check("AnswerLikeKafka", AnswerLikeKafka(c.log, c.req), c.likeKafka)
			check("AnswerWithLatestEpoch", AnswerWithLatestEpoch(c.log, c.req), c.withLatestEpoch)
		})
	}
}

func TestDivergenceOffset(t *testing.T) {
	log := records{0, 0, 2, 2, 4, 4}.log()
	diverging := func(epoch int32, end int64) FetchResponse { return FetchResponse{Diverging: &EpochEnd{epoch, end}} }
	for _, c := range []struct {
		name               string
		log                Log
		res                FetchResponse
		reported, orHidden int64
	}{
		{"the logs agree", log, FetchResponse{}, None, None},
		{"the common epoch ends first on the source", log, diverging(2, 3), 3, 3},
		{"the common epoch ends first here", log, diverging(2, 5), 4, 4},
		{"an epoch that this log lacks gives the end of the previous one", log, diverging(3, 3), 4, 4},
		{"an epoch above this log's gives the source's end", log, diverging(5, 3), 3, 3},
		{"the offset is at most the log end", log, diverging(5, 9), 6, 6},
		{"an empty log starts above the source's", emptyLogAt(4), FetchResponse{LogStart: 2}, None, 2},
		{"an empty log starts where the source's does", emptyLogAt(4), FetchResponse{LogStart: 4}, None, None},
		{"a log with records starts above the source's", records{0, 0, 0}.logFrom(2), FetchResponse{}, None, None},
		{"an empty log is out of range", emptyLogAt(4), FetchResponse{OutOfRange: true}, None, None},
		{"a reported divergence of an empty log wins", emptyLogAt(4), diverging(0, 3), 3, 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got, ok := ReportedDivergence(c.log, c.res); got != c.reported || ok != (c.reported != None) {
				t.Errorf("ReportedDivergence = %d, %t, want %d", got, ok, c.reported)
			}
			if got, ok := ReportedOrHiddenDivergence(c.log, c.res); got != c.orHidden || ok != (c.orHidden != None) {
				t.Errorf("ReportedOrHiddenDivergence = %d, %t, want %d", got, ok, c.orHidden)
			}
		})
	}
}

func TestDiscardOnlyALogThatTheSourceCannotVerify(t *testing.T) {
	log := records{0, 0, 0, 0}.logFrom(2)
	for _, c := range []struct {
		name        string
		log         Log
		sourceStart int64
		want        bool
	}{
		{"the source still has the last record", log, 3, false},
		{"the source starts at the log end", log, 4, true},
		{"the source starts above the log end", log, 5, true},
		{"an empty log is below the source's start", emptyLogAt(3), 4, true},
		{"a restarted log is not discarded again", emptyLogAt(4), 4, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := DiscardBelowSourceStart(c.log, c.sourceStart); got != c.want {
				t.Errorf("DiscardBelowSourceStart = %t, want %t", got, c.want)
			}
			if DiscardNever(c.log, c.sourceStart) {
				t.Error("DiscardNever discards")
			}
		})
	}
}

// A response that is out of range brings the log end into the source's range. Only a loss of records starts a recovery.
func TestOutOfRange(t *testing.T) {
	log := records{0, 0, 0, 0}.log()
	for _, c := range []struct {
		name, revision         string
		log                    Log
		sourceStart, sourceEnd int64
		want                   Action
	}{
		{"the source starts above the log end", "aligned", log, 6, 9, Action{Restart, 6, Mirroring}},
		{"the source ends below the log end", "aligned", log, 0, 3, Action{Truncate, 3, ULERecovery}},
		{"the source starts at the log end", "aligned", log, 4, 9, Action{Retry, None, Mirroring}},
		{"the source ends at the log end", "aligned", log, 0, 4, Action{Retry, None, Mirroring}},
		{"records are discarded", "hardened", log, 4, 9, Action{Restart, 4, ULERecovery}},
		{"an empty log has no records to discard", "hardened", emptyLogAt(2), 4, 9, Action{Restart, 4, Mirroring}},
	} {
		t.Run(c.name, func(t *testing.T) {
			res := FetchResponse{OutOfRange: true, LogStart: c.sourceStart, LogEnd: c.sourceEnd}
			if got := revisions[c.revision].Fetch.OnFetch(c.log, res, true); got != c.want {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}

func TestStateAfterADivergence(t *testing.T) {
	log, res := records{0, 0, 0}.log(), FetchResponse{Diverging: &EpochEnd{0, 2}, LogEnd: 5}
	for name, byUnclean := range map[string]map[bool]State{
		"add-remove": {false: Mirroring, true: Mirroring},
		"start-stop": {false: Mirroring, true: Mirroring},
		"aligned":    {false: Failed, true: ULERecovery},
		"hardened":   {false: Mirroring, true: ULERecovery},
	} {
		for unclean, next := range byUnclean {
			if got, want := revisions[name].Fetch.OnFetch(log, res, unclean), (Action{Truncate, 2, next}); got != want {
				t.Errorf("%s, unclean elections %t: got %v, want %v", name, unclean, got, want)
			}
		}
	}
}
