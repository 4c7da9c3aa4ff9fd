package sweep

import (
	"runtime"
	"runtime/debug"
	"sync"
	"testing"
)

// collected reports whether the ballast is gone once the pool has had time to drop it.
func collected() bool {
	for range 4 {
		runtime.GC()
	}
	return current.Value() == nil
}

func defaultCollector(t *testing.T) {
	t.Setenv("GOGC", "")
	before := debug.SetGCPercent(100)
	t.Cleanup(func() { debug.SetGCPercent(before) })
	if !collected() {
		t.Fatal("an earlier ballast is still there")
	}
}

//test:race
func TestBallastLastsUntilTheLastRelease(t *testing.T) {
	defaultCollector(t)
	release := HoldBallast()
	first := current
	var others sync.WaitGroup
	for range 8 {
		others.Go(func() { HoldBallast()() })
	}
	others.Wait()
	if collected() || current != first {
		t.Error("the ballast was dropped or replaced while it was held")
	}
	if release(); !collected() {
		t.Error("the ballast outlives its holders")
	}
}

var garbage []byte

// rapid calls mirrortest.Run in a loop, and allocates between the calls.
func TestShortHoldsCollectRarely(t *testing.T) {
	defaultCollector(t)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range 200 {
		HoldBallast()()
		garbage = make([]byte, 1<<20)
	}
	if runtime.ReadMemStats(&after); after.NumGC-before.NumGC > 20 {
		t.Errorf("%d collections for 200 MB of garbage", after.NumGC-before.NumGC)
	}
}

func TestExplicitSettingIsRespected(t *testing.T) {
	for name, set := range map[string]func(*testing.T){
		"GOGC":         func(t *testing.T) { t.Setenv("GOGC", "100") },
		"SetGCPercent": func(*testing.T) { debug.SetGCPercent(50) },
	} {
		t.Run(name, func(t *testing.T) {
			defaultCollector(t)
			set(t)
			defer HoldBallast()()
			if current.Value() != nil {
				t.Error("there is a ballast")
			}
		})
	}
}
