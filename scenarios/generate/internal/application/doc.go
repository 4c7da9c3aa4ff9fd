// Package application adds an exactly-once application to a generated scenario.
//
//	application.Add(s, "t", draw)
//
// The application gets output topics that are declared like its input topic, and that the operator's requests usually name with it. It is
// started again and again on the cluster that was promoted last, so it meets failovers at any stage, often with an old instance still
// running. It also leaves, crashes and is fenced, its transactional requests are lost, late or repeated, and its coordinators move.
package application
