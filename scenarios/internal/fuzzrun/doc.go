// Package fuzzrun adapts go test -fuzz to a target whose inputs take milliseconds each and mostly reach new code.
//
// Go runs every starting, saved and cached input before it mutates one, minimizes each new input for up to a minute, and passes even if
// no time was left to mutate. A [Run] limits the cached inputs, turns the minimizer off, and fails if no mutated input ran.
//
//	run := fuzzrun.Start(f)
//	run.Add([]byte("start"))
//	f.Fuzz(func(t *testing.T, data []byte) {
//		defer run.Count(t)
//		...
//	})
//	run.Finish()
package fuzzrun
