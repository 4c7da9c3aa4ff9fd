// Package generate turns a seed into a scenario: clusters, clients, a failover and failback, and faults.
//
//	s := generate.Generate(42, faults.Swarm)
package generate
