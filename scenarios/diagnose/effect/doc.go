// Package effect says what an admin request has changed although it returned an error. The error alone does not tell: if a response is
// lost, the retry is refused because the first attempt has succeeded.
//
//	t := effect.NewTracker(run)
//	t.Observe(e) // for every event
//	succeeded := t.TookEffect(refusal)
package effect
