// Package explain attributes a failed run to the published findings, by repeating the run with their fixes.
//
// [Classify] is quick enough for every failure of a sweep, and says whether a run has any new failure. [Explain] also minimizes
// each failure and confirms its fix on several schedules. [Minimize] makes a failing scenario small, and keeps a known cause.
//
//	x, err := explain.Explain(ctx, scenario, shrink.ShrinkOptions{Design: design})
//
// A failure that no fix removes is new, unless it shows the mechanism of a known limit of hardened. [Finding.Limit] marks those.
//
// # Confirming a fix
//
// An option can hide a failure by shifting its timing, so a fix must work on most of up to nine failing schedules. An option can also
// hide a failure by keeping the scenario from reaching it: a request is refused, a fault never fires, or the property is no longer
// checked. If a fix has such an effect, the output says so.
//
// # The report
//
// The report starts with the violation that "mirrorsim run" prints first. The new failures follow. Each is quoted from the run that
// its Reproduce command repeats, and a minimized file quotes both runs. The Fix line has all options of the finding's fix, except those
// that the protocol already has. Prevents lines quote the run's more harmful violations that the same fix removes.
package explain
