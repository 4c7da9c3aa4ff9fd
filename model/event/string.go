package event

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/internal/wirenames"
	"mirrorsim/model/point"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// String describes the event on one line: its kind, then the meaning and the value of each field in the kind's [Schema].
// An event has no names, so nodes, clusters, topics and mirrors appear as numbers.
func (e Event) String() string {
	text := fmt.Sprintf("#%d %v node %d %v", e.Index, e.At, e.Node, e.Kind)
	if int(e.Kind) >= Kinds {
		return text
	}
	separator := ": "
	for _, field := range schemas[e.Kind].Fields {
		name, meaning, _ := strings.Cut(field, ":")
		if phrase := e.phrase(name, meaning); phrase != "" {
			text, separator = text+separator+phrase, ", "
		}
	}
	return text
}

// phrase describes one field. It is empty if the field says that something is absent.
func (e *Event) phrase(field, meaning string) string {
	noun, n := e.field(field)
	label, _, _ := strings.Cut(meaning, ",")
	switch {
	case field == "Partition":
		return partitionPhrase(e.Partition, meaning)
	case field == "Batch" && e.Batch == nil, field == "Mirror" && e.Mirror == 0:
		return ""
	case field == "Batch":
		return "batch of offsets " + decimal(e.Batch.Base) + "-" + decimal(e.Batch.Last) + " in leader epoch " + decimal(e.Batch.LeaderEpoch)
	case strings.HasPrefix(meaning, "1 "):
		phrase := flagsPhrase(meaning, n)
		if phrase == "" && field == "To" { // the outcome; the other flags only qualify an event
			return "not " + meaning[len("1 "):]
		}
		return phrase
	case meaning == "" || field == "Mirror":
		label = noun
	case strings.HasPrefix(meaning, "of "):
		label = noun + " " + label
	}
	return label + " " + cmp.Or(e.word(field, label, n), decimal(n))
}

// field returns the name in words and the value of a numeric field.
func (e *Event) field(name string) (noun string, value int64) {
	switch name {
	case "Peer":
		return "peer", int64(e.Peer)
	case "Mirror":
		return "mirror", int64(e.Mirror)
	case "From":
		return "from", int64(e.From)
	case "To":
		return "to", int64(e.To)
	case "Cause":
		return "cause", int64(e.Cause)
	case "LeaderEpoch":
		return "leader epoch", int64(e.LeaderEpoch)
	case "BatchEpoch":
		return "batch epoch", int64(e.BatchEpoch)
	case "Offset":
		return "offset", e.Offset
	case "End":
		return "end", e.End
	case "ProducerID":
		return "producer id", e.ProducerID
	case "Sequence":
		return "sequence", int64(e.Sequence)
	case "Op":
		return "operation", int64(e.Op)
	case "Digest":
		return "digest", int64(e.Digest)
	}
	return "", 0
}

func partitionPhrase(p id.Partition, meaning string) string {
	switch {
	case p == id.Partition{}:
		return ""
	case meaning == "topic":
		return "topic " + decimal(p.Topic)
	}
	return "topic " + decimal(p.Topic) + " partition " + decimal(p.Index)
}

// flagsPhrase reads a meaning such as "1 up, 0 down" or "1 unclean, 2 internal", and returns the words that apply to n.
func flagsPhrase(meaning string, n int64) string {
	var set []string
	for flag := range strings.SplitSeq(meaning, ", ") {
		number, words, _ := strings.Cut(flag, " ")
		if bit, _ := strconv.ParseInt(number, 10, 64); n == bit || n&bit != 0 {
			set = append(set, words)
		}
	}
	return strings.Join(set, ", ")
}

// word returns the value n of a field in words, or "" if it is a plain number.
func (e *Event) word(field, label string, n int64) string {
	switch label {
	case "isr", "replicas", "eligible replicas", "last known leader":
		return setWord(id.Set(n))
	case "delay", "settling time":
		return id.Duration(n).String()
	case "acks":
		return decimal(int8(n))
	case "partition of __mirror_state":
		return decimal(uint16(n))
	}
	switch field {
	case "Peer":
		if e.Peer == id.None {
			return "none"
		}
		return "node " + decimal(n)
	case "Op":
		if label == "operation" {
			return decimal(n&0xffffff) + " of node " + decimal(n>>24) // see OpOf
		}
	case "Digest":
		if label != "attempts" {
			return "0x" + strconv.FormatUint(e.Digest, 16)
		}
	case "From", "To", "Cause":
		return e.enumWord(label, uint8(n))
	}
	return ""
}

func setWord(s id.Set) string {
	var nodes []string
	for n := range id.Node(id.MaxBrokers) {
		if s.Has(n) {
			nodes = append(nodes, decimal(n))
		}
	}
	return "[" + strings.Join(nodes, " ") + "]"
}

func decimal[T ~int8 | ~uint8 | ~uint16 | ~int32 | ~int64](n T) string {
	return strconv.FormatInt(int64(n), 10)
}

// enumWord returns the name of n in the enumeration that a meaning stands for, or "" if there is none.
func (e *Event) enumWord(meaning string, n uint8) string {
	switch meaning {
	case "state", "state before":
		if e.Kind == TransactionStored {
			return record.TransactionState(n).String()
		}
		return record.State(n).String()
	case "desired":
		return record.Desired(n).String()
	case "reason":
		return cmp.Or(record.Reason(n).Token(), "none")
	case "config":
		return record.ConfigKey(n).String()
	case "code":
		if codes := wirenames.Codes(); int(n) < len(codes) {
			return codes[n]
		}
	case "api", "api or action":
		if actions := wirenames.MirrorActions(); e.Kind == AdminCalled && int(n) < len(actions) {
			return actions[n]
		}
		return "wire.API(" + decimal(n) + ")"
	case "point":
		return point.Point(n).String()
	case "step":
		return protocol.Step(n).String()
	}
	if words := enumWords[meaning]; int(n) < len(words) {
		return words[n]
	}
	return ""
}

// enumWords has the enumerations that have no String method, by the meaning of the field that holds them.
var enumWords = map[string][]string{
	"crash cause": {ProcessCrash: "process crash", PowerLoss: "power loss", CleanShutdown: "clean shutdown", DiskLost: "disk lost"},
	"hindrance": {Paused: "paused", SlowInputs: "slow inputs", SlowAnswers: "slow responses", DiskFull: "disk full",
		DiskBroken: "disk broken"},
	"catch": {Lost: "lost", Late: "delayed", Twice: "duplicated"},
	"origin": {FromClient: "client", FromMirror: "mirror", FromStop: "stop", FromLeader: "leader", FromInternal: "coordinator",
		FromCoordinator: "transaction coordinator"},
	"truncate cause": {Diverged: "divergence", AlignedToLME: "alignment", CutToLastStable: "stop at the last stable offset",
		BeyondLeader: "offset out of range", RestartedAt: "restart at the leader's log start"},
	"change cause": {PartitionCreated: "creation", CleanElection: "clean election", UncleanElection: "unclean election",
		NoLeader: "no leader", EpochBump: "epoch bump", IsrChange: "ISR change", Reassigned: "reassignment"},
	"report cause": {ReportStopped: "stop", ReportAligned: "alignment", ReportEnd: "end of the run", ReportReloaded: "reload",
		ReportOffsetSync: "offset sync"},
	"fetcher kind": {Follower: "follower", MirrorFetcher: "mirror fetcher", Consumer: "consumer"},
	"stage":        {Declared: "declared", Requested: "requested", Acknowledged: "acknowledged", Described: "described"},
	"cleaning":     {DeleteBefore: "deletion", CompactByKey: "compaction by key", CompactByOffset: "compaction by offset"},
	"commit origin": {record.CommitMember: "member", record.CommitMirror: "mirror", record.CommitAdmin: "admin",
		record.CommitLower: "truncation"},
	"record type": {record.LastMirroredEpochs: "last mirrored epoch", record.MirrorPartitionState: "state"},
}
