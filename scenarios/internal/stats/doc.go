// Package stats holds the statistics that the searches share.
package stats
