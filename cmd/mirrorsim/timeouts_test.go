package main

import "testing"

// timeoutInputs has the runbooks in which a request of a broker takes too long. It is relative to resultInputs.
const timeoutInputs = "../timeouts/"

const (
	slowController = "slow-controller-fences-brokers"
	slowBroker     = "slow-broker-loses-its-partitions"
	offlineCopy    = "offline-copy-stops-the-sync"
	offlineRereads = "offline-copy-makes-a-group-read-again"
)

func TestRequestsThatTimeOut(t *testing.T) {
	checkEachRunbook(t, timeoutInputs, map[string]rightResult{
		slowController: {exit: 1, want: "`until writable west/.` timed out.* the heartbeats of west0, west1 and west2 take longer than 2s"},
		slowBroker:     {},
		offlineCopy: {exit: 1,
			want: "held up by west/audit-0, which has no leader " + knownFlaw(unreachableBroker, "group-listing=per-broker")},
		offlineRereads: {exit: 1, want: "mirror standby syncs no group's offsets while dr/ledger-0 has no leader"},
	})
}

func TestTheLimitsOfHeartbeatsAndMetadataFetches(t *testing.T) {
	const delay, cluster = "by=1200ms", "cluster dc "
	staysLeader := rightResult{exit: 1, want: "`expect leader dc/payments-0=dc0` is not met"}
	checkEachVariant(t, timeoutInputs, map[string]runbookVariant{
		"0.9 s each way to the controller": {slowController, []string{"1500ms", "900ms"}, rightResult{}},
		"under hardened": {slowController, []string{"cluster east", "protocol hardened\ncluster east"},
			rightResult{exit: 1, want: "timed out"}},
		"only the metadata fetches time out": {slowController, []string{"cluster east", "setting broker-heartbeat=4s\ncluster east"},
			rightResult{exit: 1, want: "the metadata fetches of west0, west1 and west2 take longer than 2s", unwanted: "heartbeats"}},

		"0.9 s each way":          {slowBroker, []string{delay, "by=900ms"}, staysLeader},
		"for less than a session": {slowBroker, []string{delay, delay + " for 7s"}, staysLeader},
		"a longer heartbeat":      {slowBroker, []string{cluster, "setting broker-heartbeat=3s\n" + cluster}, staysLeader},
		"a shorter heartbeat": {slowBroker, []string{cluster, "setting broker-heartbeat=1s\n" + cluster,
			delay, "by=600ms"}, rightResult{}},
		"it returns after the delay": {slowBroker, []string{delay, delay + " for 20s",
			"expect", "until isr dc/payments-0=3\nexpect"}, rightResult{}},
	})
}

func TestWhenALeaderlessCopyStopsTheOffsetSync(t *testing.T) {
	const (
		crash, mirror, wait = "fault crash west4\n", "mirror m from", "until caught-up orders in m\n"
		onWest4             = "replicas=1 id-of=east assign=west4"
	)
	synced := rightResult{}
	blocked := rightResult{exit: 1, want: "west/audit-0, which has no leader"}
	// The copy has no leader, because west4 was the last member of its ISR. Every broker that can sync by default has a replica.
	lastMemberDies := func(more ...string) []string {
		outOfSync := "fault cut west4>west0\nfault cut west4>west1\nfault cut west4>west2\nproduce pe east/audit-0 1\n" +
			"until isr west/audit-0=1\n"
		return append(more, onWest4, "replicas=4 min-isr=1 id-of=east assign=west4,west0,west1,west2", crash, outOfSync+crash)
	}
	checkEachVariant(t, timeoutInputs, map[string]runbookVariant{
		"with the fix":           {offlineCopy, []string{"cluster east", "set group-listing=per-broker\ncluster east"}, synced},
		"under hardened":         {offlineCopy, []string{"cluster east", "protocol hardened\ncluster east"}, synced},
		"no group has an offset": {offlineCopy, []string{"consume h east/audit\n", "", "client h group on east\n", ""}, synced},
		"that group is excluded": {offlineCopy, []string{"east to west", "east to west exclude-groups=h"}, synced},
		"the topic is paused": {offlineCopy, []string{wait, "pause audit in m\n" + wait},
			synced.accepting("expect excused partition-paused\n")},
		"the broker returns": {offlineCopy, []string{crash, "fault crash west4 for 2m\n"}, synced},
		"another mirror has it": {offlineCopy, []string{"start orders audit in m",
			"mirror n from east to west\nstart orders in m\nstart audit in n"}, synced},
		// A step follows the check, because a final one is judged at rest, which is after the broker's return.
		"a check without a wait": {offlineCopy, []string{crash, "fault crash west4 for 3m\n", wait, "wait 90s\n"},
			rightResult{exit: 1, want: "while west/audit-0 has no leader"}.accepting("wait 1s\n")},
		"the leader is cut off": {offlineCopy, []string{crash, "fault cut west4>west0\nfault cut west4>west1\n"},
			rightResult{exit: 1, want: "west/audit-0, whose leader is west4"}},
		"the syncer has a replica": {offlineCopy, lastMemberDies(), blocked},
		"it is placed on a replica": {offlineCopy, lastMemberDies(mirror,
			"topic __mirror_state on west partitions=1 replicas=3 assign=west0,west1,west2\n"+mirror), synced},
		"a new leader within 30 s": {offlineCopy, []string{onWest4, "replicas=2 min-isr=1 id-of=east assign=west4,west3",
			crash + "wait 30s\n", "", wait, "wait 45s\n" + crash + "wait 25s\n"}, synced},
	})
}
