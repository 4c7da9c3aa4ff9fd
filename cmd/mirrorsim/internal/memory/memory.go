package memory

import (
	"runtime/debug"
	"time"
)

// Shares of the address space that is free at the start, in percent.
const (
	collectAt = 60 // the collector keeps the heap below this if it can
	refuseAt  = 75 // the rest must hold the largest allocation between two checks
)

const checkInterval = 5 * time.Millisecond

// Guard calls exhausted, with the limit in bytes, shortly before an allocation would fail. It does nothing without a limit.
// Guard is for main: its goroutine ends only with the process.
func Guard(exhausted func(limit uint64)) {
	limit, start := addressSpaceLimit(), addressSpace()
	if start == 0 || limit <= start {
		return
	}
	percent := (limit - start) / 100
	debug.SetMemoryLimit(min(int64(collectAt*percent), debug.SetMemoryLimit(-1)))
	go func() {
		for addressSpace() < start+refuseAt*percent {
			time.Sleep(checkInterval)
		}
		exhausted(limit)
	}()
}
