// Package timeline records a run for its diagnosis: the steps, the requests with their effects, the faults and the changes, in order.
//
//	t := timeline.New(view)
//	t.Event(e)   // for each event
//	t.Step(note) // for each note of the runner
//	t.End()
//
// The [Log] has the steps and the entries on one clock. [Requests], [Faults], [Mirrors], [Groups], [Service] and [Lag] each take the
// events of one subject, and answer questions about it. [TopicSteps] and [FaultSteps] search the steps for one topic or partition.
//
// The timeline records each fact once, and explains nothing. The result table, the obstacles and the warnings read it.
package timeline
