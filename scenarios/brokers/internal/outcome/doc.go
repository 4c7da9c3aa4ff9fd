// Package outcome compares what real brokers did in a scenario with what the model does. It needs no Kafka.
//
// Both run a [Script]: the scenario's actions, each followed by a quiet point at which [Facts] are taken. [Evidence] stores the
// facts of real runs, so that a test can compare them with any later model:
//
//	model, err := outcome.NewModel(ctx, scenario, design)
//	trace, err := evidence.Runs[0].Trace(model.Script)
//	comparison := model.Compare(trace)
package outcome
