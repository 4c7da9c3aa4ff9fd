package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

type inspectedRun struct {
	Hash       string
	Inspection struct {
		Trace []struct {
			Kind, Node, To, Name, Text string
			Event                      uint64
			Time                       int64 `json:"time_us"`
		}
		State struct {
			Event      uint64
			Time       int64 `json:"time_us"`
			Partitions []struct {
				Cluster, Partition string
				Replicas           []struct{ Broker, Role, Log string }
			}
		}
	}
}

func inspected(t *testing.T, args ...string) (run inspectedRun) {
	t.Helper()
	_, out, diag := command(append([]string{"run", "--json"}, args...)...)
	if err := json.Unmarshal([]byte(out), &run); err != nil {
		t.Fatalf("%v: %v\n%s", args, err, diag)
	}
	return run
}

func TestViewsChangeNoHash(t *testing.T) {
	sweeps(t)
	seed, recording := []string{"--seed=3", "--faults=light", "--protocol=aligned"}, filepath.Join(t.TempDir(), "run.rec")
	command(append([]string{"run", "--record", recording}, seed...)...)
	for _, source := range [][]string{seed, {"--replay", recording}, {recording}, {"cut-into-a-gap", "--protocol=aligned"}} {
		plain, run := inspected(t, source...), inspected(t, append([]string{"--trace", "--at=violation"}, source...)...)
		trace := run.Inspection.Trace
		if run.Hash != plain.Hash || len(run.Inspection.State.Partitions) == 0 || len(trace) == 0 || trace[len(trace)-1].Kind != "violation" {
			t.Errorf("%v: hash %s, want %s; %d rows, state %+v", source, run.Hash, plain.Hash, len(trace), run.Inspection.State)
		}
	}
}

// A moment is given as the trace prints it. The state is the one after that step, and before the next.
func TestMoments(t *testing.T) {
	_, out, _ := command("run", "F1", "--trace")
	m := regexp.MustCompile(`#(\d+) +(\S+) +a0 leader +t-0 truncates from offset 5 to 3`).FindStringSubmatch(out)
	if m == nil {
		t.Fatal(out)
	}
	n, _ := strconv.Atoi(m[1])
	logAt := map[string]string{
		m[1]:                "0-2@0",
		"#" + m[1]:          "0-2@0",
		m[2]:                "0-2@0",
		strconv.Itoa(n - 3): "0-4@0",
		"0.1s":              "empty",
	}
	for moment, want := range logAt {
		state := inspected(t, "F1", "--at", moment, "--node=a0", "--partition=A/t-0").Inspection.State
		if len(state.Partitions) != 1 || len(state.Partitions[0].Replicas) != 1 || state.Partitions[0].Replicas[0].Log != want {
			t.Errorf("--at %s: got %+v, want the log %s", moment, state, want)
		}
	}
}

func TestTraceFilters(t *testing.T) {
	sweeps(t)
	seed := []string{"--seed=3", "--faults=light", "--trace"}
	names := map[string]bool{}
	for _, row := range inspected(t, append(seed, "--partition=t-1", "--node=b0", "--from=10s", "--to=30s")...).Inspection.Trace {
		names[row.Name] = true
		foreign := row.Kind == "message" && row.Node != "b0" && row.To != "b0" || strings.HasPrefix(row.Text, "t-0 ")
		if foreign || row.Time < 9_999_500 || row.Time > 30_000_500 {
			t.Fatalf("the filters let through %+v", row)
		}
	}
	if !names["FetchResponse"] || names["BrokerHeartbeatRequest"] {
		t.Errorf("want fetches and no heartbeats: %v", names)
	}
	if _, out, _ := command(append([]string{"run", "--verbose"}, seed...)...); !strings.Contains(out, "BrokerHeartbeatRequest") {
		t.Error("--verbose does not show heartbeats")
	}
}

func TestViewsRefuseWhatTheRunLacks(t *testing.T) {
	for args, want := range map[string]string{
		"--at violation":            "no violation",
		"--at 1h":                   "the run ends at",
		"--at 999999":               "the last event is",
		"--at 1.5":                  "43.05s",
		"--trace --node a9":         "a0, a1",
		"--trace --partition t-7":   "t-0",
		"--trace --from 2s --to 1s": "is after",
		"--at 0s --from 1s":         "with --trace",
		"--node a0":                 "with --trace",
	} {
		if code, _, diag := command(append([]string{"run"}, strings.Fields(args)...)...); code != 2 || !strings.Contains(diag, want) {
			t.Errorf("%s: exit %d, %q; want %q", args, code, diag, want)
		}
	}
}

// withKeyEvents makes a run the test of a leader, whose report has key events. That of a runbook has none.
const withKeyEvents = "--leader=reference"

func TestSummaryShowsCauses(t *testing.T) {
	sweeps(t)
	const head = "scenario causes\nprotocol hardened\nsetting transaction-timeout=5s\ncluster A brokers=2\ncluster B brokers=1\n" +
		"topic t on A partitions=1 replicas=2\nclient p producer on A\nclient x transactional on A\nclient g group on A\nmirror m from A to B\n"
	noise := strings.Repeat("elect B/t-0\nfault crash b0 for 1s\nwait 2s\nproduce p A/t-0 1\n", 6)
	for steps, want := range map[string][]string{
		"produce x A/t-0 1\nwait 20s\nproduce x A/t-0 1\n": {
			"REFUSED step 3: INVALID_PRODUCER_EPOCH",
			"coordinator transaction of x is PrepareAbort",
			"timed out",
		},
		"produce p A/t-0 2\nconsume g A/t-0\nstart t in B/m\nwait 70s\n" + noise + "stop t in B/m\nuntil writable B/t-0\nleave g on A\n" +
			"consume g B/t-0\nwait 10s\nexpect read-again g B/t-0=0\n": {
			"was not met",
			"b0 coordinator t-0 offset of group g is set to 2@0 by the mirror",
		},
	} {
		file := filepath.Join(t.TempDir(), "causes.scn")
		if err := os.WriteFile(file, []byte(head+steps), 0o600); err != nil {
			t.Fatal(err)
		}
		_, out, diag := command("run", file, withKeyEvents)
		if text := strings.Join(strings.Fields(out), " "); slices.ContainsFunc(want, func(s string) bool { return !strings.Contains(text, s) }) {
			t.Errorf("want %q:\n%s%s", want, out, diag)
		}
	}
}

func TestViewsShowWhatIsNoEvent(t *testing.T) {
	for args, want := range map[string]string{
		"abort-that-failed --protocol aligned":                   `completes stop step "transactions", but the transaction from offset`,
		"T4 --set producer-ids=keep --trace --quiet --pictures ": "VIOLATED cross-check (checked after the run)",
		"F1 --trace --from 1h":                                   "nothing matches its filters",
	} {
		list := append([]string{"run"}, strings.Fields(args)...)
		if strings.HasSuffix(args, "--pictures ") {
			list = append(list, t.TempDir())
		}
		if _, out, _ := command(list...); !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
			t.Errorf("%s: want %q:\n%s", args, want, out)
		}
	}
}
