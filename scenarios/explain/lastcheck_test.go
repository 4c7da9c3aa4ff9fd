package explain

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

// These tests run on synctest's fake clock, which also fails them if a goroutine is left over.

func TestChecksOutliveACancellationButNotTheDeadline(t *testing.T) {
	for timeout, want := range map[time.Duration]error{grace / 2: context.DeadlineExceeded, 2 * grace: context.Canceled} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			b := newLastCheck(ctx)
			defer b.Release()
			cancel()
			synctest.Wait()
			if err := b.Context().Err(); err != nil {
				t.Fatalf("the checks ended with the search: %v", err)
			}
			<-b.Context().Done()
			if err := b.Context().Err(); !errors.Is(err, want) {
				t.Errorf("with a timeout of %v, the checks ended with %v, want %v", timeout, err, want)
			}
		})
	}
}

func TestBothTheSearchAndItsCheckGetTimeBeforeADeadline(t *testing.T) {
	for _, timeout := range []time.Duration{grace / 10, 60 * grace} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			defer cancel()
			search, stop := context.WithCancel(ctx)
			b := newLastCheck(ctx)
			defer b.Release()
			b.reserve(stop)
			synctest.Wait()
			if search.Err() != nil {
				t.Fatalf("a timeout of %v leaves no time to search", timeout)
			}
			<-search.Done()
			synctest.Wait()
			if b.Context().Err() != nil {
				t.Errorf("a timeout of %v leaves no time to check", timeout)
			}
		})
	}
}
