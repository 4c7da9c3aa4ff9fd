// Package brokers runs scenarios on throwaway Kafka clusters and compares the outcome with the model's. [VerifyFix] uses that to check
// a fix of a finding. See docs/brokers.md.
//
//	report, err := brokers.Run(ctx, scenarios, brokers.Options{KafkaHome: "kafka"})
//
// Progress has a line for each start of brokers and each result. Every 20 seconds, a line names the scenario that has waited longest and
// what it is waiting for. The tests compare the files in scenarios/findings/evidence with the model, without Java.
//
// # The runs that verify a fix
//
// A finding has a variant for each code path that its fix names. Each also runs widened: with a second partition, a second transaction
// or group, and another topic that stays mirrored. The controls include failovers and failbacks of several partitions, a chain, and
// restarts.
//
// After the answer "still present", the report has the title of the finding or variant that failed. If the brokers matched a simulated
// run, it adds that run's violation. JSON has both in "symptom". The next line shows the first difference, or why the run is faulty.
//
// # Outages
//
// An outage is the wall-clock time from the last action during an injected fault until the fault is healed. A retry loop that this
// action starts only has to last that long to pass. Each run shows its longest outage (outage_seconds in JSON). The verdict line gives
// the longest of the finding and its variants. The controls do not count, because they do not exercise the fix.
package brokers
