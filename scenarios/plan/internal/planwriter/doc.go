// Package planwriter writes a plan file from the snapshots of two clusters. A fact that the snapshots lack is written as unknown
// where the file has a key for it, and is otherwise listed under the file's unknown key.
//
//	text, missing, err := planwriter.Write(planwriter.Input{Source: source, Mirror: mirror})
package planwriter
