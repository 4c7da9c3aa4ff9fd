package main

import (
	"encoding/json"
	"slices"
	"testing"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/report"
)

// excuseInputs is the directory of resultInputs in which a bug or a mistake stands beside a fault that did not cause it.
const excuseInputs = "excuses/"

const mirrorLoop = `"t" accepts no writes .* the mirrors form a loop`

func TestAnUnrelatedFaultExcusesNothing(t *testing.T) {
	violates := func(property string) rightResult {
		return rightResult{command: withAllAdvice, exit: 1, want: "VIOLATED " + property}
	}
	acquits := func(broker string) rightResult {
		return rightResult{exit: 1, want: "the fault of " + broker + " was not the cause", unwanted: "KNOWN LIMITATION|without which"}
	}
	checkEachRunbook(t, excuseInputs, map[string]rightResult{
		"core-omits-a-cluster":   {exit: 1, want: "shut down the destination B"},
		"dead-broker-is-revived": {exit: 4, want: "restarted b0 outside the core"},
		"mutual-mirrors":         {exit: 1, want: mirrorLoop},

		"cut-link-hides-a-stuck-failover":      acquits("b0"),
		"slow-follower-hides-a-stuck-failover": acquits("b2"),

		"dead-broker-hides-missed-configs":      violates("promoted-configs"),
		"slow-disk-hides-a-deposed-leader":      violates("lag-drains"),
		"slow-disk-hides-missed-configs":        violates("promoted-configs"),
		"later-loss-hides-a-skipped-record":     violates("group-offset"),
		"gap-after-an-unclean-election":         violates("exact-cut"),
		"old-damage-hides-a-lost-lme":           violates("clean-switch"),
		"old-damage-hides-an-open-transaction":  violates("no-open-transaction"),
		"old-damage-hides-lost-keys":            violates("exact-cut"),
		"old-damage-hides-skipped-records":      violates("group-offset"),
		"old-offset-loss-hides-skipped-records": violates("group-offset"),
		"old-state-loss-hides-a-truncation":     violates("stop-keeps-mirrored"),

		"old-state-loss-hides-an-open-transaction": violates("client-transactions"),
	})
}

func TestAFaultStillExcusesWhatItCaused(t *testing.T) {
	const configs, config = "dead-broker-hides-missed-configs", "config t on A cleanup.policy=compact\n"
	checkEachVariant(t, excuseInputs, map[string]runbookVariant{
		"a broker that never heard of the config": {configs, []string{config, "fault cut a-log>a3\n" + config, "fault crash a3\n", ""},
			rightResult{exit: 4, want: "Excused promoted-configs"}},
		"a broker that is cut off after it has": {configs, []string{"fault crash a3", "fault cut a-log>a3"},
			rightResult{exit: 1, want: "VIOLATED promoted-configs"}},
		"a cut that alone blocks the failover": {"cut-link-hides-a-stuck-failover",
			[]string{"fault cut b2>b0\ndelete-topics t on A\n", "fault cut b1>b0\n"},
			rightResult{exit: 1, want: "KNOWN LIMITATION .* b0 keeps leading", unwanted: "VIOLATED"}},
		"the refill of a gap": {"gap-after-an-unclean-election", []string{"set divergence=truncate\n", ""},
			rightResult{exit: 1, want: "Excused durability", unwanted: "VIOLATED"}},
	})
}

func TestALiveStepWarnsOnlyOfWhatTheFileHasNotSaid(t *testing.T) {
	const omits, live, grow = "core-omits-a-cluster", "live core=a1,a2", "create-partitions t on B partitions=2\n"
	silent := rightResult{unwanted: "warning:"}
	crashed := silent.accepting("expect excused ends-unwritable\n") // production is on B
	checkEachVariant(t, excuseInputs, map[string]runbookVariant{
		"the source is left out":  {omits, []string{grow, "", live, "live core=b0,b1,b2"}, silent},
		"the file has crashed it": {omits, []string{live, "fault crash B\n" + live}, crashed},
		"the source of a failback": {omits,
			[]string{"mirror m", "mirror back from B to A\nmirror m", grow, "start t in back\nwait 5s\n"}, crashed},
		"a dead broker can stay dead": {"dead-broker-is-revived", []string{"replicas=1 id-of=A assign=b0", "replicas=3 id-of=A"}, silent},
		"a failback after its failover": {"mutual-mirrors",
			[]string{"start t in back", "stop t in m\nuntil writable B/t\nstart t in back"}, silent},
		"a loop without a live step": {"mutual-mirrors", []string{"live read-back", "wait 1m"}, rightResult{exit: 1, want: mirrorLoop}},
	})
}

func TestARunSaysWhichChecksAFaultHasSuspended(t *testing.T) {
	const steps = "start t in m\nuntil state B/t-0=MIRRORING\nfault pause b-c0\nconfig t on A retention.ms=86400000\nwait 20m\n"
	const topology = "scenario suspended\nprotocol hardened\ncluster A brokers=1\ncluster B brokers=1\n" +
		"topic t on A partitions=1 replicas=1\nmirror m from A to B\n"
	const why = "its time bound was suspended by a fault of b-c0"
	file := runbookFile(t, topology+steps)
	wantText(t, "run --verbose "+file, 0, "VIOLATED", "Some checks of metadata-sync were not judged: "+why)
	_, out, _ := command("run", "--json", file)
	var report report.Run
	if err := json.Unmarshal([]byte(out), &report); err != nil {
		t.Fatal(err)
	}
	if !slices.Contains(report.NotJudged, diagnose.Excuse{Property: "metadata-sync", Why: why}) {
		t.Errorf("not_judged is %v", report.NotJudged)
	}
}
