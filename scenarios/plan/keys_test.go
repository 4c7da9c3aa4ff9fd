package plan

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
)

// everyMapping is a failover with one mapping of each kind. <KIND> marks where keys can be added.
const everyMapping = `{<plan> plan: keys, protocol: aligned,
clusters: {east: {<cluster>}, west: {}},
mirrors: {out: {<mirror> name: dr, from: east, to: west}, back: {name: dr, from: west, to: east}},
topics: {
  t: {<topic> mirror: out, partitions: {0: {<partition> state: PAUSED,
    east: {replicas: [1, 2], log-start: 100, end: 1030}, west: {<side> replicas: [11, 12], log-start: 100, end: 1000}}}},
  u: {mirror: out, partitions: {0: {state: PAUSED,
    east: {replicas: [1], log-start: 0, end: 0}, west: {replicas: [11], log-start: 0, end: 0}}}}},
groups: {g: {<group> offsets: {t: {0: {east: {<commit> offset: 990}, west: 900}}}}, other: {offsets: {u: {0: {east: 0, west: 0}}}}},
producers: {app: {<producer> cluster: east, topics: t, rate: 10}, idle: {cluster: east, topics: u, rate: 0}},
steps: [{<step> wait: 2s}, {stop: {<request> mirror: out}}, {wait-for-state: {<wait> mirror: out, state: STOPPED}},
  {move-producers: {<move-producers> to: west}}, {move-groups: {<move-groups> to: west}}, wait: 1s]}
`

var mappingKinds = []string{
	"plan", "cluster", "mirror", "topic", "partition", "side", "group", "commit", "producer",
	"step", "request", "wait", "move-producers", "move-groups",
}

// parseEdited replaces pairs of strings in everyMapping. What replaces a marker is added to its mapping.
func parseEdited(t *testing.T, pairs []string) (*Plan, error) {
	t.Helper()
	text := everyMapping
	for pair := range slices.Chunk(pairs, 2) {
		if !strings.Contains(text, pair[0]) {
			t.Fatalf("the plan lacks %q", pair[0])
		}
		text = strings.Replace(text, pair[0], pair[1]+when(pair[0][0] == '<', ", "+pair[0]), 1)
	}
	for _, kind := range mappingKinds {
		text = strings.Replace(text, "<"+kind+">", "", 1)
	}
	return Parse("keys.yaml", []byte(text))
}

// keyEffect shows that a key matters: the answer differs between the setup alone and the setup with the change.
type keyEffect struct{ setup, change []string }

func edit(pairs ...string) []string { return pairs }

func lastStep(step string) []string { return edit("wait: 1s]", step+", wait: 1s]") }

func topicConfig(cluster, entry string) []string {
	return edit("<topic>", "configs: {"+cluster+": {"+entry+"}}")
}

// Setups that several keys share.
var (
	mirroring     = edit("state: PAUSED", "state: MIRRORING", "state: PAUSED", "state: MIRRORING")
	afterSync     = slices.Concat(mirroring, edit("wait: 2s", "wait: 2m"))
	withFailback  = lastStep("start: {mirror: back}, wait-for-lag: {mirror: back}")
	afterFailover = slices.Concat(edit(
		"state: PAUSED", "state: STOPPED, mirrored-end: 950",
		"cluster: east, topics: t", "cluster: west, topics: t",
		"[1, 2]", "[1, 2], epochs: {1: 0, 2: 500}",
	), withFailback)
	failedSource = edit(
		"state: PAUSED", "state: FAILED",
		"<cluster>", "reachable: false",
		"wait: 2s", "restore: east}, {wait-for-lag: {mirror: out, topics: t}",
	)
	underMinISR = slices.Concat(topicConfig("east", "min.insync.replicas: 2"), edit("[1, 2]", "[1, 2], isr: [1]"))
	westDown    = edit("west: {}", "west: {down: [11, 12]}", "[11], log", "[13], log", "wait: 2s", "restore: west}, {wait: 30s")
)

var keyEffects = map[string]keyEffect{
	"plan/measured":             {nil, edit("<plan>", "measured: 1m")},
	"plan/protocol":             {edit("<cluster>", "reachable: false", "PAUSED", "FAILED"), edit("aligned", "hardened")},
	"plan/set":                  {withFailback, edit("<plan>", "set: {marker: none}")},
	"plan/settings":             {afterSync, edit("<plan>", "settings: {metadata-refresh: 5s}")},
	"plan/ask":                  {nil, edit("<plan>", "ask: Q5")},
	"plan/unknown":              {nil, edit("<plan>", "unknown: a fact")},
	"cluster/offsets-retention": {edit("wait: 2s", "wait: 2m"), edit("west: {}", "west: {offsets-retention: 1m}")},
	"cluster/down":              {nil, edit("<cluster>", "down: all")},
	"cluster/reachable":         {mirroring, edit("<cluster>", "reachable: false")},

	"mirror/name":           {slices.Concat(edit("aligned", "start-stop"), withFailback), edit("name: dr", "name: another")},
	"mirror/groups":         {afterSync, edit("<mirror>", "groups: other")},
	"mirror/exclude-groups": {afterSync, edit("<mirror>", "exclude-groups: g")},
	"mirror/throughput":     {mirroring, edit("<mirror>", "throughput: 1")},
	"mirror/next-sync":      {mirroring, edit("<mirror>", "next-sync: 50s")},

	"topic/mirror": {
		edit("mirrors: {", "mirrors: {second: {from: east, to: west}, "),
		edit("u: {mirror: out", "u: {mirror: second"),
	},
	"topic/transactional":                   {nil, edit("<topic>", "transactional: true")},
	"topic/configs":                         {nil, topicConfig("east", "cleanup.policy: compact")},
	"config/cleanup.policy":                 {topicConfig("east", "cleanup.policy: delete"), edit("delete", "compact")},
	"config/min.insync.replicas":            {underMinISR, edit("replicas: 2", "replicas: 1")},
	"config/unclean.leader.election.enable": {edit("[1, 2]", "[1, 2], isr: [1]"), topicConfig("east", "unclean.leader.election.enable: true")},
	"config/mirror.unclean.leader.election.enable": {slices.Concat(edit("[1, 2]", "[1, 2], isr: [1]"), withFailback),
		topicConfig("east", "mirror.unclean.leader.election.enable: true")},
	"config/mirror.support.unclean.leader.election": {slices.Concat(edit("[1, 2]", "[1, 2], isr: [1]"), withFailback),
		topicConfig("east", "mirror.support.unclean.leader.election: true")},
	"config/remote.storage.enable": {withFailback, topicConfig("east", "remote.storage.enable: true")},

	"partition/east":                {nil, edit("east: {replicas: [1, 2], log-start: 100, end: 1030}", "east: unknown")},
	"partition/west":                {nil, edit(", west: {<side> replicas: [11, 12], log-start: 100, end: 1000}", "")},
	"partition/state":               {nil, mirroring},
	"partition/reason":              {failedSource, edit("<partition>", "reason: corrupt-batch")},
	"partition/lag":                 {edit("<partition>", "lag: 30, lag-age: 0s"), edit("lag: 30", "lag: 500")},
	"partition/lag-age":             {edit("<partition>", "lag: 500, lag-age: 0s"), edit("lag-age: 0s", "lag-age: 1m")},
	"partition/mirrored-end":        {afterFailover, edit("mirrored-end: 950", "mirrored-end: 900")},
	"partition/last-mirrored-epoch": {afterFailover, edit("<partition>", "last-mirrored-epoch: 1")},

	"side/replicas": {edit("west: {}", "west: {down: [13]}"), edit("[11, 12]", "[13]")},
	"side/isr":      {topicConfig("west", "min.insync.replicas: 2"), edit("<side>", "isr: [11]")},
	"side/elr":      {slices.Concat(westDown, edit("<side>", "isr: [], elr: [11]")), edit("elr: [11]", "elr: []")},
	"side/leader-epoch": {edit("aligned", "start-stop", "[1, 2]", "[1, 2], epochs: {40: 0}", "wait: 2s", "move-groups: {to: west}"),
		edit("<side>", "leader-epoch: 2")},
	"side/epochs":             {edit("[1, 2]", "[1, 2], epochs: {1: 0, 3: 990}"), edit("<side>", "epochs: {1: 0}")},
	"side/log-start":          {nil, edit("log-start: 100, end: 1000", "log-start: 995, end: 1000")},
	"side/end":                {nil, edit("end: 1000", "end: 1010")},
	"side/high-watermark":     {slices.Concat(underMinISR, mirroring), edit("end: 1030", "end: 1030, high-watermark: 1010")},
	"side/last-stable-offset": {nil, edit("<side>", "last-stable-offset: 500")},
	"side/age":                {nil, edit("end: 1030", "end: 1030, age: 1m")},

	"group/active":    {nil, edit("<group>", "active: false")},
	"group/idle":      {edit("<group>", "active: false"), edit("<group>", "idle: 200h")},
	"group/reset":     {edit("west: 900", "west: none"), edit("<group>", "reset: latest")},
	"group/cluster":   {nil, edit("<group>", "cluster: west")},
	"group/rate":      {edit("<group>", "active: true"), edit("<group>", "rate: 0")},
	"group/offsets":   {nil, edit("west: 900", "west: 800")},
	"commit/offset":   {edit("<group>", "active: false"), edit("offset: 990", "offset: 950")},
	"commit/position": {edit("<group>", "active: false"), edit("<commit>", "position: 995")},
	"commit/epoch":    {edit("west: 900", "west: {offset: 900, epoch: 0}", "<side>", "leader-epoch: 10"), edit("epoch: 0", "epoch: 99")},

	"producer/cluster":       {afterFailover, edit("cluster: west, topics: t", "cluster: east, topics: t")},
	"producer/topics":        {nil, edit("topics: t, rate", "topics: u, rate")},
	"producer/rate":          {nil, edit("rate: 10", "rate: 20")},
	"producer/acks":          {underMinISR, edit("<producer>", "acks: 1")},
	"producer/transactional": {nil, edit("<producer>", "transactional: true")},

	"step/takes":          {nil, edit("<step>", "takes: 1m")},
	"step/wait":           {nil, edit("wait: 2s", "wait: 3s")},
	"step/stop-producers": {nil, edit("wait: 2s", "stop-producers: app, takes: 2s")},
	"step/stop-groups":    {afterSync, edit("wait: 2m", "stop-groups: g}, {wait: 119s")},
	"step/reset-offsets":  {nil, edit("{move-groups:", "{reset-offsets: {cluster: west, to: earliest}}, {move-groups:")},
	"step/move-producers": {nil, lastStep("move-producers: {to: east}")},
	"step/move-groups":    {nil, lastStep("move-groups: {to: east}")},
	"step/start":          {nil, withFailback},
	"step/stop":           {withFailback, lastStep("stop: {mirror: back}")},
	"step/pause":          {afterSync, edit("wait: 2m", "pause: {mirror: out}}, {wait: 119s")},
	"step/resume":         {nil, edit("wait: 2s", "resume: {mirror: out}, takes: 2s")},
	"step/recover":        {edit("PAUSED", "FAILED"), edit("wait: 2s", "recover: {mirror: out, topics: t}}, {wait: 1s")},
	"step/wait-for-lag":   {nil, edit("wait: 2s", "wait-for-lag: {mirror: out}")},
	"step/wait-for-state": {nil, edit("wait: 2s", "wait-for-state: {mirror: out, state: FAILED}")},
	"step/restore":        {edit("<cluster>", "down: all", "wait: 2s", "wait: 15s"), edit("wait: 15s", "restore: east, takes: 15s")},

	"request/mirror": {
		slices.Concat(withFailback, lastStep("pause: {mirror: back}")),
		edit("pause: {mirror: back}", "pause: {mirror: out}"),
	},
	"request/topics":           {nil, edit("<request>", "topics: u")},
	"wait/mirror":              {withFailback, edit("wait-for-lag: {mirror: back}", "wait-for-lag: {mirror: out}")},
	"wait/topics":              {edit("<request>", "topics: t"), edit("<wait>", "topics: t")},
	"wait/state":               {nil, edit("state: STOPPED", "state: PAUSED")},
	"wait/within":              {edit("state: STOPPED", "state: PAUSED"), edit("<wait>", "within: 1m")},
	"move-producers/producers": {nil, edit("<move-producers>", "producers: idle")},
	"move-producers/to":        {nil, edit("producers> to: west", "producers> to: east")},
	"move-groups/groups":       {nil, edit("<move-groups>", "groups: other")},
	"move-groups/to":           {nil, edit("groups> to: west", "groups> to: east")},
}

// checkedKeys only name something, or must agree with other keys. The change makes the parser refuse the plan.
var checkedKeys = map[string][]string{
	"plan/plan":           {"plan: keys", "plan: a b"},
	"mirror/from":         {"from: east", "from: west"},
	"mirror/to":           {"to: west", "to: east"},
	"side/leader":         {"<side>", "isr: [11], leader: 12"},
	"producer/idempotent": {"<producer>", "transactional: true, idempotent: false"},
}

// containers only hold other keys.
var containers = []string{"plan/clusters", "plan/mirrors", "plan/topics", "plan/groups", "plan/producers", "plan/steps", "topic/partitions"}

// faultKeys matter only with injected faults.
var faultKeys = map[string]keyEffect{"cluster/controllers": {edit("<wait>", "within: 1s"), edit("west: {}", "west: {controllers: 3}")}}

// answerOf returns the answers and their figures, without the assumptions and warnings, which repeat the file.
func answerOf(t *testing.T, pairs []string, o Options) string {
	t.Helper()
	p, err := parseEdited(t, pairs)
	if err != nil {
		t.Fatal(err)
	}
	r := answered(t, p, o)
	text := fmt.Sprint(r.Exit, named(r.Violations, func(v *Violation) string { return v.Property }),
		named(r.Risks, func(x *Risk) string { return fmt.Sprint(x.Question, x.Runs) }))
	for _, a := range r.Answers {
		text += fmt.Sprintln(a.Question, a.Answer, a.Totals, len(a.Unanswered))
		for _, i := range a.Items {
			text += when(i.CopiedAgain > 0, fmt.Sprintln("copied again:", i.CopiedAgain))
		}
	}
	return text
}

func TestEveryKeyCanChangeTheAnswer(t *testing.T) {
	testenv.Long(t)
	check := func(effects map[string]keyEffect, o Options) {
		for key, x := range effects {
			t.Run(key, func(t *testing.T) {
				if before := answerOf(t, x.setup, o); before == answerOf(t, slices.Concat(x.setup, x.change), o) {
					t.Errorf("the answer stays\n%s", before)
				}
			})
		}
	}
	check(keyEffects, Options{Count: 1})
	check(faultKeys, Options{Count: 200, Level: faults.Swarm})
	for key, change := range checkedKeys {
		if _, err := parseEdited(t, change); err == nil {
			t.Errorf("%s: %q is accepted", key, change[1])
		}
	}
}

// The parser lists the keys of a mapping when it meets an unknown one, so a new key fails here until its effect is shown.
func TestEveryKeyIsTried(t *testing.T) {
	keys := named(simulatedConfigs, func(k *string) string { return "config/" + *k })
	for _, kind := range mappingKinds {
		_, err := parseEdited(t, edit("<"+kind+">", "zzz: 1"))
		unknown, ok := errors.AsType[*format.SyntaxError](err)
		if !ok || unknown.Word != "zzz" || slices.Contains(unknown.Want, "...") {
			t.Fatalf("%s: %v", kind, err)
		}
		keys = append(keys, named(unknown.Want, func(k *string) string { return kind + "/" + *k })...)
	}
	for _, key := range keys {
		if keyEffects[key].change == nil && faultKeys[key].change == nil && checkedKeys[key] == nil && !slices.Contains(containers, key) {
			t.Errorf("no test shows that %s has an effect", key)
		}
	}
}
