package repro

import (
	"regexp"
	"strings"
)

// The errors that the scripts print.
const (
	readOnly     = "ExecutionException: org.apache.kafka.common.errors.ReadOnlyTopicException: The topic is read-only."
	noMatch      = "InvalidRequestException: No topics matched the provided patterns"
	invalidState = "InvalidRequestException: Invalid cluster mirror state."
)

// unmodelled has the steps of the flaws that the model does not have, or that meet one. In each, flawed has only the lines that decide.
var unmodelled = map[string]Steps{
	"acl-exclusion-deletes-acls": {
		Expected: "B keeps the ACL of `User:local`",
		Actual:   "the mirror deletes it",
		flawed: []string{
			"ACLs on B: [User:local]",
			"ACLs on B: []",
		},
	},
	"added-partition-is-not-copied": {
		Expected: "B has both partitions of `t`",
		Basis:    byControl,
		Actual:   "B has only t-0, and reports no lag",
		flawed: []string{
			"t-0 on B: MIRRORING with lag 0",
			"offsets on A: control:0:3 control:1:3 t:0:3 t:1:3",
			"offsets on B: control:0:3 control:1:3 t:0:3",
		},
	},
	"delete-without-a-coordinator": {
		Expected: "the deletion is refused until `t` is STOPPED, and the consumer then reads `r1` and `new1`",
		Actual:   "the deletion is accepted, and the consumer never gets `new1`",
		flawed: []string{
			"delete on B: accepted",
			"write on B: accepted",
			"t-0 on B: reads [r1]",
		},
	},
	"recreated-source-is-not-noticed": {
		Expected: "`t` is FAILED",
		Basis:    byControl,
		Actual:   "`t` is MIRRORING with lag 0, and has none of the source's records",
		flawed: []string{
			"control-0 on B: FAILED",
			"t-0 on B: MIRRORING with lag 0",
			"t-0 on A: reads [new1 new2 new3]",
			"t-0 on B: reads [old1 old2]",
		},
	},
	"reverse-mirror-erases-other-topics": {
		Expected: "only `failed-over` is touched",
		Actual:   "`drilled` loses `r2`, and `mirrored` is read-only on both clusters",
		flawed: []string{
			"drilled-0 on A: reads [r1 r2]",
			"drilled-0 on A: reads [r1]",
			"write to mirrored on A: " + readOnly,
			"write to mirrored on B: " + readOnly,
		},
	},
	"same-name-topic-is-erased": {
		Expected: "B's topic `t` keeps its records",
		Basis:    byControl,
		Actual:   "it is empty and read-only, and shows MIRRORING with lag 0",
		flawed: []string{
			"t-0 on B: MIRRORING with lag 0",
			"t-0 on B: reads []",
			"control-0 on B: reads [b1 b2 b3]",
		},
	},
	"source-that-begins-below": {
		Expected: "C reads the same records as B",
		Actual:   "C lacks `r4`, and reports no lag",
		flawed:   []string{"t-0 on C: MIRRORING with lag 0", "t-0 on B: reads [r4 r5 r6 r7]", "t-0 on C: reads [r5 r6 r7]"},
	},
	"stop-after-truncation": {
		Expected: "`t` reads the same after the election as before it",
		Basis:    byControl,
		Actual:   "the discarded `late1` and `late2` have replaced the acknowledged `new1` and `new2`",
		flawed: []string{
			"t-0 on A: reads [r1 r2 r3 new1 new2 new3 new4]",
			"t-0 on A: reads [r1 r2 r3 late1 late2 new3 new4]",
			"control-0 on A: reads [r1 r2 r3 new1 new2 new3 new4]",
			"control-0 on A: reads [r1 r2 r3 new1 new2 new3 new4]",
		},
	},
	"stop-out-of-retries": {
		Expected: "`--recover` repeats the stop",
		Actual:   "the partition is FAILED, and all four requests are refused",
		flawed: []string{
			"t-0 on A: FAILED",
			"recover on A: " + noMatch,
			"stop on A: " + noMatch,
			"start on A: " + invalidState,
			"delete on A: " + invalidState,
		},
	},
	"timed-out-state-write": {
		Expected: "`t` reaches STOPPED",
		Basis:    byControl,
		Actual:   "a minute after the broker's return, it is in STOPPING and read-only. Only an election completes the stop",
		flawed: []string{
			"control-0 on B: STOPPED",
			"t-0 on B: STOPPING",
			"write on B: " + readOnly,
			"write on B: accepted",
		},
	},
	"trimmed-topic-fails": {
		Expected: "every topic is MIRRORING",
		Basis:    byControl,
		Actual:   "both trimmed topics are FAILED. The one that is stopped without `--recover` is promoted empty",
		flawed: []string{
			"control-0 on B: MIRRORING with lag 0",
			"promoted-0 on B: FAILED",
			"recovered-0 on B: FAILED",
			"promoted-0 on B: reads []",
			"recovered-0 on B: reads [r3 r4]",
		},
	},
	"truncation-forgets-a-transaction": {
		Expected: "the consumer gets only `r1`, as on B and before the restart",
		Actual:   "after the restart, A also serves the two aborted records",
		flawed:   []string{"t-0 on A: reads [r1]", "t-0 on A: reads [aborted aborted r1]", "t-0 on B: reads [r1]"},
	},
	"unknown-config-is-ignored": {
		Expected: "both requests are refused",
		Actual:   "both mirrors are created, and the topic `secret` is copied",
		flawed: []string{
			"an invalid value on B: accepted",
			"an unknown name on B: accepted",
			"mirrors on B: invalid m",
			"secret-0 on B: reads [r1]",
		},
	},
}

// anyLineOf returns a pattern that matches each of the lines as a whole.
func anyLineOf(lines []string) *regexp.Regexp {
	quoted := make([]string, len(lines))
	for i, line := range lines {
		quoted[i] = regexp.QuoteMeta(line)
	}
	return regexp.MustCompile(`(?m)^(` + strings.Join(quoted, "|") + `)$`)
}
