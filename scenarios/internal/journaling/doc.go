// Package journaling lets a caller of the runner put off the journal of a run, which only a report reads.
//
//	journaling.Defer(&options)
//	result, err := runner.Run(s, options)
//
// The runner then repeats the run with a journal if a statement fails, or when somebody asks for its result table. The result is the
// same, provided that the options can be used twice and nobody listens. The request is no part of package runner's API.
package journaling
