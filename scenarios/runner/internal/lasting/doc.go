// Package lasting continues a run with a fault that one broker of each cluster keeps. Writes, mirroring, a failover and a failback must
// still finish.
//
//	lasting.Try(run, x.Fault, lasting.Victims(run, x.Roles, id.None))
//
// It performs only ordinary steps, and judges nothing itself. When a step does not finish, it goes straight to the last one, a live step
// with keep-faults. That heals the run's other faults and decides whether the wait was justified. The steps can therefore be written into
// a scenario, where they fail in the same way.
package lasting
