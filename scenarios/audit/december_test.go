package audit

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const december = mirrored + "december/"

// B was promoted at offset 3 of epoch 0, and A again at offset 6 of epoch 10. Only the later LME still applies.
func TestDecemberStatesAndLME(t *testing.T) {
	r := run(t, december+"logs/A/orders-0", december+"logs/B/orders-0")
	p := r.Partitions[0]
	if r.ExitStatus() != 0 || p.SourceState != "STOPPED" || p.MirrorState != "STOPPED" {
		t.Errorf("want exit 0, and STOPPED on both sides:\n%v", r)
	}
	want := &Failback{LME: LME{Epoch: 10, Offset: new(int64(6))}, LMEFrom: "__mirror_state", Truncates: Mirror, AlignedTo: 6, TruncateTo: 6}
	if diff := cmp.Diff(want, p.Failback); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestDecemberFailureIsANo(t *testing.T) {
	r := run(t, december+"failed/a", december+"failed/b")
	if r.ExitStatus() != 1 || !strings.Contains(r.String(), "as FAILED: boom") || r.Partitions[0].Failback != nil {
		t.Errorf("want exit 1 with the stored error, and no LME:\n%v", r)
	}
}
