// Package failure holds the facts behind a run's failures. Verdicts, advice and reports read those, and never a message.
//
//	for _, f := range failure.List(result, result.Failures) {
//		if f.Unfinished() { ... }
//	}
//	id := failure.IdentityOf(problem)
//
// runner.Result embeds a [Log], and runner.Problem a [Tag]. Neither has an exported method, so the public API does not grow.
package failure
