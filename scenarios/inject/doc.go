// Package inject adds seeded faults to a written scenario.
//
//	faulty, err := inject.Faults(s, 7, faults.Light)
//	result, err := runner.Run(faulty, runner.Options{}.WithLevel(7, faults.Light))
//
// This is the run of "mirrorsim run FILE --seed 7 --inject light". The faults are ordinary steps, so the result can be
// printed, recorded and minimized.
package inject
