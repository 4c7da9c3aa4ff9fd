// Command conform runs the same random operations on Kafka's UnifiedLog and on model/plog, compares the result and
// the state of the log after each one, and minimizes any difference. Run it with
//
//	make conformance OPS=100000
//
// which needs JDK 17 and Maven. It exits with status 1 on a difference that model/plog/doc.go does not list, and 2 on bad
// input or a harness failure. Kafka syncs often, so point TMPDIR at a tmpfs.
//
// A sequence has 60 operations: leader appends, follower appends of one or several batches, read_committed fetches of a few batches,
// retries, transactions, invalid sequences and epochs, gaps, rising
// and falling leader epochs and high watermarks, truncation, DeleteRecords, segment rolls, clean restarts, crashes and power loss.
//
// The compared state is the log start and end offsets, high watermark, last stable offset, leader-epoch cache, endOffsetFor of
// every epoch, producers, open and aborted transactions, and the last stable offsets in the transaction index. A fetch also compares
// the offsets and the aborted transactions that it returns.
//
// The package's tests need no Java. They replay Kafka's recorded answers for 150 random sequences and the named cases in
// testdata/cases.txt. To add a case, write its operations there and run
//
//	make conformance ARGS='-record cmd/dev/conform/testdata'
package main
