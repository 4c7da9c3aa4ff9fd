package about

import (
	"testing"

	"mirrorsim/model/wire"
)

func TestName(t *testing.T) {
	for code, want := range map[wire.Code]string{wire.ReadOnlyTopic: "READ_ONLY_TOPIC", 200: "model error code 200"} {
		if got := CodeName(code); got != want {
			t.Errorf("Name(%d) = %s, want %s", code, got, want)
		}
	}
}
