// Package generate turns a seed into a scenario: clusters, clients, a failover and failback, and faults.
//
// A broad scenario covers many features over several partitions. A dense scenario packs repeated failovers and faults onto
// one partition; most swarm seeds get one. The generator never sees the protocol under test.
//
//	s := generate.Generate(42, faults.Swarm)
//
// # Workload
//
// A run has up to three transactional producers and several other producers on each of its two main clusters. They usually
// share a few keys and write some tombstones. Consumers use both isolation levels, and up to two groups read several
// partitions each.
//
// A swarm run also builds up state, makes the brokers reload or truncate it, and then depends on it. A reload is an
// election, a rolling restart or a restart of all brokers, often after compaction. What follows depends on the state:
//
//   - A partition's log: retried batches, late markers, reads from the log start offset.
//   - __transaction_state: writes, commits and aborts, also by fenced producers.
//   - __consumer_offsets: joins, offset fetches, resets and late commits.
//   - __mirror_state: lookups, describe requests and late state writes.
//   - The controller's metadata: config and ACL changes, elections and repeated mirror requests.
//
// # Drills
//
// A drill runs one operation at a time while a partition or a message that it needs is impaired. Some drills aim the operation's
// requests at a new leader whose high watermark is still low, or at a coordinator that is still loading. A tenth are migrations: the
// source is unmodified Kafka. Its configs and ACLs then change only before the start, and it is not reassigned, because no revision
// can make those safe (see docs/proposal.md).
//
// # Coverage
//
// Under hardened, each safety property about data, transactions or offsets is exercised in at least half of the swarm runs, and every
// other property in at least a tenth. No generated run exhausts a producer epoch or has two members in one group.
//
// # Permanent outages
//
// Generated faults heal, which would hide a wait that only a dead node can end. So about every second swarm run forks when a partition
// enters a waiting state. The fork takes a follower, the source or the coordinator down for good, stops the topic and runs the liveness
// phase. If that violates a property, it becomes the run, and the minimized scenario has a "choose outage" line.
package generate
