// Package lifecycle is the election, loading and resignation that the mirror, group and transaction coordinators share.
//
// A coordinator keeps one shard for each partition of its internal topic that the broker leads. After the election a
// timer starts the replay of the log. The shard serves requests once the high watermark reaches the log end offset of the
// election, because every write that an earlier coordinator acknowledged is below that offset.
package lifecycle
