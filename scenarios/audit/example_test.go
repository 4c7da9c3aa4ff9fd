package audit_test

import (
	"context"
	"fmt"
	"log"

	"mirrorsim/scenarios/audit"
)

// Cluster B was promoted while cluster A accepted two more records.
func Example() {
	const dir = "../testdata/kafka-mirrored/failover/"
	report, err := audit.Run(context.Background(), dir+"A-t-0", dir+"B-t-0", audit.Options{})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Print(report)
	// Output:
	// NO: the logs have diverged in A-t-0.
	// Worst lag: not known.
	// Mirror state: not known, because the inputs have no __mirror_state for these partitions. A failed or paused mirror looks like lag.
	// Warning: transaction indexes were not checked for segments without an offset index
	//
	// 1 partition: 1 diverged
	// Compared 1 of 1 partition between the source and the mirror: 4 equal records.
	//
	// A-t-0: diverged at offset 4; 2 records only on the source, 1 only on the mirror
	//   the source has batch 4-4 (leader epoch 0), the mirror has abort marker 4 (leader epoch 11)
	//   source: log start 0, end 6, 6 records (../testdata/kafka-mirrored/failover/A-t-0)
	//   mirror: log start 0, end 7, 5 records (../testdata/kafka-mirrored/failover/B-t-0)
	//   transaction-outcome: the transaction of producer 1 from offset 3 is open on the source and aborted at 4 on the mirror
	//   failback: with LME 0 (reset marker), the source truncates to offset 4 and discards 2 records
	//   failback: the other side lacks 2 of them
	//   failback: no divergent record would survive
}
