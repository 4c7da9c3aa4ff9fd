// Package sweep runs many generated scenarios in parallel, groups the failures by cause and minimizes them.
// [Sweep] runs a range of seeds, [Soak] makes that resumable, [Merge] combines the shards of a sweep, and
// [CompareDesigns] runs the same seeds under several revisions.
package sweep
