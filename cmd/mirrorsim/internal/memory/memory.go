package memory

import (
	"runtime"
	"runtime/debug"
	"time"
)

// Shares of the address space that is free at the start, in percent.
const (
	stacksAt  = 10 // the stacks of the threads that run goroutines fit into this
	collectAt = 60 // the collector keeps the heap below this if it can
	refuseAt  = 75 // the rest must hold the largest allocation between two checks
)

// threadStack is the usual size of a thread's stack in a program that links the C library.
const threadStack = 8 << 20

const checkInterval = 5 * time.Millisecond

// Guard calls exhausted, with the limit in bytes, shortly before an allocation would fail. It does nothing without a limit.
// Guard is for main: its goroutine ends only with the process.
func Guard(exhausted func(limit uint64)) {
	limit, start := addressSpaceLimit(), addressSpace()
	if start == 0 || limit <= start {
		return
	}
	percent := (limit - start) / 100
	if threads := int(max(2, stacksAt*percent/threadStack)); threads < runtime.GOMAXPROCS(0) {
		runtime.GOMAXPROCS(threads)
	}
	debug.SetMemoryLimit(min(int64(collectAt*percent), debug.SetMemoryLimit(-1)))
	go func() {
		for addressSpace() < start+refuseAt*percent {
			time.Sleep(checkInterval)
		}
		exhausted(limit)
	}()
}
