package kip1279

import (
	"slices"
	"testing"
)

var allRequests = []Request{StartTopics, StopTopics, PauseTopics, ResumeTopics}

func topicIn(desired Desired, states ...State) Topic {
	return Topic{Exists: true, Desired: desired, States: states}
}

// topicOfAnotherMirror has no state in the request's mirror.
func topicOfAnotherMirror(desired Desired) Topic {
	return Topic{Exists: true, Desired: desired, OtherMirror: true, States: []State{Unknown}}
}

var missingTopic = Topic{Desired: NotMirrored}

func TestDesiredStateAfterARequest(t *testing.T) {
	for request, want := range map[Request]Desired{
		StartTopics: WantMirroring, StopTopics: WantStopped, PauseTopics: WantPaused, ResumeTopics: WantMirroring,
	} {
		if got := request.Desired(); got != want {
			t.Errorf("%s: got %s, want %s", request, got, want)
		}
	}
}

// Each row has the results of a start, a stop, a pause and a resume under start-stop.
func TestResultOfEachRequest(t *testing.T) {
	const taken, foreign, unknown = TopicAlreadyInMirror, TopicNotInMirror, UnknownTopicOrPartition
	for _, c := range []struct {
		name  string
		topic Topic
		want  [4]Code
	}{
		{"missing", missingTopic, [4]Code{OK, unknown, unknown, unknown}},
		{"in no mirror", topicIn(NotMirrored, Unknown), [4]Code{OK, foreign, foreign, foreign}},
		{"mirroring", topicIn(WantMirroring, Mirroring, Mirroring), [4]Code{taken, OK, OK, TopicNotPaused}},
		{"one partition is not mirroring", topicIn(WantMirroring, Mirroring, Preparing), [4]Code{taken, OK, InvalidMirrorState, TopicNotPaused}},
		{"paused", topicIn(WantPaused, Paused), [4]Code{TopicNotStopped, OK, TopicAlreadyPaused, OK}},
		{"stopped", topicIn(WantStopped, Stopped), [4]Code{OK, OK, TopicBeingStopped, TopicNotPaused}},
		{"mirroring in another mirror", topicOfAnotherMirror(WantMirroring), [4]Code{taken, foreign, foreign, foreign}},
		{"paused in another mirror", topicOfAnotherMirror(WantPaused), [4]Code{taken, foreign, foreign, foreign}},
		{"stopped in another mirror", topicOfAnotherMirror(WantStopped), [4]Code{taken, foreign, foreign, foreign}},
	} {
		t.Run(c.name, func(t *testing.T) {
			for i, request := range allRequests {
				if got := StartStop().Requests.Validate(request, c.topic); got != c.want[i] {
					t.Errorf("%s: got %s, want %s", request, got, c.want[i])
				}
			}
		})
	}
}

func TestResultsThatDependOnTheRevision(t *testing.T) {
	for _, c := range []struct {
		name, revision string
		request        Request
		topic          Topic
		want           Code
	}{
		{"a start does not create the topic", "add-remove", StartTopics, missingTopic, UnknownTopicOrPartition},
		{"a start of an existing topic", "add-remove", StartTopics, topicIn(NotMirrored, Unknown), OK},
		{"a stop of a paused topic", "add-remove", StopTopics, topicIn(WantPaused, Paused, Paused), TopicAlreadyPaused},
		{"a stop of a partly paused topic", "add-remove", StopTopics, topicIn(WantPaused, Paused, Pausing), InvalidMirrorState},
		{"a second stop before the first takes effect", "add-remove", StopTopics, topicIn(WantStopped, Mirroring), InvalidMirrorState},
		{"any mirror may start a stopped topic", "aligned", StartTopics, topicOfAnotherMirror(WantStopped), OK},
		{"no mirror may start another's active topic", "aligned", StartTopics, topicOfAnotherMirror(WantMirroring), TopicAlreadyInMirror},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := revisions[c.revision].Requests.Validate(c.request, c.topic); got != c.want {
				t.Errorf("%s: got %s, want %s", c.revision, got, c.want)
			}
		})
	}
}

func TestStopNeedsEveryPartitionInAnAllowedState(t *testing.T) {
	for name, allowed := range map[string][]State{
		"add-remove": {Mirroring}, "start-stop": allStates, "aligned": {Mirroring, Paused}, "hardened": allStates,
	} {
		for _, first := range allStates {
			for _, second := range allStates {
				code := revisions[name].Requests.Validate(StopTopics, topicIn(WantMirroring, first, second))
				if want := slices.Contains(allowed, first) && slices.Contains(allowed, second); (code == OK) != want {
					t.Errorf("%s: a stop in %s and %s returns %s", name, first, second, code)
				}
			}
		}
	}
}

// The prototype's precheck admits a request only once every partition has reached the desired state that the request changes.
func TestPrecheck(t *testing.T) {
	for _, c := range []struct {
		name     string
		topic    Topic
		admitted []Request
	}{
		{"missing", missingTopic, []Request{StartTopics}},
		{"in no mirror", topicIn(NotMirrored, Unknown), []Request{StartTopics}},
		{"starting", topicIn(WantMirroring, Unknown), nil},
		{"partly started", topicIn(WantMirroring, Mirroring, Preparing), nil},
		{"mirroring", topicIn(WantMirroring, Mirroring, Mirroring), []Request{StopTopics, PauseTopics}},
		{"partly paused", topicIn(WantPaused, Paused, Mirroring), []Request{StopTopics}},
		{"pause not yet seen", topicIn(WantPaused, Mirroring), []Request{StopTopics}},
		{"paused", topicIn(WantPaused, Paused, Paused), []Request{StopTopics, ResumeTopics}},
		{"resume not yet seen", topicIn(WantMirroring, Paused), []Request{StopTopics}},
		{"stop not yet seen", topicIn(WantStopped, Mirroring), nil},
		{"partly stopped", topicIn(WantStopped, Stopped, Stopping), nil},
		{"stopped, or without a state", topicIn(WantStopped, Stopped, Unknown), []Request{StartTopics}},
	} {
		t.Run(c.name, func(t *testing.T) {
			for _, request := range allRequests {
				if got := Aligned().Requests.Precheck(request, c.topic); got != slices.Contains(c.admitted, request) {
					t.Errorf("aligned: Precheck(%s) = %t", request, got)
				}
				if !StartStop().Requests.Precheck(request, c.topic) {
					t.Errorf("start-stop has no precheck, but refuses %s", request)
				}
			}
		})
	}
}

func TestPrecheckAdmitsARepeatedStopIfAnyStateMayBeStopped(t *testing.T) {
	rules := RequestRules{CanStop: StopInAnyState, ChecksWholeRequest: true}
	if !rules.Precheck(StopTopics, topicIn(WantStopped, Stopped)) {
		t.Error("the stop is refused")
	}
}
