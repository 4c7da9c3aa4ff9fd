// Package progress draws the progress bars of the commands. A bar is drawn only on a terminal, and [Bar.End] is the only way to end it.
//
// End a bar before printing anything else. Defer the call too, so that a panic is also reported on an empty line:
//
//	bar := progress.New(os.Stderr, len(seeds), "sweep", "runs")
//	defer bar.End()
//	report := sweep(seeds, func() { bar.Add(1) })
//	bar.End()
//	fmt.Print(report)
//
// It is outside internal only because cmd/dev/mutants needs it too.
package progress
