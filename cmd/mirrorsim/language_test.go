package main

import (
	"strings"
	"testing"
)

const regions = `scenario regions

cluster us-east brokers=2
cluster us-east-1 brokers=2 controllers=2
topic t on us-east partitions=1 replicas=2
client p producer on us-east
client g group on us-east
mirror m from us-east to us-east-1

reset-offset g us-east/t-0 to=0@0
expect error last=NONE
produce p us-east/t-0 5
elect us-east/t-0 to=us-east-b1
produce p us-east/t-0 2
fault cut us-east>us-east-1 for 1s
fault move-controller us-east-1 to=us-east-1-c1
start t in us-east-1/m
until hw us-east-1/t-0=7
fault crash us-east-1-b1 for 1s
live core=us-east-b0,us-east-b1,us-east-1-b0,us-east-1-b1
expect epoch-cache us-east/t-0=0:0,1:5
expect epoch-cache us-east/t-0@us-east-b0=0:0,1:5
`

func TestClusterNamesWithDigitsAndDashes(t *testing.T) {
	inInputs(t)
	saveAs(t, "x.scn", regions)
	wantExit(t, 0, "scenarios fmt x.scn", regions)
	wantExit(t, 0, "run x.scn --seeds 0 --record x.rec --history x.jsonl --report x.html", "")
	wantExit(t, 0, "run --replay x.rec", "")
	wantExit(t, 0, "check x.jsonl", "")

	for names, exit := range map[string]int{"dc dc1 dc11": 0, "a a-c 7": 0, "A a0": 2, "a-log A": 2, "dc1 DC1": 2, "dc-": 2, "-dc": 2} {
		text := "scenario x\n"
		for name := range strings.FieldsSeq(names) {
			text += "cluster " + name + " brokers=1\n"
		}
		saveAs(t, "x.scn", text)
		t.Run(names, func(t *testing.T) { wantExit(t, exit, "scenarios fmt x.scn", "") })
	}
}

func TestEpochCacheExpectation(t *testing.T) {
	sweeps(t)
	inInputs(t)
	for _, unmet := range []string{"none", "0:0", "0:0,1:4", "0:0,2:5"} {
		saveAs(t, "x.scn", regions+"expect epoch-cache us-east/t-0="+unmet)
		wantExit(t, 1, "run x.scn --json", "the epoch cache of us-east/t-0 on us-east-b1 is 0:0,1:5")
	}
	for _, invalid := range []string{"", "0", "0:", "0:0,", "-1:0"} {
		saveAs(t, "x.scn", regions+"expect epoch-cache us-east/t-0="+invalid)
		wantExit(t, 2, "run x.scn", "x.scn:23: ")
	}
}
