package faults

import (
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/setting"
)

// pollMargin is the time that an empty fetch needs beyond fetch-max-wait, if it meets a slow broker on its way and back.
const pollMargin = id.Second

// IdleFetchesTimeOut reports whether a leader can hold an empty fetch until its sender gives up. A mirror then fails because of the
// settings, and not because of the protocol or an outage.
func IdleFetchesTimeOut(s *setting.Settings) bool {
	return max(s.FetchDeadline(s.FetchMaxWait), node.ResponseTimeout) < s.FetchMaxWait+pollMargin
}
