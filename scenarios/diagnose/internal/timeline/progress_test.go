package timeline

import (
	"testing"

	"mirrorsim/model/id"
)

func newProgress() *progress { return &progress{recency: make(recency, 1), answered: make(recency, 1)} }

// Each response raises the high watermark by 10, and the copy stays 30 offsets behind it.
func TestACopyUnderSteadyLoadKeepsCatchingUp(t *testing.T) {
	p := newProgress()
	for i := range int64(100) {
		now := id.Duration(i) * id.Minute
		p.answered[0] = now
		p.aimAt(10*i + 30)
		p.reach(10*i, now, 0)
		if behind := now - p.recency[0]; behind > 6*id.Minute {
			t.Fatalf("at %v, the copy is %v behind", now, behind)
		}
	}
}

func TestALowerHighWatermarkReplacesATarget(t *testing.T) {
	p := newProgress()
	p.aimAt(100)
	p.answered[0] = id.Minute
	p.aimAt(50)
	if p.reach(50, id.Minute, 0); p.recency[0] != id.Minute {
		t.Errorf("the copy is complete up to %v", p.recency[0])
	}
}

func TestSkippedTimeKeepsOnlyAPollingCopyRecent(t *testing.T) {
	const start, end = 20 * id.Minute, 500 * id.Minute
	r := recency{start - id.Second, start - 10*id.Minute}
	if r.skip(period{start, end}); r[0] != end-id.Second || r[1] != start-10*id.Minute {
		t.Errorf("got %v", r)
	}
}
