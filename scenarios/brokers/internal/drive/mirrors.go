package drive

import (
	"cmp"
	"context"
	"maps"
	"strings"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// patterns returns a list of names or patterns that selects only this run's topics or groups.
func (r *Run) patterns(entries []string) string {
	var list []string
	for _, entry := range entries {
		if strings.Contains(entry, "|") {
			entry = "(" + entry + ")"
		}
		list = append(list, r.Prefix+strings.TrimPrefix(entry, "^"))
	}
	return strings.Join(list, ",")
}

func (r *Run) createMirror(ctx context.Context, m *format.Mirror, source string) error {
	config := map[string]string{
		"topics.exclude":           r.patterns(m.Exclude),
		"groups.include":           cmp.Or(r.patterns(m.Groups), r.Prefix+".*"),
		"groups.exclude":           r.patterns(m.NoGroups),
		"topic.properties.exclude": strings.Join(m.ExcludeConfigs, ","),
	}
	maps.DeleteFunc(config, func(_, value string) bool { return value == "" })
	config["topics.include"] = r.patterns(m.Include) // even if it is empty, because the default mirrors every topic
	err := r.sites[m.To].CreateMirror(ctx, r.name(m.Name), r.sites[source].Cluster, config)
	if err == nil {
		r.sources[on{m.Name, m.To}] = source
	}
	return err
}

func (r *Run) requestMirror(ctx context.Context, a *format.CreateMirror) error {
	h, m := r.history, r.Scenario.FindMirror(a.Mirror)
	source := cmp.Or(a.From, m.From)
	mirror := h.mirror(m.Name)
	call := h.request(format.TP{Cluster: m.To}, typed.AdminCalled{Request: event.AdminRequest(wire.CreateMirror), Mirror: mirror})
	call.carries(typed.MirrorValue{Stage: event.Requested, Op: call.op, Mirror: mirror, Source: h.cluster(source)})
	return call.done(r.createMirror(ctx, m, source))
}

func (r *Run) deleteMirror(ctx context.Context, s *site, name string) error {
	call := r.history.request(format.TP{Cluster: s.Name},
		typed.AdminCalled{Request: event.AdminRequest(wire.DeleteMirror), Mirror: r.history.mirror(name)})
	_, err := s.Mirrors(ctx, "--delete", "--mirror", r.name(name))
	maps.DeleteFunc(r.desired, func(t on, d desire) bool { return err == nil && t.cluster == s.Name && d.mirror == name })
	return call.done(err)
}

var mirrorRequests = map[format.Request]struct {
	action wire.MirrorAction
	wants  record.Desired
}{
	format.StartTopics:   {wire.StartMirrorTopics, record.WantMirroring},
	format.StopTopics:    {wire.StopMirrorTopics, record.WantStopped},
	format.PauseTopics:   {wire.PauseMirrorTopics, record.WantPaused},
	format.ResumeTopics:  {wire.ResumeMirrorTopics, record.WantMirroring},
	format.RecoverTopics: {action: wire.RecoverMirrorTopics}, // leaves the desired state as it is
}

func (r *Run) operate(ctx context.Context, s *site, a *format.Operate) error {
	request := mirrorRequests[a.Request]
	var calls []adminCall
	for _, topic := range a.Topics {
		calls = append(calls, r.history.request(format.TP{Cluster: s.Name, Topic: topic},
			typed.AdminCalled{Request: event.AdminRequest(request.action), Mirror: r.history.mirror(a.Mirror.Name)}))
	}
	_, err := s.Mirrors(ctx, "--"+a.Keyword(), "--mirror", r.name(a.Mirror.Name), "--topics", r.patterns(a.Topics))
	for i, call := range calls {
		if call.done(err) == nil && a.Request != format.RecoverTopics {
			r.desired[on{a.Topics[i], s.Name}] = desire{a.Mirror.Name, request.wants}
		}
	}
	return err
}
