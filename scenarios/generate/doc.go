// Package generate turns a seed into a scenario: clusters, clients, a failover and failback, and faults.
//
// A broad scenario covers many features over several partitions. A dense scenario packs repeated failovers and faults onto
// one partition; most swarm seeds get one. The generator never sees the protocol under test.
//
//	s := generate.Generate(42, faults.Swarm)
package generate
