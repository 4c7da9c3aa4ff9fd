package mirrortest

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

const idleCluster = "cluster A brokers=1\nwait 1s\n"

// noticesOf returns what f prints outside the test's log.
func noticesOf(f func()) string {
	var out strings.Builder
	announcements = &out
	defer func() { announcements = os.Stdout }()
	notices.Clear()
	f()
	return out.String()
}

func TestFuzzAnnouncesLostLines(t *testing.T) {
	const set = "stop-from=mirroring-or-paused"
	for name, c := range map[string]struct {
		lines  string
		option Option
		want   string // "" for silence
	}{
		"protocol line":    {"protocol aligned", nil, "ignores `protocol aligned` in s.scn, and runs it under Protocol(\"first\")"},
		"only overrides":   {"protocol aligned", Protocol("", set), "ignores `protocol aligned` in"},
		"set line":         {"protocol hardened\nset " + set, Protocol("hardened"), "ignores `set " + set + "` in"},
		"both lines":       {"protocol aligned\nset " + set, Protocol("hardened"), "ignores `protocol aligned` and `set " + set + "` in"},
		"set line alone":   {"set epoch-source=leader", nil, `pass Protocol("first", "epoch-source=leader")`},
		"leader":           {"protocol start-stop", Leader(leader.NewReference), `runs it under Protocol("hardened")`},
		"not for a leader": {"protocol first", Leader(leader.NewReference), `Protocol("first") matches the file, but this test cannot`},

		"no lines":         {"", nil, ""},
		"default revision": {"protocol first", nil, ""},
		"named revision":   {"protocol aligned", Protocol("hardened"), ""},
		"repeated set":     {"set " + set, Protocol("hardened", set), ""},
		"overridden set":   {"set " + set, Protocol("hardened", "stop-from=any"), ""},
		"redundant set":    {"set stop-from=any", Protocol("hardened"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			must(t, os.WriteFile("s.scn", []byte("scenario s\n"+c.lines+"\n"+idleCluster), 0o600))
			got := noticesOf(func() { newFuzzer(t, faults.Light, StartFrom("s.scn"), c.option) })
			if !strings.Contains(got, c.want) || c.want == "" && got != "" {
				t.Fatalf("got %q, want %q", got, c.want)
			}
			if advice := advisedProtocol.FindStringSubmatch(got); advice != nil {
				arguments := strings.Split(advice[1], `", "`)
				wantMatchesFile(t, "s.scn", Protocol(arguments[0], arguments[1:]...))
			}
		})
	}
}

var advisedProtocol = regexp.MustCompile(`pass Protocol\("(.*)"\)`)

// wantMatchesFile checks that Fuzz with the option runs a file under the file's own protocol, without a notice.
func wantMatchesFile(t *testing.T, path string, option Option) {
	t.Helper()
	s, err := format.ReadFile(path)
	must(t, err)
	want, err := runner.Choose(s, "", nil)
	must(t, err)
	var z *fuzzer
	notice := noticesOf(func() { z = newFuzzer(t, faults.Light, StartFrom(path), option) })
	if notice != "" || z.design.Config != want.Config {
		t.Errorf("the advice gives %s, want %s; notice: %q", z.design.Flags(), want.Flags(), notice)
	}
}

func TestAnUnusedStartFromIsAnnouncedOnce(t *testing.T) {
	const noPaths, onlyFuzz = "ignores a StartFrom that has no paths", "ignores StartFrom, which applies only to Fuzz"
	missing := StartFrom("missing.scn")
	offByOne := protocol.Rules{TruncationOffset: func(in protocol.TruncationInput) int64 { return in.Default + 1 }}
	for name, c := range map[string]struct {
		test func()
		want string
	}{
		"no paths":   {func() { newFuzzer(t, faults.Light, StartFrom()) }, noPaths},
		"one of two": {func() { newFuzzer(t, faults.Light, StartFrom(failback), StartFrom()) }, noPaths},
		"RunText":    {func() { RunText(t, "scenario s\n"+idleCluster, StartFrom()) }, onlyFuzz},
		"RunFile":    {func() { RunFile(t, failback, missing) }, onlyFuzz},
		"RunNamed":   {func() { RunNamed(t, "F1", missing) }, onlyFuzz},
		"Sweep":      {func() { Sweep(t, faults.None, Seeds(1), missing) }, onlyFuzz},
		"CheckRules": {func() { CheckRules(t, offByOne, WantViolation("log-matching"), missing) }, onlyFuzz},
	} {
		got := noticesOf(func() {
			c.test()
			c.test()
		})
		if strings.Count(got, c.want) != 1 {
			t.Errorf("%s: got %q, want %q once", name, got, c.want)
		}
	}
}

func TestTheLastRulesAndWantViolationApply(t *testing.T) {
	unused := protocol.Rules{TruncationOffset: func(protocol.TruncationInput) int64 { panic("called") }}
	RunFile(t, failback, Rules(unused), Rules(protocol.Rules{}))
	RunNamed(t, "two-way-patterns", Protocol("aligned"), WantViolation("log-matching"), WantViolation("safe-discovery"))
}
