package protocol

import "mirrorsim/model/kip1279"

// StopFrom is D18: from which states a stop is accepted.
type StopFrom uint8

// The options of D18.
const (
	StopFromMirroring         StopFrom = iota // only while mirroring
	StopFromMirroringOrPaused                 // while mirroring or paused
	StopFromAny                               // always
)

func (StopFrom) decision() Decision {
	return decide("D18", "stop-from", "In which states is a stop accepted?",
		"add-remove text, Remove 2; start-stop text, Stop 2 and 3; docs/protocol.md, section 2",
		option("mirroring", "MIRRORING."),
		option("mirroring-or-paused", "MIRRORING or PAUSED. STOPPING is entered only from these and FAILED."),
		option("any", "Any state, even if the topic is stopped already. STOPPING interrupts the action of the current state."))
}

// StopAccepted is D18 (stop-from; seed 000, Remove, 2; section 2 of the design): whether a stop is accepted of a topic
// that is mirroring, or paused, by what D48 reads of it; neither is set in the states between.
func (c *Config) StopAccepted(mirroring, paused bool) bool {
	canStop := c.RequestRules().CanStop
	return mirroring && canStop(kip1279.Mirroring) || paused && canStop(kip1279.Paused) || canStop(kip1279.Unknown)
}

// ReverseCheck is D20: starting a mirror while the reverse one is not STOPPED.
type ReverseCheck uint8

// The options of D20.
const (
	ReverseUnchecked ReverseCheck = iota // not looked at
	ReverseChecked                       // refused, as is a loop
	ReverseDirect                        // refused, but a loop through a third cluster is not detected
)

func (ReverseCheck) decision() Decision {
	return decide("D20", "reverse-check", "Does alignment check for a mirror that runs the other way?",
		"docs/protocol.md, section 6",
		option("unchecked", "No."),
		option("checked", "PREPARING fails until the reverse mirror is STOPPED. The source also reads its stored states, in case its "+
			"metadata is stale, so that read must not be stale itself. Longer loops are followed for up to 8 hops, and a hop that does "+
			"not answer fails the lookup."),
		option("direct", "PREPARING fails while the source mirrors the topic from this cluster. Longer loops go undetected."))
}

// LoopCheck returns how far PREPARING looks for a mirror that runs the other way (D20).
func (c *Config) LoopCheck() ReverseCheck { return c.ReverseCheck }

// ChecksReverse reports whether PREPARING fails while the topic is mirrored the other way and not STOPPED (D20).
func (c *Config) ChecksReverse() bool { return c.LoopCheck() != ReverseUnchecked }

// EarlyPause is D25: a pause is asked before MIRRORING is reached, or between its times.
type EarlyPause uint8

// The options of D25.
const (
	EarlyPauseRefused EarlyPause = iota // at the request
	EarlyPauseDropped                   // accepted, never done
	EarlyPauseLater                     // done when MIRRORING is reached
)

func (EarlyPause) decision() Decision {
	return decide("D25", "early-pause", "What happens to a pause requested in PREPARING, EPOCH_FENCING or ULE_RECOVERY?",
		"start-stop text, Pause 2; docs/protocol.md, section 2",
		option("refuse", "It is refused."),
		option("drop", "It is accepted and never applied."),
		option("apply-later", "It is applied once the partition is MIRRORING."))
}

// OnEarlyPause is D25 (early-pause; seed 004, Pause, 2; sections 2 and 3 of the design): what becomes of a pause that is
// asked while a partition is on its way to MIRRORING.
func (c *Config) OnEarlyPause() EarlyPause { return c.EarlyPause }

// StartTopic is D37: a started topic that the destination lacks.
type StartTopic uint8

// The options of D37.
const (
	StartRefuses      StartTopic = iota // UNKNOWN_TOPIC_OR_PARTITION
	StartCreates                        // it is created with the source's topic id
	StartCreatesAbove                   // so, and its leader epochs begin above all that the id has had in the cluster
)

func (StartTopic) decision() Decision {
	return decide("D37", "start-topic", "What happens when a started topic does not exist on the destination?",
		"add-remove text, Add 3; docs/protocol.md, section 2",
		option("refuse", "The request fails with UNKNOWN_TOPIC_OR_PARTITION."),
		option("create", "It is created with the source's topic id and partition count."),
		option("create-above", "As create, with leader epochs above any that this topic id has had on the cluster."))
}

// OnMissingTopic is D37 (start-topic; seed 000, Add, 3; section 2 of the design): what becomes of a started topic that the
// destination lacks.
func (c *Config) OnMissingTopic() StartTopic { return c.StartTopic }

// RepeatRequest is D47: a request for what is so already, or that was there already.
type RepeatRequest uint8

// The options of D47.
const (
	RepeatError        RepeatRequest = iota // an error that says so
	RepeatSuccess                           // success
	RepeatNumbered                          // an error, unless it is known by its number to be the same request
	RepeatInvalidState                      // INVALID_CLUSTER_MIRROR_STATE for the whole request
	RepeatAllNumbered                       // as RepeatNumbered, also for the parts of a request that name no topic
)

func (RepeatRequest) decision() Decision {
	return decide("D47", "repeat-request", "How is a repeated start, stop, pause or resume answered?",
		"add-remove text, Add 3; start-stop text, Pause 2 and Resume 2; docs/protocol.md, section 2",
		option("error", "With an error such as TOPIC_ALREADY_IN_CLUSTER_MIRROR. A repeated stop succeeds with stop-from=any."),
		option("success", "With success. Nothing changes."),
		option("numbered", "As error, but requests carry a sequence number. A retry of the latest one succeeds, and an older one gets "+
			"INVALID_REQUEST. A refused request stays refused, and the coordinator refuses an outdated duplicate write."),
		option("invalid-state", "INVALID_CLUSTER_MIRROR_STATE for the whole request, if any topic's desired or actual state does not "+
			"allow it. DeleteMirror is checked likewise, and any mirror may start a stopped topic."),
		option("all-numbered", "As numbered, and the patterns of a stop and CreateMirror take effect at most once too. A request so old "+
			"that its result may be forgotten gets INVALID_REQUEST."))
}

// OnRepeat is D47 (repeat-request; seed 000, Add, 3; seed 004, Pause, 2 and Resume, 2; section 2 of the design): what becomes of a
// request for what is so already, and whether the controller knows one that it has taken before.
func (c *Config) OnRepeat() RepeatRequest { return c.RepeatRequest }

// NumbersRequests reports whether the controller recognizes a duplicate request by its number (D47).
func (c *Config) NumbersRequests() bool {
	return c.OnRepeat() == RepeatNumbered || c.OnRepeat() == RepeatAllNumbered
}

// StateCheck is D48: which state a validation reads.
type StateCheck uint8

// The options of D48.
const (
	CheckDesired StateCheck = iota // the controller's record
	CheckActual                    // what the coordinators hold for every partition
)

func (StateCheck) decision() Decision {
	return decide("D48", "state-check", "Which state does request validation check?",
		"add-remove text, Remove 2; start-stop text, Pause 2; docs/protocol.md, section 2",
		option("desired", "The topic's desired state, held by the controller."),
		option("actual", "Each partition's actual state, which the forwarding broker reads from the coordinators."))
}

// ChecksActual is D48 (state-check; seed 000, Remove, 2; seed 004, Pause, 2; section 2 of the design): true when the
// broker that takes a request asks the coordinators for the states of every partition first (actual), false when the
// controller reads its own record (desired).
func (c *Config) ChecksActual() bool { return c.StateCheck == CheckActual }

// PatternStop is D51: which topics a stop by pattern stops.
type PatternStop uint8

// The options of D51.
const (
	PatternStopsMirroring         PatternStop = iota // the mirroring ones
	PatternStopsMirroringOrPaused                    // the paused ones too
)

func (PatternStop) decision() Decision {
	return decide("D51", "pattern-stop", "Which matching topics does a stop by pattern stop?",
		"start-stop text, Stop 2; docs/protocol.md, section 2",
		option("mirroring", "Those that are mirroring."),
		option("mirroring-or-paused", "Those that are mirroring or paused."))
}

// PatternStopsPaused is D51 (pattern-stop; seed 004, Stop, 2; section 2 of the design): true when a stop by pattern stops
// the paused topics too (mirroring-or-paused), false when it leaves them alone (mirroring).
func (c *Config) PatternStopsPaused() bool { return c.PatternStop == PatternStopsMirroringOrPaused }
