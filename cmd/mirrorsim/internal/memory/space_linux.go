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

// init restarts the program with one malloc arena, if it has a limit and the user has not chosen a number. Otherwise glibc reserves 64 MiB
// of address space for each thread, which Go never uses. main would be too late: by then the first collection has started the threads.
func init() {
	const variable = "MALLOC_ARENA_MAX"
	if _, chosen := os.LookupEnv(variable); chosen || addressSpaceLimit() == 0 {
		return
	}
	if program, err := os.Executable(); err == nil {
		_ = syscall.Exec(program, os.Args, append(os.Environ(), variable+"=1")) // if it fails, this process goes on
	}
}
