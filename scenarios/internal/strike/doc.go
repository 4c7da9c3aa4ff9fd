// Package strike injects the faults of a scenario's steps. It finds the nodes that a target stands for when the fault fires, applies the
// fault, and schedules its end.
//
//	strike.Step(run, fault, &use)
//
// A fault can fire long after its step, and in a fork of the run that armed it. Every deferred action therefore gets the run that it
// works on. The only state is [Outages], which is forked with the world.
package strike
