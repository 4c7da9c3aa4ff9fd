// Package property lists the properties that runs are checked against ([Properties]) and defines their [Verdict].
//
// # Time bounds
//
// Five safety properties have bounds in virtual time. Except in no-hot-loop, a bound starts again when the last fault of the clusters
// concerned has ended. Every fault of a server, its disk, a link or a message counts, until the messages that it delayed have arrived
// and a lost metadata fetch has been repeated. So a broker that stays down suspends these bounds, and leaves a stall to the liveness
// phase. A client's fault and a corrupt batch do not count. The outside view extends its waits by every fault.
//
//   - intent-obeyed allows 120 s without faults on the destination, while the coordinator is reachable.
//   - no-open-transaction gives the last stable offset 120 s without faults on the promoted cluster.
//   - metadata-sync expects a change to arrive in two refresh intervals. It reports one that is still missing after four syncs without
//     faults on either cluster, or after five intervals plus 30 s if syncs do not complete. An alignment that runs while its topic is
//     paused may still copy configs.
//   - promoted-configs gives the source's brokers 30 s after a fault to learn of a config.
//   - no-hot-loop allows 200 retries, truncations, state reads or elections per partition, cluster and second. A busy failover stays
//     below 100. An election restarts the count, except for the elections themselves. Each admin request, and each commit or leave of a
//     group, allows 40 more on the partitions that it concerns, until 250 ms after its response. Mirror fetches that advance are not
//     counted.
package property
