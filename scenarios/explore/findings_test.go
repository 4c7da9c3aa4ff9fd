package explore

// slowStories are those whose second phases take long: without -long one design of each is explored as it stands, with -long all.
var slowStories = []string{"beside-a-failed-partition", "consumer-that-waits", "grown-and-stopped"}

// tooLate is why lines are not found of which all departures that there may be put off messages to one node.
const tooLate = "what is late has to be later"

// insides is where each finding lies, by name. One with a name only is shown whole by the run without a departure and a crash,
// and has no fault of its own.
var insides = []inside{
	{name: "abort-that-failed",
		unjudged: []string{"hardened set abort-failure=ignore set reset-scope=producers-and-transactions violates client-transactions"},
		crashes: []way{
			{lines: "aligned, hardened set abort-failure=ignore set reset-scope=producers-and-transactions violates transaction-isolation, " +
				"hardened set abort-failure=ignore set reset-scope=producers-and-transactions violates linearizable-log",
				without: "fault crash b1, fault heal b1", crashes: 1, from: 5, to: 5},
		},
	},
	{name: "acknowledged-after-truncation",
		unjudged: []string{
			"add-remove set start-topic=create violates cross-check",
			"start-stop violates cross-check",
			"aligned violates cross-check",
			"hardened set leader-cut=keep violates cross-check",
		},
	},
	{name: "acknowledged-without-an-lme",
		unjudged: []string{
			"add-remove set start-topic=create violates cross-check",
			"start-stop violates cross-check",
			"aligned violates cross-check",
		},
		late: []way{
			{lines: "add-remove set start-topic=create violates loss-accounted, start-stop violates loss-accounted, " +
				"aligned violates loss-accounted",
				without: "fault cut a1>a0"},
			{lines: "add-remove set start-topic=create violates durability, add-remove set start-topic=create violates linearizable-log, " +
				"start-stop violates durability, start-stop violates linearizable-log, " +
				"aligned violates durability, aligned violates linearizable-log",
				without: "fault cut a1>a0", none: true, departures: 1, from: 4, to: 4, settings: "timer-lead=1ms"},
		},
		outside: "a0 does not hear a1 for 3 s",
	},
	{name: "acl-that-changes-sides", unexplored: "it takes the periodic sync and a read-back"},
	{name: "beside-a-failed-partition",
		needs: []way{
			{lines: "hardened set fetch-above=out-of-range", latencies: true},
			{lines: "add-remove, start-stop, aligned violates lag-drains, aligned violates fault-isolation",
				latencies: true, slow: true},
		},
		late: []way{
			{none: true, lines: "add-remove, start-stop, hardened set fetch-above=out-of-range",
				without: "fault isolate", departures: 1, from: 7, to: 8, settings: "timer-lead=1ms"},
			{none: true, lines: "aligned violates lag-drains, aligned violates fault-isolation",
				without: "fault isolate", departures: 1, from: 7, to: 8, settings: "timer-lead=1ms", slow: true},
		},
		outside: "C is cut off for 28 s",
	},
	{name: "chain-across-a-failback",
		late: []way{
			{without: "fault cut B>C", departures: 1, from: 10, to: 11, settings: "timer-lead=1s"},
		},
	},
	{name: "chain-that-hears-nothing",
		late: []way{
			{without: "fault cut B>C", departures: 1, from: 5, to: 5},
		},
	},
	{name: "cleaned-before-the-failback",
		unjudged: []string{
			"add-remove set start-topic=create violates mirror-complete",
			"start-stop violates mirror-complete",
			"aligned violates mirror-complete",
			"hardened set divergence=truncate violates mirror-complete",
		},
	},
	{name: "commit-behind-the-stop",
		needs: []way{
			{lines: "add-remove", latencies: true},
		},
		late: []way{
			{none: true, without: "fault delay", departures: 14, from: 3, putOff: "b2", slow: true},
		},
		outside: tooLate,
	},
	{name: "config-sync-after-failover"},
	{name: "consumer-ahead-of-the-epoch",
		needs: []way{
			{latencies: true},
		},
	},
	{name: "consumer-that-waits"},
	{name: "cut-into-a-gap"},
	{name: "cut-to-the-last-stable-offset"},
	{name: "diverged-replica-is-elected",
		unjudged: []string{
			"add-remove set start-topic=create violates durability",
			"add-remove set start-topic=create violates loss-accounted",
			"start-stop violates durability",
			"start-stop violates loss-accounted",
			"add-remove set start-topic=create violates cross-check",
			"add-remove set start-topic=create violates client-records",
			"start-stop violates cross-check",
			"start-stop violates client-records",
		},
		crashes: []way{
			{without: "fault crash a0, until isr A/t-0=1", crashes: 1, from: 6, to: 6},
		},
	},
	{name: "election-in-stopping",
		crashes: []way{
			{without: "fault crash b2, until isr", crashes: 1, from: 5, to: 5},
		},
	},
	{name: "epoch-cache-wiped-by-a-stop",
		needs: []way{
			{lines: "add-remove violates follower-keeps-shared, start-stop violates follower-keeps-shared",
				latencies: true},
		},
		late: []way{
			{none: true, without: "fault disk-error b0, fault disk-error b1"},
		},
		outside: "both replicas are offline",
	},
	{name: "epoch-of-the-leader"},
	{name: "epoch-reused-after-a-restart"},
	{name: "failed-and-never-stopped"},
	{name: "failed-over-own-records"},
	{name: "failover-with-dead-source",
		crashes: []way{
			{without: "fault crash a0", crashes: 1, from: 4, to: 4},
		},
	},
	{name: "first-mirror-over-own-records"},
	{name: "follower-of-an-empty-leader", unexplored: "a follower backs off where there is no latency"},
	{name: "group-offset-below-the-log-start"},
	{name: "group-offset-without-records",
		crashes: []way{
			{without: "fault crash b1", crashes: 1, from: 4, to: 4, slow: true},
		},
	},
	{name: "group-that-reads-on-at-the-source"},
	{name: "grown-and-stopped"},
	{name: "empty-replica-joins-the-isr",
		unjudged: []string{"aligned violates cross-check", "hardened set isr-join=last-epoch violates cross-check"},
		crashes:  []way{{kept: "fault crash b0"}},
		late:     []way{{none: true, without: "fault drop", kept: "fault shutdown"}},
		outside:  "b2 gets no fetch response for 3 s",
	},
	{name: "high-watermark-over-a-cut",
		needs: []way{
			{latencies: true},
			{departures: 1, from: 2, to: 3, settings: "timer-lead=1s"},
		},
		late: []way{
			{without: "fault cut b1>b0", kept: "fault cut a1>a0", departures: 1, from: 2, settings: "timer-lead=1s"},
		},
	},
	{name: "late-config-sync",
		needs: []way{
			{latencies: true},
		},
		late: []way{
			{none: true, without: "fault late", departures: 1, from: 3, to: 3},
		},
		outside: "the config write is 5 s late",
	},
	{name: "late-write-of-a-deposed-leader",
		unjudged: []string{"start-stop violates cross-check"},
		needs: []way{
			{lines: "start-stop violates position-durable, hardened set alignment-wait=isr-or-all", latencies: true},
			{lines: "hardened set alignment-wait=isr-or-all", departures: 1, from: 7, to: 7},
			{lines: "start-stop violates position-durable", departures: 1, from: 8, to: 8, slow: true},
		},
		late: []way{
			{lines: "start-stop violates position-durable", without: "fault delay", departures: 1, from: 6, to: 7},
			{none: true, lines: "start-stop violates legal-state, start-stop violates read-only, " +
				"hardened set alignment-wait=isr-or-all",
				without: "fault delay", departures: 14, from: 4, putOff: "b2", slow: true},
			{none: true, lines: "hardened set alignment-wait=isr-or-all", without: "fault delay", departures: 1, from: 4},
		},
		outside: tooLate,
	},
	{name: "mirrored-in-a-circle",
		late: []way{
			{lines: "add-remove", without: "fault cut b1>b2"},
			{none: true, lines: "start-stop",
				without: "fault cut b1>b2", departures: 2, from: 3, settings: "timer-lead=1s", slow: true},
		},
		outside: "b2 does not hear b1 for 6 s",
	},
	{name: "mirroring-below-a-log-start"},
	{name: "offset-epoch-above-the-leaders",
		late: []way{
			{lines: "add-remove set start-topic=create violates client-epoch, start-stop violates client-epoch",
				without: "fault drop"},
			{lines: "add-remove set start-topic=create violates group-offset, start-stop violates group-offset, " +
				"aligned violates client-epoch, aligned violates group-offset",
				without: "fault drop", departures: 1, from: 5, to: 6},
		},
	},
	{name: "offset-of-records-of-one-replica",
		late: []way{
			{lines: "start-stop", without: "fault cut b0>b1, fault cut b0 for", departures: 1, from: 2},
			{lines: "first, first set marker=epoch-and-offset, hardened set position-end=leo",
				without: "fault cut b0 for", kept: "fault cut b0>b1", departures: 1, from: 6, to: 6},
		},
	},
	{name: "moved-producer-id", unexplored: "the batch must still be in flight after the stop"},
	{name: "deposed-source-after-alignment",
		unjudged: []string{"start-stop violates cross-check"},
		needs:    []way{{lines: "first, hardened set source-epoch=per-fetcher", latencies: true}},
		late:     []way{{none: true, without: "fault stale b0", kept: "fault cut b0>A, fault isolate B"}},
		outside:  "b0 does not hear of its deposition for two minutes",
	},
	{name: "older-position"},
	{name: "stop-before-the-logs-are-compared", needs: []way{{latencies: true}}},
	{name: "one-epoch-two-histories"},
	{name: "own-epoch-recorded",
		crashes: []way{
			{without: "fault crash b0", crashes: 1, from: 3, to: 4},
		},
	},
	{name: "own-position-of-a-gone-log"},
	{name: "partition-added-at-the-old-source"},
	{name: "position-below-the-next-leaders-log",
		crashes: []way{ // two that are 20 s apart are too many states
			{lines: "start-stop, aligned, first set marker=epoch-and-offset set position-end=hw set append-wait=none, " +
				"hardened set epoch-source=cache set append-wait=none",
				without: "fault crash b1 for 1m", kept: "fault crash b1 for 1s", crashes: 1, from: 9},
		},
		late: []way{
			{lines: "start-stop, aligned", without: "fault cut b-log>b0, fault cut b1>a0"},
			{none: true, lines: "first set marker=epoch-and-offset set position-end=hw set append-wait=none, " +
				"hardened set epoch-source=cache set append-wait=none",
				without: "fault cut b-log>b0, fault cut b1>a0", departures: 1, from: 5, settings: "timer-lead=1ms"},
		},
		outside: "b0 does not hear b-log for 15 s, nor a0 b1 for 30 s",
	},
	{name: "position-not-waited-for",
		needs: []way{
			{lines: "aligned violates clean-switch", departures: 1, from: 4},
		},
		crashes: []way{
			{lines: "aligned violates position-durable, hardened set marker-write=fire-and-forget",
				without: "fault crash b2", crashes: 1, from: 4},
			{lines: "aligned violates clean-switch",
				without: "fault crash b2", departures: 1, crashes: 1, from: 4, to: 4, settings: "timer-lead=500ms"},
		},
	},
	{name: "position-of-a-deposed-leader",
		unjudged: []string{"start-stop violates cross-check", "aligned violates cross-check"},
		late: []way{
			{lines: "start-stop violates position-durable, aligned violates position-durable, hardened set epoch-source=cache",
				without: "fault delay", departures: 1, from: 3},
			{none: true, lines: "hardened set marker-write=fire-and-forget",
				without: "fault delay", departures: 14, from: 3, putOff: "b2"},
			{none: true, lines: "start-stop violates legal-state, aligned violates legal-state",
				without: "fault delay", departures: 14, from: 3, putOff: "b2", slow: true},
		},
		outside: tooLate,
	},
	{name: "position-of-an-earlier-run",
		unjudged: []string{
			"start-stop violates cross-check",
			"aligned violates cross-check",
			"hardened set position-fence=none violates cross-check",
		},
		late: []way{
			{lines: "start-stop violates position-durable", without: "fault late", departures: 1, from: 3, to: 6},
			{lines: "aligned violates position-durable, aligned violates era-boundary",
				without: "fault late", departures: 1, from: 3, to: 6},
			{none: true, lines: "start-stop violates legal-state, aligned violates exact-cut, aligned violates clean-switch, " +
				"aligned violates legal-state, hardened set position-fence=none violates exact-cut, " +
				"hardened set position-fence=none violates clean-switch, hardened set position-fence=none violates legal-state, " +
				"hardened set position-fence=none violates position-durable",
				without: "fault late", departures: 14, from: 3, putOff: "b2", slow: true},
		},
		outside: tooLate,
	},
	{name: "position-under-another-name"},
	{name: "promoted-without-configs"},
	{name: "record-around-a-ring", unexplored: "it pauses a broker"},
	{name: "recovery-that-is-not-stored",
		crashes: []way{{kept: "fault crash a1, fault crash b1"}},
		late:    []way{{none: true, without: "fault cut a1>a0"}},
		outside: "a0 does not hear a1",
	},
	{name: "replica-that-missed-the-alignment",
		unjudged: []string{
			"add-remove set start-topic=create violates no-hot-loop",
			"start-stop violates no-hot-loop",
		},
		crashes: []way{
			{without: "fault crash a0, until isr A/t-0=1", crashes: 1, from: 10, to: 10},
		},
	},
	{name: "replica-that-was-away",
		needs: []way{
			{latencies: true},
			{departures: 1, from: 2, to: 3, settings: "timer-lead=1s"},
		},
		crashes: []way{
			{without: "fault crash b1", latencies: true, crashes: 1, from: 4},
		},
		late: []way{
			{none: true, without: "fault cut a1>a0", departures: 1, from: 1, to: 3, settings: "timer-lead=1s"},
		},
		outside: "a0 does not hear a1, for good",
	},
	{name: "retention-after-failover",
		unjudged: []string{
			"aligned violates client-metadata",
			"hardened set stopped-sync=continue violates client-metadata",
		},
	},
	{name: "ring-of-three"},
	{name: "source-deleted-after-failover",
		unjudged: []string{
			"aligned violates cross-check",
		},
	},
	{name: "source-that-begins-below",
		needs: []way{
			{lines: "aligned violates clean-switch, hardened set divergence=truncate violates exact-cut, " +
				"hardened set divergence=truncate violates clean-switch",
				latencies: true},
		},
		late: []way{
			{lines: "add-remove set start-topic=create, start-stop, aligned, " +
				"hardened set divergence=truncate violates loss-accounted, hardened set divergence=truncate violates clean-switch",
				without: "fault cut B>C", departures: 1, from: 8, to: 8},
			{lines: "hardened set divergence=truncate violates exact-cut",
				none: true, without: "fault cut B>C", departures: 1, from: 8, to: 8},
		},
		outside: "C is disconnected from B during the failback",
	},
	{name: "start-that-undoes-a-stop",
		unjudged: []string{
			"add-remove violates cross-check",
			"start-stop violates cross-check",
			"aligned violates cross-check",
			"first violates cross-check",
			"hardened set repeat-request=success violates cross-check",
		},
	},
	{name: "started-both-ways"},
	{name: "stop-that-runs-again",
		crashes: []way{
			{lines: "start-stop, aligned", without: "fault crash b0", kept: "fault crash b1", crashes: 1, from: 7, to: 8},
			{lines: "add-remove set start-topic=create", without: "fault crash b0", kept: "fault crash b1", crashes: 1, from: 7, to: 8},
		},
	},
	{name: "stopped-before-it-began",
		crashes: []way{
			{without: "fault crash b0"},
		},
	},
	{name: "topic-id-that-comes-back"},
	{name: "transaction-of-the-log-before",
		late: []way{
			{lines: "add-remove", without: "fault cut b0"},
			{lines: "hardened set reset-scope=producers", without: "fault cut b0", departures: 1, from: 5},
		},
	},
	{name: "trimmed-beyond-the-boundary"},
	{name: "two-way-patterns"},
}
