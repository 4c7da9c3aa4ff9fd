package main

import (
	"cmp"
	"strings"
	"testing"
)

// refusalInputs is the directory of resultInputs with the runbooks about the remedies for refused steps.
const refusalInputs = "refusals/"

const (
	adviceToWait = "wait for the state"
	costOfAStart = "a start discards what was written only to west"
)

// refusalCase has additions to the runbook running-mirror. Lines are separated by "; ".
type refusalCase struct {
	protocol  string // first if empty
	declare   string
	refused   string // steps of which one is refused
	code      string
	remedy    string // a regular expression
	redeclare string // replaces declare when the remedy is followed, unless it is empty
	remedied  string // the steps that follow the remedy, or that avoid the stated fact if there is none
}

func (c refusalCase) runbook(t *testing.T, declarations, steps string) string {
	t.Helper()
	const mirror, end = "mirror dr from east to west\n", "expect no-loss"
	lines := func(list string) string { return strings.ReplaceAll(list, "; ", "\n") + "\n" }
	return variantOf(t, refusalInputs+"running-mirror",
		"protocol first", "protocol "+cmp.Or(c.protocol, "first"),
		mirror, mirror+lines(declarations),
		end, lines(steps)+end)
}

// checkRefusals requires that each refusal has its remedy, and that the runbook which follows the remedy passes.
func checkRefusals(t *testing.T, cases map[string]refusalCase) {
	t.Helper()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			refused := rightResult{exit: 1, want: "was refused with " + c.code + `\b[^"]*` + c.remedy, unwanted: adviceToWait}
			if strings.HasSuffix(c.remedy, noRemedy) {
				refused.command = withAllAdvice
			}
			refused.check(t, c.runbook(t, c.declare, c.refused))
			rightResult{}.check(t, c.runbook(t, cmp.Or(c.redeclare, c.declare), c.remedied))
		})
	}
}

// Lines that several cases share.
const (
	promoteOrders = "stop orders in dr; until writable west/orders"
	pauseOrders   = "pause orders in dr; until state west/orders=PAUSED"
	ordersMirror  = "until state west/orders=MIRRORING"
	restartOrders = "start orders in dr; " + ordersMirror
	resumeOrders  = "resume orders in dr; " + ordersMirror
	ordersOnWest  = "topic orders on west partitions=1 replicas=3 id-of=east"
	payOnEast     = "topic pay on east partitions=1 replicas=3"
	payOnBoth     = payOnEast + "; topic pay on west partitions=1 replicas=3 id-of=east"
	mirrorPay     = "start pay in dr; until state west/pay=MIRRORING"
	promotePay    = "stop pay in dr; until writable west/pay"
	spareMirror   = "mirror spare from east to west"
)

func TestACopyMustBeStoppedBeforeItIsDeleted(t *testing.T) {
	sweeps(t)
	const name, deletion = "copy-deleted-while-mirroring", "delete-topics"
	checkEachRunbook(t, refusalInputs, map[string]rightResult{
		"running-mirror": {},
		name: {command: withAllAdvice, exit: 1, unwanted: adviceToWait + "|`until",
			want: "MIRROR_TOPIC_NOT_STOPPED orders is MIRRORING .* read-only until it is stopped" + noRemedy},
	})
	rightResult{}.check(t, variantOf(t, refusalInputs+name, deletion, "stop orders in to-west\n"+deletion))
}

func TestRemediesForRefusedChangesToAMirror(t *testing.T) {
	sweeps(t)
	const notEmpty = "orders is MIRRORING .* not STOPPED" + noRemedy
	checkRefusals(t, map[string]refusalCase{
		"illegal name": {declare: "mirror m.paused from east to west absent", refused: "create m.paused",
			code: "INVALID_CLUSTER_MIRROR_NAME", remedy: "without the suffix `.paused`",
			redeclare: "mirror m from east to west absent", remedied: "create m"},
		"created twice": {declare: spareMirror, refused: "create spare",
			code: "CLUSTER_MIRROR_ALREADY_EXISTS", remedy: "declare the mirror `absent`",
			redeclare: spareMirror + " absent", remedied: "create spare"},
		"not created": {declare: payOnEast + "; " + spareMirror + " absent", refused: "start pay in spare",
			code: "UNKNOWN_CLUSTER_MIRROR", remedy: "add `create spare` .*" + costOfAStart,
			remedied: "create spare; start pay in spare"},
		"deleted twice": {declare: spareMirror, refused: "delete spare; delete spare",
			code: "UNKNOWN_CLUSTER_MIRROR", remedy: "remove this step",
			remedied: "delete spare"},
		"deleted while it runs": {refused: "delete dr",
			code: "CLUSTER_MIRROR_NOT_EMPTY", remedy: notEmpty,
			remedied: promoteOrders + "; delete dr"},
		"deleted while it runs, aligned": {protocol: "aligned", refused: "delete dr",
			code: "INVALID_CLUSTER_MIRROR_STATE", remedy: notEmpty,
			remedied: promoteOrders + "; delete dr; " + acceptDeletedMirror},
		"created with an invalid pattern": {declare: spareMirror + " absent include=pay(", refused: "create spare",
			code: "INVALID_REQUEST", remedy: "correct the pattern",
			redeclare: spareMirror + " absent include=pay.*", remedied: "create spare"},
	})
}

func TestRemediesForRefusedStarts(t *testing.T) {
	sweeps(t)
	const stopByPattern = "stop in dr pattern=ord.*; until writable west/orders"
	checkRefusals(t, map[string]refusalCase{
		"the name is taken": {declare: payOnEast + "; topic pay on west partitions=1 replicas=3", refused: "start pay in dr",
			code: "INCONSISTENT_TOPIC_ID", remedy: "west has its own topic of that name.* add `delete-topics pay on west`",
			remedied: "delete-topics pay on west; " + mirrorPay},
		"the source lacks it": {declare: payOnEast + " absent", refused: "start pay in dr",
			code: "UNKNOWN_TOPIC_OR_PARTITION", remedy: "missing on the source, east" + noRemedy,
			remedied: "create-topics pay on east; " + mirrorPay},
		"no copy is created": {protocol: "add-remove", declare: ordersOnWest + "; " + payOnEast, refused: "start pay in dr",
			code: "UNKNOWN_TOPIC_OR_PARTITION", remedy: "declare pay on west with `id-of=east`",
			redeclare: ordersOnWest + "; " + payOnBoth, remedied: mirrorPay},
		"it is mirroring": {refused: "start orders in dr",
			code: "TOPIC_ALREADY_IN_CLUSTER_MIRROR", remedy: "already MIRRORING .* remove this step"},
		"another mirror stopped it": {declare: spareMirror, refused: promoteOrders + "; start orders in spare",
			code: "TOPIC_ALREADY_IN_CLUSTER_MIRROR", remedy: "STOPPED in mirror dr .* name the mirror .*" + costOfAStart,
			remedied: promoteOrders + "; " + restartOrders},
		"it is paused": {refused: pauseOrders + "; start orders in dr",
			code: "MIRROR_TOPIC_NOT_STOPPED", remedy: "with `resume orders in dr`",
			remedied: pauseOrders + "; " + resumeOrders},
		"it is paused, aligned": {protocol: "aligned", refused: pauseOrders + "; start orders in dr",
			code: "INVALID_CLUSTER_MIRROR_STATE", remedy: "with `resume orders in dr`",
			remedied: pauseOrders + "; " + resumeOrders},
		"it is excluded": {refused: stopByPattern + "; start orders in dr",
			code: "INVALID_REQUEST", remedy: "excludes the pattern `ord.*" + noRemedy,
			remedied: stopByPattern + "; config dr on west exclude=; " + restartOrders},
	})
}

func TestRemediesForRefusedRequestsOnAStartedTopic(t *testing.T) {
	sweeps(t)
	checkRefusals(t, map[string]refusalCase{
		"stop in the wrong mirror": {declare: spareMirror, refused: "stop orders in spare",
			code: "TOPIC_NOT_IN_CLUSTER_MIRROR", remedy: "name the mirror that has the topic",
			remedied: promoteOrders},
		"stop without a start": {declare: payOnBoth, refused: "stop pay in dr",
			code: "TOPIC_NOT_IN_CLUSTER_MIRROR", remedy: "add `start pay in dr`.*" + costOfAStart,
			remedied: mirrorPay + "; " + promotePay},
		"stop without a start, aligned": {protocol: "aligned", declare: payOnBoth, refused: "stop pay in dr",
			code: "INVALID_CLUSTER_MIRROR_STATE", remedy: "pay is in no mirror .* add `start pay in dr`.*" + costOfAStart,
			remedied: mirrorPay + "; " + promotePay},
		"stop without a copy": {declare: payOnEast, refused: "stop pay in dr",
			code: "UNKNOWN_TOPIC_OR_PARTITION", remedy: "pay is not on west.* add `start pay in dr`",
			remedied: mirrorPay + "; " + promotePay},
		"stop while paused": {protocol: "first\nset stop-from=mirroring", refused: pauseOrders + "; stop orders in dr",
			code: "MIRROR_TOPIC_ALREADY_PAUSED", remedy: "add `resume orders in dr`.*" + costOfAStop,
			remedied: pauseOrders + "; " + resumeOrders + "; " + promoteOrders},
		"stop by a pattern, add-remove": {protocol: "add-remove", declare: ordersOnWest, refused: "stop in dr pattern=ord.*",
			code: "UNSUPPORTED_VERSION", remedy: "name the topics.*" + costOfAStop,
			remedied: promoteOrders},
		"pause twice": {refused: pauseOrders + "; pause orders in dr",
			code: "MIRROR_TOPIC_ALREADY_PAUSED", remedy: "already PAUSED .* remove this step",
			remedied: pauseOrders + "; expect state west/orders=PAUSED"},
		"pause twice, aligned": {protocol: "aligned", refused: pauseOrders + "; pause orders in dr",
			code: "INVALID_CLUSTER_MIRROR_STATE", remedy: "already PAUSED .* remove this step",
			remedied: pauseOrders + "; expect state west/orders=PAUSED"},
		"pause after the stop": {refused: promoteOrders + "; pause orders in dr",
			code: "MIRROR_TOPIC_BEING_STOPPED", remedy: "meant to stay stopped, remove this step",
			remedied: promoteOrders},
		"resume after the stop": {refused: promoteOrders + "; resume orders in dr",
			code: "MIRROR_TOPIC_NOT_PAUSED", remedy: "with `start orders in dr` ." + costOfAStart,
			remedied: promoteOrders + "; " + restartOrders},
		"resume without a pause, aligned": {protocol: "aligned", refused: "resume orders in dr",
			code: "INVALID_CLUSTER_MIRROR_STATE", remedy: "already MIRRORING .* remove this step"},
		"recover without a failure": {refused: "recover orders in dr",
			code: "INVALID_CLUSTER_MIRROR_STATE", remedy: "is MIRRORING .* remove this step"},
	})
}

func TestRemediesForRefusedChangesToATopic(t *testing.T) {
	sweeps(t)
	const (
		deleteOnWest = "delete-records west/orders-0 before=5"
		deleteOnEast = "delete-records east/orders-0 before=5"
		compactOnly  = "config orders on east cleanup.policy=compact"
		crashEast2   = "fault crash east2; until isr east/orders-0=2"
	)
	checkRefusals(t, map[string]refusalCase{
		"records deleted from a copy": {refused: deleteOnWest,
			code: "MIRROR_TOPIC_NOT_STOPPED", remedy: "read-only until it is stopped" + noRemedy,
			remedied: promoteOrders + "; " + deleteOnWest},
		"records deleted above the high watermark": {refused: "delete-records east/orders-0 before=11",
			code: "OFFSET_OUT_OF_RANGE", remedy: "not above the high watermark .*every record below it is deleted",
			remedied: "delete-records east/orders-0 before=10"},
		"records deleted from a compacted topic": {refused: compactOnly + "; " + deleteOnEast,
			code: "POLICY_VIOLATION", remedy: "cleanup.policy=compact,delete first .retention can then delete",
			remedied: compactOnly + ",delete; " + deleteOnEast},
		"partitions added to a copy": {refused: "create-partitions orders on west partitions=2",
			code: "MIRROR_TOPIC_NOT_STOPPED", remedy: "add the partitions on east",
			remedied: "create-partitions orders on east partitions=2; until state west/orders-1=MIRRORING"},
		"no partition added": {refused: "create-partitions orders on east partitions=1",
			code: "INVALID_PARTITIONS", remedy: "ask for more partitions",
			remedied: "create-partitions orders on east partitions=2"},
		"created twice": {refused: "create-topics orders on east",
			code: "TOPIC_ALREADY_EXISTS", remedy: "leave the topic out"},
		"the leader is elected": {refused: "elect east/orders-0 to=east0",
			code: "ELECTION_NOT_NEEDED", remedy: "name a broker that is not the leader",
			remedied: "elect east/orders-0 to=east1"},
		"a dead broker is elected": {refused: crashEast2 + "; elect east/orders-0 to=east2",
			code: "ELIGIBLE_LEADERS_NOT_AVAILABLE", remedy: "another replica that is up",
			remedied: crashEast2 + "; elect east/orders-0 to=east1"},
	})
}

func TestRemediesForRefusedClientSteps(t *testing.T) {
	sweeps(t)
	const (
		producer = "client tx transactional on east"
		write    = "produce tx east/orders-0 2"
		commit   = write + "; commit tx"
		fence    = "fault fence-producer tx; wait 5s"
		read     = "consume g east/orders-0; wait 10s"
		reset    = "reset-offset g east/orders-0 to=0"
	)
	checkRefusals(t, map[string]refusalCase{
		"a write to a copy": {refused: "produce app west/orders-0 1",
			code: "READ_ONLY_TOPIC", remedy: "if no failover to west was intended, write to east instead",
			remedied: "produce app east/orders-0 1"},
		"a reset of an active group": {declare: "client g group on east", refused: read + "; " + reset,
			code: "UNKNOWN_MEMBER_ID", remedy: "put a `leave` before it",
			remedied: read + "; leave g; " + reset},
		"a commit after a fence": {declare: producer, refused: write + "; " + fence + "; commit tx",
			code: "PRODUCER_FENCED", remedy: "end the transaction before .* another producer",
			remedied: commit + "; " + fence},
		"a write after a fence": {declare: producer, refused: write + "; " + fence + "; " + write,
			code: "INVALID_PRODUCER_EPOCH", remedy: "end the transaction before .* another producer",
			remedied: write + "; " + commit + "; " + fence},
		"a commit after the timeout": {declare: producer, refused: write + "; wait 20m; commit tx",
			code: "INVALID_TXN_STATE", remedy: "before it times out",
			remedied: commit + "; wait 20m"},
		"a commit on another cluster": {declare: producer, refused: commit + " on west",
			code: "INVALID_PRODUCER_ID_MAPPING", remedy: "on the cluster where it began",
			remedied: commit},
	})
}
