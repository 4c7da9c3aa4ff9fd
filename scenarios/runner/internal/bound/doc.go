// Package bound measures the work of a run, and says when the run has to end. Work is the number of inputs (messages and timers) that the
// nodes handle, so a run reaches the bound at the same input on every machine.
//
//	meter := bound.NewMeter(bound.Written)
//	reason := meter.Charge(inputs, now, busySeconds)
//
// Every step has a finite duration, so a scenario that a person wrote ends by itself. Only its busy loops are bounded. A search makes
// thousands of runs and cannot wait for a slow one, so all of its work is bounded. Neither limit depends on the size of the scenario.
//
// The package also says why a run is not idle: see [WhyAwake].
package bound
