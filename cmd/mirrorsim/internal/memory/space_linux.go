package memory

import (
	"fmt"
	"math"
	"os"
	"syscall"
)

// addressSpaceLimit returns the limit in bytes, or 0 if there is none.
func addressSpaceLimit() uint64 {
	var limit syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_AS, &limit) != nil || limit.Cur > math.MaxInt64 {
		return 0
	}
	return limit.Cur
}

// addressSpace returns the bytes that count against the limit, or 0 if they are not known.
func addressSpace() uint64 {
	var pages uint64
	if statm, err := os.ReadFile("/proc/self/statm"); err == nil {
		_, _ = fmt.Sscan(string(statm), &pages) // pages stays 0
	}
	return pages * uint64(os.Getpagesize())
}
