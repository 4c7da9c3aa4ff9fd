//go:build !unix

package main

import (
	"os"
	"time"
)

var started = time.Now()

// cpuTime falls back to wall-clock time on systems without getrusage.
func cpuTime() time.Duration { return time.Since(started) }

func peakMemory(*os.ProcessState) int64 { return 0 }
