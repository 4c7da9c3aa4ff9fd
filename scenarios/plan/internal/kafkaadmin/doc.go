// Package kafkaadmin reads a running Kafka cluster into a snapshot. It sends only requests that describe or list, and each request
// covers all the partitions of a broker, or a page of topics or groups.
//
//	client, err := kafkaadmin.NewClient(ctx, []string{"broker-1:9093"}, "client.properties")
//	cluster, err := client.Snapshot(ctx)
package kafkaadmin
