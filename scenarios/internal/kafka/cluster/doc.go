// Package cluster starts throwaway KRaft clusters on loopback from a Kafka installation, and injects faults into them.
//
//	kafka, err := cluster.Find(home)
//	c, err := cluster.Start(ctx, kafka, dir, cluster.Spec{Name: "A", Brokers: 2})
//	defer c.Close()
package cluster
