package main

import "testing"

// happenedInputs is the directory of resultInputs with the runbooks whose steps suggest something that did not happen.
const happenedInputs = "happened/"

const (
	reachability   = "can(not)? be reached"
	slowLink       = "line [0-9]+ .`fault delay east>west by=31s`. delays the link to the source, east, beyond the request timeout of 30s"
	waveMember     = "`consume etl new/logs-.`.: this member of etl on new .* A sync skips a group that has a member there.* "
	waveStep       = "Put `leave etl on new` and then `until caught-up [^`]+` before line [0-9]+ .`stop orders in mig`"
	rewound        = "the offset sync moved the offset of g for west/orders-0 back from 5 to 2"
	lateWrite      = "Caused by line [0-9]+ .`produce pe east/orders-0 2`"
	startTruncated = "it made east a copy of west, and so truncated"
)

func TestAReportStatesOnlyWhatHappened(t *testing.T) {
	sweeps(t)
	checkEachRunbook(t, happenedInputs, map[string]rightResult{
		"refused-start-said-to-truncate": {exit: 1, want: lateWrite, unwanted: startTruncated},
		"refused-deletion-blamed":        {exit: 1, want: "`config out on west exclude=[^`]*`. had moved production away"},
		"failback-without-start": {exit: 1, unwanted: "(?i)move th(is|at) producer",
			want: "Caused by line [0-9]+ .`stop orders in to-east`.: it failed with INVALID_CLUSTER_MIRROR_STATE.* to-west`. was only a drill"},
		"standby-broker-blames-source":  {exit: 1, want: "add `start pay in to-west`", unwanted: reachability},
		"standby-down-blames-source":    {exit: 1, want: "down on west", unwanted: reachability},
		"slow-link-not-named":           {exit: 1, want: slowLink, unwanted: reachability},
		"wave-wrong-cause":              {exit: 1, want: waveMember + waveStep, unwanted: "Shorten"},
		"group-rewound-before-the-stop": {exit: 1, want: rewound},
		"passes-with-a-warning":         {exit: 1, want: "harm remains .line [0-9]+: consume g east/orders", unwanted: "run passes"},
		"missing-until-contradiction": {command: "scenarios verify --seeds 5", exit: 1,
			want: "no step can avoid that", unwanted: "missing `until`"},

		"shrink-cites-wrong-line":  {command: "shrink --runs 300", want: "This minimized run: .* pause orders", unwanted: "line [0-9]"},
		"shrink-keeps-a-bystander": {command: "shrink --runs 300", want: "cluster west", unwanted: "north"},
	})
}

func TestOnlyAStepWithAnEffectIsBlamed(t *testing.T) {
	sweeps(t)
	const (
		name    = "refused-start-said-to-truncate"
		start   = "start orders in to-east\n"
		create  = "create to-east\n"
		aligned = "wait 1m\n"
	)
	blamesWrite := rightResult{exit: 1, want: lateWrite, unwanted: startTruncated}
	checkEachVariant(t, happenedInputs, map[string]runbookVariant{
		"the refusal is expected": {name, []string{start, start + "expect error last=UNKNOWN_CLUSTER_MIRROR\n"}, blamesWrite},
		"the start times out":     {name, []string{start, create + "fault crash east\n" + start}, blamesWrite},
		"only its retry is refused": {name,
			[]string{start, create + "fault drop east-admin api=MirrorTopicsResponse\n" + start + aligned},
			rightResult{command: withAllAdvice, exit: 1, want: startTruncated + ".* took effect, but its response was lost"}},
		"only its second turn is refused": {name, []string{start, create + "repeat 2\n" + start + aligned + "end\n"},
			rightResult{command: withWarnings, exit: 1, want: startTruncated + ".* was refused"}},
		"the failback's stop follows the write": {"failback-without-start",
			[]string{"produce pe east/orders-0 2\n", "", create, "produce pe east/orders-0 2\n" + create},
			blamesWrite},
	})
}

func TestOnlyADelayBeyondTheTimeoutIsNamed(t *testing.T) {
	sweeps(t)
	const name, delay = "slow-link-not-named", "fault delay east>west by=31s\n"
	checkEachVariant(t, happenedInputs, map[string]runbookVariant{
		"in both directions": {name, []string{delay, "fault delay east>west by=16s\nfault delay west>east by=16s\n"},
			rightResult{exit: 1, want: "east>west [^;]* and line [^;]*west>east [^;]* delay the link", unwanted: reachability}},
		"beside the delay of another link": {name, []string{delay, delay + "fault delay pe>west by=3s\n"}, rightResult{exit: 1, want: slowLink}},
		"below the timeout": {name, []string{delay, "pause orders in out\nwait 1s\nfault delay east>west by=20s\n"},
			rightResult{exit: 1, want: "add `resume", unwanted: "request timeout"}},
	})
}

func TestTheOffsetSyncIsBlamedOnlyForWhatItDid(t *testing.T) {
	sweeps(t)
	const (
		wave     = "wave-wrong-cause"
		rewind   = "group-rewound-before-the-stop"
		lastSync = "leave etl on old\nwait 2m\n"
		bothLeft = "leave etl on new\n" + lastSync
	)
	passedOver := rightResult{exit: 1, want: waveMember + waveStep}
	afterAnHour := func(line string) []string { return []string{"wait 8d", "wait 1h", "expect no-loss", line} }
	checkEachVariant(t, happenedInputs, map[string]runbookVariant{
		"the offset is outside the log": {wave, []string{"cluster old", "setting offsets-retention=14d\ncluster old"}, passedOver},
		"records are read again":        {wave, afterAnHour("expect read-again etl new/orders=0"), passedOver},
		"records of any topic":          {wave, afterAnHour("expect read-again etl new/*=0"), passedOver},
		"the reads are counted":         {wave, afterAnHour("expect reads etl=35"), passedOver},
		"the offset is awaited":         {wave, []string{"produce app new", "until committed etl new/orders=30\nproduce app new"}, passedOver},
		"the group has left neither cluster": {wave, []string{lastSync, "wait 2m\n"},
			rightResult{exit: 1, want: waveMember + "Put `leave etl on old`, `leave etl on new` and then"}},
		"the group has left both": {wave, []string{lastSync, bothLeft}, rightResult{want: "logs, orders new 0 .* etl 0 0 0 "}},
		"the offset expires after the stop": {wave, []string{lastSync, bothLeft, "produce app new", "wait 8d\nproduce app new"},
			rightResult{exit: 1, want: "offset expired on new", unwanted: "A sync skips"}},
		"another topic is counted": {wave, afterAnHour("expect read-again etl new/logs=1\nexpect read-again etl new/orders=20"),
			rightResult{exit: 1, unwanted: "A sync skips"}},
		"the group stays on the copy": {rewind, []string{"leave g on west\n", "", "orders=0", "orders=1"},
			rightResult{exit: 1, unwanted: "offset sync|A sync skips"}},
	})
}
