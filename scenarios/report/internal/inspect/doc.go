// Package inspect looks inside a run without changing it. A [Probe] reports each message, event and fault as a [Row], and reads the
// [State] of the nodes. It serves run --trace, run --at and the HTML page.
//
//	probe := &inspect.Probe{Row: func(r *inspect.Row) { fmt.Println(r) }}
//	probe.Attach(&options)
package inspect
