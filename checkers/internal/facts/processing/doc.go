// Package processing judges an exactly-once application by what clients see.
//
// An [App] keeps what the application itself knows: the records that it has polled, the results that it has made of them, and the
// responses to its writes and commits. [App.Judge] compares that with a read_committed read of its input and output topics, and counts
// the results of each input. It looks at no coordinator, and at no committed offset except those of the initial state.
//
//	app.Assign(cluster, input, "invoices", true)
//	app.Process(cluster, input, batch, from, firstValue)
//	...
//	tally := app.Judge(logs)
//
// A read cannot show a record that retention or compaction has removed. The account says whether production removed it or a failover
// lost it, so a verdict does not depend on how long the run goes on. A result that production removed counts if its transaction is known
// to have committed. If the outcome is unknown, the input is undecided.
//
// A [Stay] is a period in which one cluster alone decides the application's fate. Kafka promises exactly-once for each stay, but KIP-1279
// does not promise it from one stay to the next.
//
// Package ledger feeds an App from the history, and says where production is.
package processing
