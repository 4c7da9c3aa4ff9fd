package record

import (
	"encoding/hex"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/model/id"
)

func TestMirrorStateBytes(t *testing.T) {
	const key = " 0001 37 00000000000000000000000000000003 00000002"
	for _, c := range []struct {
		state      MirrorState
		key, value string
	}{
		{MirrorState{Kind: LastMirroredEpochs, Epoch: 11, Offset: 258}, "0001" + key,
			"0000 0000000b 0000000000000102 00000004 00000005 01640c 00000006 0000000000000008"},
		{MirrorState{Kind: MirrorPartitionState, State: EpochFencing, Attempts: 3, Aligned: 9, Agreed: true}, "0000" + key,
			"0000 01 00000004 00000005 00 0003 ff 016419 00000006 0000000000000008 00000000 0000000000000009 01"},
		{MirrorState{Kind: LastMirroredEpochs, Tombstone: true}, "0001" + key, ""},
	} {
		s := c.state
		s.Mirror, s.Partition, s.LeaderEpoch, s.StateEpoch, s.Run, s.Life = 7, id.Partition{Topic: 3, Index: 2}, 4, 5, 6, 8
		b := NewStates([]MirrorState{s})
		var r kmsg.Record
		if err := r.ReadFrom(b.AppendV2(nil)[headerSize:]); err != nil {
			t.Fatal(err)
		}
		got, want := hex.EncodeToString(r.Key)+"/"+hex.EncodeToString(r.Value), strings.ReplaceAll(c.key+"/"+c.value, " ", "")
		if got != want || (r.Value == nil) != s.Tombstone {
			t.Errorf("%+v (null value: %v):\n got %s\nwant %s", s, r.Value == nil, got, want)
		}
		if n := testing.AllocsPerRun(10, func() { b.Intact() }); n != 0 {
			t.Errorf("%+v: checking the CRC allocates %v times", s, n)
		}
	}
}
