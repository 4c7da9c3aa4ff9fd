package audit

import (
	"strings"
	"testing"
)

func TestAFailbackFailsTheAuditOnlyIfItLosesRecords(t *testing.T) {
	const three = "0@0:a=1 1@0:b=1 2@0:c=1"
	nothingMirrored := LME{Epoch: -1}
	for name, c := range map[string]struct {
		source, mirror  string
		lme             LME
		discarded, lost int64
	}{
		"nothing is removed":               {three, three, LME{}, 0, 0},
		"the mirror has all of them":       {three, three, nothingMirrored, 3, 0},
		"it has those above an offset":     {three, three, LME{Offset: new(int64(1))}, 2, 0},
		"it has the rest of a batch":       {"0@0:a=1,b=1,c=1", "0@0:a=1,b=1,c=1", LME{Offset: new(int64(1))}, 3, 0},
		"only the source has compacted":    {"0@0:_,b=1,a=2", "0@0:a=1,b=1,a=2", nothingMirrored, 2, 0},
		"the mirror lags":                  {three, "0@0:a=1 1@0:b=1", LME{}, 1, 1},
		"it lags and has some of them":     {three, "0@0:a=1 1@0:b=1", nothingMirrored, 3, 1},
		"it has deleted a truncated one":   {three, "|1 1@0:b=1 2@0:c=1", nothingMirrored, 3, 1},
		"the source takes its log start":   {three, "|2 2@0:c=1", LME{}, 0, 2},
		"it has compacted a truncated one": {"0@0:a=1,b=1,a=2", "0@0:_,b=1,a=2", nothingMirrored, 3, 1},
		"it has compacted one that stays":  {"0@0:a=1,b=1,a=2 3@0:c=1", "0@0:_,b=1,a=2 3@0:c=1", LME{Offset: new(int64(3))}, 1, 0},
	} {
		t.Run(name, func(t *testing.T) {
			source, mirror := writeLog(t, c.source), writeLog(t, c.mirror)
			if r := run(t, source, mirror); r.ExitStatus() != 0 {
				t.Fatalf("without an LME:\n%v", r)
			}
			r, err := Run(t.Context(), source, mirror, Options{LME: map[string]LME{"": c.lme}})
			check(t, err)
			if f := r.Partitions[0].Failback; f.Discarded != c.discarded || f.Lost != c.lost {
				t.Errorf("%d discarded and %d lost, want %d and %d", f.Discarded, f.Lost, c.discarded, c.lost)
			}
			exit, verdict := 0, "YES: "
			if c.lost > 0 {
				exit, verdict = 1, "NO: a failback would remove "+plural(c.lost, "record")
			}
			if r.ExitStatus() != exit || r.Consistent != (exit == 0) || !strings.HasPrefix(r.String(), verdict) {
				t.Errorf("exit %d and consistent=%t, want exit %d and %q:\n%v", r.ExitStatus(), r.Consistent, exit, verdict, r)
			}
		})
	}
}
