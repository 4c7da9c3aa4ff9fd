package kiptext

import (
	"reflect"
	"strings"
	"testing"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
)

func TestANewLeaderStoresWhatItInherits(t *testing.T) {
	failed := leader.Record{
		State:    kip1279.Failed,
		Previous: kip1279.Mirroring,
		Run:      1,
		Reason:   leader.SourceUnreachable,
		Attempts: 2,
		Recovery: 1,
	}
	failedEarly := failed
	failedEarly.Previous = kip1279.Preparing
	mirroring := leader.Record{State: kip1279.Mirroring, Run: 1, Attempts: 2, Recovery: 1}
	for _, c := range []struct {
		inherited leader.Record
		requests  int32 // for a recovery, so far
		change    func(*leader.Record)
		want      string // or "" if the write is right
	}{
		{failed, 1, func(*leader.Record) {}, ""},
		{failed, 1, func(r *leader.Record) { r.Attempts = -1 }, "attempts=-1 after attempts=2"},
		{failed, 1, func(r *leader.Record) { r.Attempts = 0 }, "attempts=0 after attempts=2"},
		{failed, 1, func(r *leader.Record) { r.Reason = leader.SourceDeleted }, "again with the reason"},
		{failed, 1, func(r *leader.Record) { r.Recovery = 0 }, "recovery=0, but has read 1"},
		{failed, 1, func(r *leader.Record) { r.Recovery = 2 }, "the last request is 1"},
		{failed, 2, func(r *leader.Record) { r.Recovery, r.Attempts = 2, 0 }, "takes recovery request 2, but stores FAILED again"},
		{failed, 1, func(r *leader.Record) { r.Aligned = true }, ""},
		{failedEarly, 1, func(r *leader.Record) { r.Aligned = true }, "PREPARING has not finished"},
		{mirroring, 1, func(r *leader.Record) { r.Attempts = 0 }, ""},
		{mirroring, 1, func(r *leader.Record) { r.Attempts = 3 }, "attempts=3 after attempts=2"},
		{mirroring, 1, func(r *leader.Record) { r.Reason = leader.CorruptBatch }, "only FAILED has one"},
		{mirroring, 1, func(r *leader.Record) { r.Run = 2 }, "the number rises at PREPARING"},
		{mirroring, 1, func(r *leader.Record) { r.LeaderEpoch = 2 }, "with leader epoch 2"},
		{mirroring, 1, func(r *leader.Record) { r.StateEpoch = 9 }, "stateEpoch=9"},
		{mirroring, 1, func(r *leader.Record) { r.Aligned = true }, "PREPARING has not finished"},
		{mirroring, 1, func(r *leader.Record) { r.SourceEpoch = 9 }, "sourceEpoch=9"},
		{mirroring, 1, func(r *leader.Record) { r.SourceCreatedAt = 9 }, "sourceCreatedAt=9"},
	} {
		options, err := protocol.Revision("start-stop")
		if err != nil {
			t.Fatal(err)
		}
		m := NewMonitor("start-stop", &options)
		view := leader.View{Desired: kip1279.WantMirroring, Recovery: c.requests}
		read := leader.Output{Commands: []leader.Command{{Kind: leader.ReadState}}}
		if err := m.Observe(leader.Input{Kind: leader.Elected, Config: &leader.Config{RetryAttempts: 10}, View: view}, read); err != nil {
			t.Fatal(err)
		}
		stored := c.inherited
		c.change(&stored)
		write := leader.Output{Commands: []leader.Command{{Kind: leader.WriteState, Record: &stored}}}
		err = m.Observe(leader.Input{Kind: leader.ReadState, Record: &c.inherited, View: view}, write)
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("storing %+v: got %v, want %q", stored, err, c.want)
		}
	}
}

// A new field of the record needs a check, or a reason why the leader's value does not matter.
func TestEveryFieldOfARecordIsChecked(t *testing.T) {
	unchecked := map[string]string{"Previous": "the coordinator sets it", "Intact": "these revisions do not store it"}
	options, err := protocol.Revision("start-stop")
	if err != nil {
		t.Fatal(err)
	}
	for field := range reflect.TypeFor[leader.Record]().Fields() {
		m := NewMonitor("start-stop", &options)
		m.view.Desired, m.known, m.record = kip1279.WantMirroring, true, leader.Record{State: kip1279.Mirroring}
		stored := m.record
		switch v := reflect.ValueOf(&stored).Elem().FieldByIndex(field.Index); {
		case v.CanInt():
			v.SetInt(7)
		case v.Kind() == reflect.Bool:
			v.SetBool(true)
		default:
			v.SetString(string(kip1279.Stopped))
		}
		refused := m.command(leader.Command{Kind: leader.WriteState, Record: &stored}) != nil
		if reason := unchecked[field.Name]; refused == (reason != "") {
			t.Errorf("a wrong %s: refused is %t, and the reason for no check is %q", field.Name, refused, reason)
		}
	}
}
