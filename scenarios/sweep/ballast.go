package sweep

import (
	"os"
	"runtime/metrics"
	"sync"
	"weak"
)

// This file makes garbage collection rare during many short runs, where Go's default collects once per run. The CLI raises
// GOGC instead, but that setting belongs to the whole process, and restoring it after each run would start a collection.

// block is never read or written. The collector counts it as live, and so allows as much garbage again.
type block [32 << 20]byte

var (
	mutex   sync.Mutex
	current weak.Pointer[block]
	recent  sync.Pool // keeps the block from one holder to the next, for about two collections
)

// HoldBallast keeps the process's one ballast until release is called. It does nothing if the user has set GOGC.
func HoldBallast() (release func()) {
	percent := []metrics.Sample{{Name: "/gc/gogc:percent"}}
	if metrics.Read(percent); os.Getenv("GOGC") != "" || percent[0].Value.Uint64() != 100 {
		return func() {}
	}
	mutex.Lock()
	defer mutex.Unlock()
	b := current.Value()
	if b == nil {
		b = new(block)
		current = weak.Make(b)
	}
	return func() { recent.Put(b) }
}
