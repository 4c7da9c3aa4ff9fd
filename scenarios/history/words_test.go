package history

import (
	"testing"

	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestAConfigIsReadByAnyOfItsNames(t *testing.T) {
	for _, name := range []string{"mirror.unclean.leader.election.enable", "mirror.support.unclean.leader.election"} {
		if got, bad := configWords.take(quoted(nil, name), new(names)); bad != nil || got != int64(record.MirrorUncleanElection) {
			t.Errorf("%s is read as config %d, refusal %v", name, got, bad)
		}
	}
}

func TestAStopIsReadByItsNameInEitherText(t *testing.T) {
	for _, name := range []string{"StopMirrorTopics", "RemoveTopicsFromMirror"} {
		if got, bad := adminWords.take(quoted(nil, name), new(names)); bad != nil || got != int64(wire.StopMirrorTopics) {
			t.Errorf("%s is read as request %d, refusal %v", name, got, bad)
		}
	}
}
