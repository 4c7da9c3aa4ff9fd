// Package plan predicts what a failover or failback will cost. A plan file describes two real clusters and the intended steps.
// The report says what is lost, discarded, skipped or read again, written to the old side, and left unfinished.
//
//	p, err := plan.Parse("failover.yaml", src)
//	report, err := p.Run(ctx, plan.Options{Count: 200, Level: faults.Light})
//
// Each partition becomes a scenario whose brokers boot from the described state. Equivalent partitions form a class, which is
// simulated once per seed. The runs without faults yield traces, from which internal/forecast counts records as ranges. The runs
// with faults only add risks. [Import] writes a plan for real clusters.
//
// A class has the same state, replica health, steps, and order of offsets and epochs. Its trace shows when it is writable,
// copied and truncated. Groups follow the revision's offset rules and the consumer's reset rules, which also decide
// client-epoch and group-offset. All partitions share one clock, and those that lag share the throughput equally.
//
// A property test runs random drills as full simulations with real clients, slow steps, throttled mirrors, transactions and old
// readings. Every count must lie within the plan's range.
//
// docs/plans.md describes the file.
//
// # The report
//
// A GO takes at most 30 lines. Its first line ends with the number of warnings, if any, and they come before the assumptions. It has no
// tables or replay commands, and counts the warnings and risks that do not fit. An interrupted plan ends within 2 s, with the runs that
// are complete if it can report them by then.
//
// # The ranges of facts that are not given
//
//   - "throughput": from 100 a second to unlimited. The low end adds the writes to MIRRORING partitions that keep up.
//   - A group's "rate": from 0 to unlimited. The low end is the write rate plus 5 if it keeps up.
//   - "reset", or the offset that by_duration finds: earliest and latest.
//   - "active": with and without a member if a producer writes to the topic. Otherwise without: say "active: true" for a group that is
//     still catching up.
//   - "position": for an active group, from its commit to what it can read in one commit interval.
//   - next-sync: any time within metadata-refresh.
//   - A commit's "epoch": with and without one, which decides whether the consumer detects a truncation.
//   - Open transactions: from none to all records above last-stable-offset. If the listed producers can have written those in 60 s, the
//     transactions are theirs, and end when they stop. Without that offset, a count ends in "or more".
//
// Keeping up means a lag of at most 10 s of writes, or 50 records. Up to 1 s of writes is in flight to the mirror. An outage may have
// begun at any time since the measurement.
//
// # Readings that contradict an assumption
//
//   - health (replicas are healthy): a high watermark is more than 10 s of writes below the log end, with enough in-sync replicas. That
//     is only a warning if a mirror lags by as much. Records that may expire unread also contradict this assumption.
//   - producers (only the listed ones write): their rates do not explain a newer lag or mirror end.
//   - throughput, given or not: a lagging partition gained less than its share between a lag and a mirror end that were read over 30 s
//     apart. Or a mirror lacks records that the source had over 40 s earlier, unless two such readings show it catching up. Or the lag
//     is 0 after a backlog that the throughput, or 100 records a second, cannot have cleared.
//   - metadata-refresh (offsets are synced that often): a moving group's two commits are further apart than the writes of two sync and
//     commit intervals.
//   - group-commit (an active group commits that often): a position is further ahead of its commit than the writes of two intervals. Or
//     a partition that has records has no commit at all. An empty partition counts too, if producers write to it and the group has no
//     other commit.
//
// The last two checks allow for the ages of the readings. They give only a warning if one of these explains the distance between two
// offsets:
//
//   - An active group's rate.
//   - Uneven writes within the topic.
//   - Writes of 100 records a second that have since stopped.
//   - The records that a lagging mirror copies in that time, at its throughput or 100 a second, and at most its lag.
//
// None of these explains a missing commit, and only the last applies to a group with "active: false".
//
// # Expiry
//
// The time until a group's offsets expire counts from the latest of these moments:
//
//   - The readings, less the group's "idle". Brokers do not report how long a group has been empty, so add "idle" for a batch job.
//   - The end of the group's last member on that cluster, by stop-groups or move-groups.
//   - A reset-offsets step, which renews an offset as a sync does.
//   - The last sync while the group had a member on the other cluster. The July prototype also commits unchanged offsets again, but the
//     plan does not rely on that for an idle group. A sync does not renew a classic group that has had a member on the cluster, as after
//     a failover, until that group has expired once.
//
// Kafka also expires the offsets of a topic to which no member subscribes. A plan does not list subscriptions, so a member that runs where
// a topic is still a mirror, as in a migration in waves, is not taken to renew that topic's offsets.
//
// The report lists the assumption offsets-retention once such a time reaches an hour.
//
// The time for which records stay unread counts while the group has records to read and no member, or while producers write where its
// member cannot read. A wait-for-lag counts with its whole "within". The configs are those of the cluster on which the group resumes,
// and those of its source while the mirror runs.
//
// # Deleted records and outages
//
//   - Records that the destination copied and has since deleted are taken to have expired. At a failover or failback they are a warning
//     if every listed group has read them, or the topic has no group. They are a loss if a group has not, or if a cleanup.policy lacks
//     "delete". The question stays open if a group's offset is not known, or if the destination is empty and so may never have had them.
//   - Records below both log start offsets are not counted as skipped. A group that has committed there gets a warning.
//   - An unavailable source is assumed to have been so for 30 s. Its mirror has retries left, and no request is accepted during a retry.
//     A FAILED partition with an available source waits for "recover", which succeeds. So may one without a known "reason".
//   - Replicas outside the ISR stay out until restored. Internal topics are healthy unless the whole cluster is down.
//   - If no in-sync replica is up, the "elr" brokers that are up become the ISR. Remove one that has restarted after a crash.
//   - A partition is left open if an election may shorten its log, if it is in the middle of an alignment, if a request is refused for
//     another one of its topic, if it has more than 14 replicas, if latencies exceed 250 ms, or if the steps rely on a retry after
//     "restore" without waiting for it.
//   - The simulated admin client tries brokers in turn, so with two replicas down it can time out where a real one would not.
//
// # Speed
//
//	go test ./scenarios/plan -run '^$' -bench LargePlan
//
// The benchmark evaluates a plan for a failover and failback, with random offsets and 300 brokers per cluster. With -save-plan FILE it
// writes the selected plan instead. In release ee55c652, "mirrorsim plan FILE --jobs 1" took 110 CPU-seconds and 401 MB on a busy
// machine, for 10,000 partitions and 5,000 groups with epoch histories, 85 classes and 200 schedules with faults.
//
// The time grows with the number of classes, until the work budget is reached and fewer schedules run. Memory is about 3 KB per
// committed offset, mostly for parsing.
package plan
