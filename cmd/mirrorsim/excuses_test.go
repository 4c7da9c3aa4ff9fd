package main

import (
	"encoding/json"
	"slices"
	"testing"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/report"
)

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
