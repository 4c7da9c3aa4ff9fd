package main

import (
	"strings"
	"testing"
)

// variant is an edited copy of a file in testdata/verdicts, and its right result.
type variant struct {
	name   string
	oldNew []string
	exit   int
	want   []string // patterns, as for wantText
}

// checkVariants runs each variant of a file on the default schedule.
func checkVariants(t *testing.T, file, flags string, variants []variant) {
	t.Helper()
	original := contentOf(t, "testdata/verdicts/"+file+".scn")
	for _, v := range variants {
		t.Run(v.name, func(t *testing.T) {
			t.Parallel()
			text := original
			for i := 0; i < len(v.oldNew); i += 2 {
				if !strings.Contains(text, v.oldNew[i]) {
					t.Fatalf("%s has no %q", file, v.oldNew[i])
				}
				text = strings.ReplaceAll(text, v.oldNew[i], v.oldNew[i+1])
			}
			wantText(t, "run --seeds 0 "+flags+" "+runbookFile(t, text), v.exit, "", v.want...)
		})
	}
}

func TestAStoppedMirrorMustNotUndoAUsersACLChange(t *testing.T) {
	const add = "acl add group:billing support read on "
	undone := []string{"VIOLATED metadata-sync .* on cluster west, .* mirror out removed ACL .* undoing a user's newer change"}
	checkVariants(t, "acl-swap-passes", "", []variant{
		{"as it is", nil, 1, undone},
		{"no reverse mirror", []string{"mirror back from west to east\n", ""}, 1, undone},
		{"revoked", []string{
			add + "west", "acl remove group:billing support read on west",
			"start orders", add + "east\n" + add + "west\nstart orders",
		}, 1, []string{"on cluster west, .* mirror out added ACL .* undoing a user's newer change"}},
		{"added on both clusters", []string{"wait 4m", add + "east\nwait 4m"}, 0, nil},
		{"fixed", []string{"protocol aligned", "protocol aligned\nset acl-sync=included"}, 0, nil},
		{"hardened", []string{"protocol aligned", "protocol hardened"}, 0, nil},
		{"a config instead", []string{
			add + "west", "config orders on west retention.ms=900000000\nconfig orders on east retention.ms=800000000",
			"expect no-loss", "expect config orders on west retention.ms=900000000\n" + acceptSourceChange,
		}, 0, nil},
	})
}

func TestASwappedACLIsAKnownFinding(t *testing.T) {
	known := []string{"KNOWN acl-that-changes-sides"}
	checkVariants(t, "acl-swap-passes", "--allow-known", []variant{
		{"of a group", nil, 0, known},
		{"of a topic, for longer", []string{"group:billing", "topic:orders", "wait 4m", "wait 30m"}, 0, known},
	})
}

// A processor's row has inputs, no result, several and no input.
func TestWhatAStandbyDeletesExcusesNoInput(t *testing.T) {
	const compact, standby = " cleanup.policy=compact", "start * in to-east\n"
	unprocessed := []string{"app 5 1 0 0", "west deleted the inputs"}
	checkVariants(t, "mirror-hides-unprocessed-delete", "", []variant{
		{"as it is", nil, 1, unprocessed},
		{"no standby", []string{standby, ""}, 1, unprocessed},
		{"retention", []string{compact, " retention.ms=86400000"}, 1, []string{"app 5 2 0 0", "west deleted the inputs"}},
		{"delete-records", []string{compact, "", "wait 3d", "wait 5s\ndelete-records west/orders-0 before=5"}, 1, unprocessed},
		{"only the standby compacts", []string{
			compact, "",
			standby, standby + "wait 2m\nconfig orders on east cleanup.policy=compact\n",
			"1 key=2 tombstone", "3 key=2",
			"wait 3d\nprocess app west/orders to invoices", "wait 1h",
		}, 1, []string{"app 7 4 0 0"}},
		{"back in time", []string{"wait 3d", "wait 1h"}, 0, []string{"app 5 0 0 0"}},
		{"superseded in production", []string{"key=7", "key=2"}, 0, []string{"app 4 0 0 0"}},
	})
}

//test:race
func TestWhatOneStandbyDeletesExcusesNoLossOnAnother(t *testing.T) {
	kept := []string{"Tombstones that expired before they were copied: 1 record"}
	checkVariants(t, "mirror-hides-expired-tombstone", "", []variant{
		{"as it is", nil, 1, kept},
		{"no other standby", []string{"start users in to-west\n", ""}, 1, kept},
		{"resumed in time", []string{"wait 3d", "wait 1h\nresume users in to-north\nwait 3d"}, 0, nil},
	})
}

// A group's row has the records that it skipped and those that it read again.
func TestRecordsBelowAnInitialOffsetWereConsumed(t *testing.T) {
	checkVariants(t, "read-again-ignores-initial-offset", "", []variant{
		{"as it is", nil, 1, []string{"g 0 20 "}},
		{"synced", []string{" exclude-groups=g", "", "g=25", "g=5"}, 0, []string{"g 0 0 "}},
		{"reset to the end", []string{"earliest", "latest", "until read g=25", "wait 5s"}, 1, []string{"g 5 0 "}},
		{"a processor", []string{
			"client g group", "topic out on east partitions=1 replicas=3\nclient g processor",
			"orders in to-west", "* in to-west",
			"consume g west/orders reset=earliest", "until writable west/out\nprocess g west/orders to out",
		}, 1, []string{"g 0 20 ", "g 25 0 20 0"}},
	})
	checkVariants(t, "new-inputs-below-initial-offset", "", []variant{{"new inputs", nil, 0, []string{"app 5 0 0 0"}}})
}

// A topic's row has its production, the lost records and the longest time for which it was unwritable.
func TestProductionMustBeReadableAtTheEnd(t *testing.T) {
	ending := func(steps ...string) []string {
		const original = "fault crash west-c0\nfault crash west1\nfault crash west2\nfault crash west0 for 5s\nwait 2m"
		return []string{original, strings.Join(steps, "\n")}
	}
	const controller, leader, follower = "fault crash west-c0", "fault crash west0", "fault crash west1"
	const acksOne = "produce pw west/orders-0 2 acks=1"
	leaderless := []string{"no controller can elect one on west", "orders west 33 never ends"}
	stuck := []string{"high watermark that cannot advance on west", "orders west 2 never ends"}
	noOutage := []string{"orders west 0 0s"}
	checkVariants(t, "unreadable-leader-passes", "", []variant{
		{"as it is", nil, 1, leaderless},
		{"leader and controller", ending(controller, leader), 1, leaderless},
		{"leader and metadata log", ending("fault crash west-log", leader), 1, leaderless},
		{"paused leader, cut controller", ending("fault cut west-c0", "fault pause west0"), 1, []string{"orders west 33 "}},
		{"cut leader", ending(controller, "fault cut west0"), 1, leaderless},
		{"every broker is cut off", ending(controller, "fault cut west0", "fault cut west1", "fault cut west2"), 1,
			[]string{"on no reachable leader"}},
		{"the ISR cannot shrink", ending(controller, follower, acksOne), 1, stuck},
		{"the ISR is too small", ending(follower, "fault crash west2", acksOne), 1, stuck},
		{"readable but not writable", ending(controller, follower), 1, []string{"orders west 0 never ends", "no writes in production"}},

		{"leader", ending(leader), 0, []string{`orders west 0 \d\.\d+s`}},
		{"follower", ending(follower, acksOne), 0, noOutage},
		{"controller", ending(controller, acksOne), 0, noOutage},
		{"old source", ending("fault crash east"), 0, noOutage},
		{"election", ending("elect west/orders-0"), 0, nil},
		{"standby controller", append(ending(controller, leader), "west brokers=3", "west brokers=3 controllers=3"), 0, nil},
		{"the controller returns", ending(controller+" for 10m", follower, "wait 11m"), 0, []string{"orders west 0 10m"}},
		{"a second stop moves production away", append(ending(
			"start orders in to-east", "until same-log west/orders east/orders", "stop orders in to-east", "until writable east/orders",
			"fault crash east", "wait 10m", "stop orders in to-west", "wait 1m", "expect excused production-moved",
		), "protocol aligned", "protocol aligned\nset stop-from=any"), 0, []string{"orders west 0 10m"}},
		{"drill", append(ending("fault crash west for 10m", "wait 11m", "production orders on east"), "produce pw west/orders-0 3\n", ""),
			0, []string{"orders east 0 0s"}},
	})
}
