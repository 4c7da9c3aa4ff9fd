// Package brokers runs scenarios on throwaway Kafka clusters and compares the outcome with the model's. See docs/brokers.md.
//
//	report, err := brokers.Run(ctx, scenarios, brokers.Options{KafkaHome: "kafka"})
package brokers
