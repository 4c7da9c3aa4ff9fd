package history

import (
	"io"
	"testing"

	"mirrorsim/model/id"
)

func TestABatchHasTheTimeOfItsFirstAppend(t *testing.T) {
	line := func(us, node, from, originEvent string) string {
		return `{"us":` + us + `,"kind":"appended","node":"` + node + `","partition":"t-0","leader_epoch":0,"origin":"` + from + `",` +
			`"batch":{"base_offset":0,"last_offset":0,"leader_epoch":0,"crc":1,"records":[[1,1]],` +
			`"origin":{"event":` + originEvent + `,"node":"a0"}}}`
	}
	events, _, err := read(header, created,
		line("20", "a0", "client", "1"),
		line("30", "a0", "client", "2"),
		line("40", "b0", "mirror", "1"),
		line("50", "b0", "mirror", "2"),
		line("60", "b0", "mirror", "99"))
	if err != io.EOF {
		t.Fatal(err)
	}
	for i, want := range []id.Duration{20, 30, 20, 30, 0} {
		if got := events[i+1].Batch.Origin.At; got != want {
			t.Errorf("the batch of event %d has timestamp %d, want %d", i+1, got, want)
		}
	}
}
