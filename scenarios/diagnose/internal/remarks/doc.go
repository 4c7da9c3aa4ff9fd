// Package remarks gives the warnings of a run their causes, and writes the notes below its result table. Nothing here
// changes a verdict.
package remarks
