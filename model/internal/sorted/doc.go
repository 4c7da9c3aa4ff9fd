// Package sorted searches slices that are ordered by partition.
package sorted
