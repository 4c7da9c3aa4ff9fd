package controller_test

import (
	"testing"

	"github.com/google/go-cmp/cmp/cmpopts"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// exceptMirrorName leaves the value of mirror.name to the test below.
var exceptMirrorName = cmpopts.IgnoreFields(record.MirrorTopicRecord{}, "MirrorName")

func TestControllerStoresMirrorName(t *testing.T) {
	for _, c := range []struct {
		action   wire.MirrorAction
		topic    id.Topic
		revision string
		want     *string
	}{
		{wire.StartMirrorTopics, none, "start-stop", new("m")},
		{wire.PauseMirrorTopics, mirroring, "start-stop", new("m.paused")},
		{wire.ResumeMirrorTopics, paused, "start-stop", new("m")},
		{wire.StopMirrorTopics, mirroring, "start-stop", new("m.stopped")},
		{wire.StopMirrorTopics, mirroring, "add-remove", new("m.removed")},
		{wire.StopMirrorTopics, mirroring, "aligned", nil},
	} {
		r := active(t, mirrored(), "revision="+c.revision, "state-check=desired")
		before := len(r.records())
		call[*wire.MirrorTopicsResponse](r, a, x, &wire.MirrorTopicsRequest{Action: c.action, Mirror: 1, Topics: []id.Topic{c.topic}})
		equal(t, c.action.String(), written(r, before)[0].(*record.MirrorTopicRecord).MirrorName, c.want)
	}
}
