package event

import (
	"strings"

	"mirrorsim/model/wire"
)

// History files spell the enumerations as their String methods do, so these words are released.

// word returns words[n], or "?" if n is not a value of the enumeration.
func word[T ~uint8](n T, words []string) string {
	if int(n) < len(words) {
		return words[n]
	}
	return "?"
}

// String returns the word that history files use.
func (c CrashCause) String() string {
	return word(c, []string{
		ProcessCrash:  "process-crash",
		PowerLoss:     "power-loss",
		CleanShutdown: "clean-shutdown",
		DiskLost:      "disk-lost",
		FullDiskHalt:  "full-disk-halt",
		DiskErrorHalt: "disk-error-halt",
	})
}

// String returns the word that history files use.
func (h Hindrance) String() string {
	return word(h, []string{
		Paused:      "paused",
		SlowInputs:  "slow-inputs",
		SlowAnswers: "slow-answers",
		DiskFull:    "disk-full",
		DiskBroken:  "disk-broken",
	})
}

// String returns the word that history files use.
func (c Catch) String() string {
	return word(c, []string{
		Lost:  "lost",
		Late:  "late",
		Twice: "twice",
	})
}

// String returns the word that history files use.
func (o Origin) String() string {
	return word(o, []string{
		FromClient:      "client",
		FromMirror:      "mirror",
		FromStop:        "stop",
		FromLeader:      "leader",
		FromInternal:    "internal",
		FromCoordinator: "transaction-coordinator",
	})
}

// String returns the word that history files use.
func (c TruncateCause) String() string {
	return word(c, []string{
		Diverged:        "diverged",
		AlignedToLME:    "aligned",
		CutToLastStable: "cut-to-last-stable",
		BeyondLeader:    "beyond-leader",
		RestartedAt:     "restarted",
	})
}

// String returns the word that history files use.
func (c ChangeCause) String() string {
	return word(c, []string{
		PartitionCreated: "created",
		CleanElection:    "clean-election",
		UncleanElection:  "unclean-election",
		NoLeader:         "no-leader",
		EpochBump:        "epoch-bump",
		IsrChange:        "isr-change",
		Reassigned:       "reassigned",
	})
}

// String returns the word that history files use.
func (c ReportCause) String() string {
	return word(c, []string{
		ReportStopped:    "stopped",
		ReportAligned:    "aligned",
		ReportEnd:        "end",
		ReportReloaded:   "reloaded",
		ReportOffsetSync: "offset-sync",
	})
}

// String returns the word that history files use.
func (f Fetcher) String() string {
	return word(f, []string{
		Follower:      "follower",
		MirrorFetcher: "mirror-fetcher",
		Consumer:      "consumer",
	})
}

// String returns the word that history files use.
func (s Stage) String() string {
	return word(s, []string{
		Declared:     "declared",
		Requested:    "requested",
		Acknowledged: "acknowledged",
		Described:    "described",
	})
}

// String returns the word that history files use.
func (c Cleaning) String() string {
	return word(c, []string{
		DeleteBefore:    "delete",
		CompactByKey:    "compact",
		CompactByOffset: "compact-by-offset",
	})
}

// String returns the words that history files use for the flags that are set, or "none".
func (f TopicFlags) String() string {
	var set []string
	for bit, name := range []string{"__mirror_state", "unclean", "mirror-unclean", "__transaction_state", "__consumer_offsets"} {
		if f.Has(1 << bit) {
			set = append(set, name)
		}
	}
	if set == nil {
		return "none"
	}
	return strings.Join(set, "+")
}

// String returns the request's name in Kafka or the KIP.
func (r AdminRequest) String() string {
	if action, ok := r.Action(); ok {
		return action.String()
	}
	return wire.API(r).String()
}
