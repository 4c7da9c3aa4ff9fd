// Package property lists the properties that runs are checked against ([Properties]) and defines their [Verdict].
//
// # Time bounds
//
// Five safety properties have bounds in virtual time. Except in no-hot-loop, a bound starts again when the last fault that can delay its
// work has ended, and when a leader, an ISR, a registration or the controller of its clusters changes. A fault counts if the work uses
// that server, disk or link, until the messages that it delayed have arrived and a lost metadata fetch has been repeated. Delays count
// if together they reach a quarter of fetch-timeout. A client's fault and a corrupt batch do not count. [Verdict.Suspended] counts the
// checks that a fault has put off. The outside view extends its waits by every fault.
//
//   - intent-obeyed allows 120 s while the coordinator is reachable. It needs the leader, and the ISRs of the partition and of the
//     internal topics.
//   - no-open-transaction gives the last stable offset 120 s. It needs the partition's ISR.
//   - metadata-sync expects a change to arrive in two refresh intervals. It reports one that is still missing after four syncs, or after
//     five intervals plus 30 s if syncs do not complete. It needs the destination's coordinators and the source's brokers, and allows one
//     more interval for each source broker that is down. An alignment that runs while its topic is paused may still copy configs.
//   - promoted-configs gives the source's brokers 30 s after a fault that holds back their metadata to learn of a config.
//   - no-hot-loop allows 200 retries, truncations, state reads or elections per partition, cluster and second. A busy failover stays
//     below 100. An election restarts the count, except for the elections themselves. Each admin request, and each commit or leave of a
//     group, allows 40 more on the partitions that it concerns, until 250 ms after its response. Mirror fetches that advance are not
//     counted.
package property
