package wire

// The model sends every MirrorAction as MirrorTopics, but the KIP has a request for each. The APIs in this file name those requests and
// their responses. No Body has one as its API.

// firstActionAPI leaves room for more messages, because histories are hashed with these numbers.
const firstActionAPI API = 200

// namedAction is a MirrorAction under one of its names.
type namedAction struct {
	name   string
	action MirrorAction
}

// namedActions begins with each action at its own number. A name keeps its own API, so that a scenario prints as it was written.
var namedActions = [...]namedAction{
	{actionNames[StartMirrorTopics], StartMirrorTopics},
	{actionNames[StopMirrorTopics], StopMirrorTopics},
	{actionNames[PauseMirrorTopics], PauseMirrorTopics},
	{actionNames[ResumeMirrorTopics], ResumeMirrorTopics},
	{actionNames[RecoverMirrorTopics], RecoverMirrorTopics},
	{"AddTopicsToMirror", StartMirrorTopics},
	{"RemoveTopicsFromMirror", StopMirrorTopics},
}

// ActionMessages returns the request and the response of each MirrorAction, under the names of both KIP texts.
func ActionMessages() []API {
	list := make([]API, 2*len(namedActions))
	for i := range list {
		list[i] = firstActionAPI + API(i)
	}
	return list
}

// narrowed returns the action that a stands for, if a is one of ActionMessages.
func (a API) narrowed() (namedAction, bool) {
	if a < firstActionAPI || int(a-firstActionAPI)/2 >= len(namedActions) {
		return namedAction{}, false
	}
	return namedActions[(a-firstActionAPI)/2], true
}

func (a MirrorAction) request() API { return firstActionAPI + 2*API(a) }

// MessageOf returns the API that names b most exactly: that of its action if it has one, otherwise b.API().
func MessageOf(b Body) API {
	switch b := b.(type) {
	case *MirrorTopicsRequest:
		return b.Action.request()
	case *MirrorTopicsResponse:
		return b.Action.request() + 1
	}
	return b.API()
}

// Covers reports whether b is a message of this API. MirrorTopics covers every action.
func (a API) Covers(b Body) bool {
	if x, ok := a.narrowed(); ok {
		return MessageOf(b) == x.action.request()+a%2
	}
	return a == b.API()
}
