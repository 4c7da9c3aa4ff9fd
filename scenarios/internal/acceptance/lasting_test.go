package acceptance

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// design is a revision with options, and the leader that runs it.
type design struct {
	revision string
	sets     []string // as NAME=TOKEN
	leader   *protocol.Leader
}

func (d design) String() string {
	name := strings.Join(append([]string{d.revision}, d.sets...), ",")
	if d.leader != nil {
		return name + "," + d.leader.Name
	}
	return name
}

// options returns the design in strict mode, with the linearizability check.
func (d design) options(t *testing.T) runner.Options {
	t.Helper()
	options := optionsUnder(t, d.revision, d.leader)
	for _, set := range d.sets {
		name, token, _ := strings.Cut(set, "=")
		if err := options.Protocol.Set(name, token); err != nil {
			t.Fatal(err)
		}
	}
	options.CrossCheck = true
	return options
}

func (d design) run(t *testing.T, text string) *diagnose.Diagnosis {
	t.Helper()
	s, err := testcase.Parse("test.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := diagnose.Policy{Strict: true}.Run(s, d.options(t))
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// requirePass fails unless a scenario has no failure, warning or accepted limit.
func (d design) requirePass(t *testing.T, text string) *diagnose.Diagnosis {
	t.Helper()
	r := d.run(t, text)
	if r.ExitStatus() != 0 || len(r.Accepted) > 0 {
		t.Errorf("under %v: %s\nproblems: %v\nwarnings: %v\naccepted: %v", d, r.Verdict(), r.Problems(), r.Warnings, r.Accepted)
	}
	return r
}

func lastingScenario(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/lasting/" + name + ".scn")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// threeBrokersEach has a topic that broker 0 of each cluster leads. Broker 1 is every coordinator, and broker 2 leads nothing.
const threeBrokersEach = `scenario lasting
cluster A brokers=3
cluster B brokers=3
topic t on A partitions=1 replicas=3 assign=a0,a1,a2
topic t on B partitions=1 replicas=3 assign=b0,b1,b2 id-of=A
topic __mirror_state on A partitions=1 replicas=3 assign=a1,a0,a2
topic __mirror_state on B partitions=1 replicas=3 assign=b1,b0,b2
client p producer on A
client q producer on B
client r consumer on B
mirror ab from A to B
mirror ba from B to A absent
start t in ab
produce p A/t-0 3
until same-log A/t B/t
until quiet
`

var allBrokers = []string{"a0", "a1", "a2", "b0", "b1", "b2"}

// liveWithout returns the step that keeps the faults of one broker.
func liveWithout(victim string) string {
	core := slices.DeleteFunc(slices.Clone(allBrokers), func(broker string) bool { return broker == victim })
	return "live core=" + strings.Join(core, ",") + " keep-faults"
}

// faultLines returns the steps for faults that are separated by semicolons. X stands for the victim, Y and Z for the other brokers of
// its cluster, and c for the prefix of that cluster's nodes.
func faultLines(faults, victim string) string {
	prefix, index := victim[:1], int(victim[1]-'0')
	peer := func(by int) string { return fmt.Sprint(prefix, (index+by)%3) }
	names := strings.NewReplacer("X", victim, "Y", peer(1), "Z", peer(2), "c-", prefix+"-", "; ", "\nfault ")
	return "fault " + names.Replace(faults) + "\n"
}

const (
	cutFromController = "cut X>c-c0; cut c-c0>X; cut X>c-log; cut c-log>X"
	cutFromPeers      = "cut X>Y; cut Y>X; cut X>Z; cut Z>X"
	cannotSend        = "cut X>A; cut X>B; cut X>p; cut X>q; cut X>r; cut X>a-admin; cut X>b-admin"
	cannotReceive     = "cut A>X; cut B>X; cut p>X; cut q>X; cut r>X; cut a-admin>X; cut b-admin>X"
)

// survivable has the lasting faults that Kafka survives. A broker that keeps its heartbeats but cannot be reached must lead nothing.
var survivable = []struct {
	name, faults string
	idleOnly     bool
}{
	{name: "crash", faults: "crash X"},
	{name: "shutdown", faults: "shutdown X for 24h"},
	{name: "failed log directory", faults: "disk-error X"},
	{name: "full disk", faults: "disk-full X"},
	{name: "paused", faults: "pause X"},
	{name: "isolated", faults: "cut X"},
	{name: "cannot send", faults: cannotSend},
	{name: "slow", faults: "slow X by=200ms"},
	{name: "slow disk", faults: "disk-slow X by=200ms"},
	{name: "cut from its controller", faults: cutFromController + "; cut p>X; cut q>X"}, // clients would trust it, as Java's do
	{name: "cut from its peers", faults: cutFromPeers, idleOnly: true},
	{name: "cannot receive", faults: cannotReceive, idleOnly: true},
}

const switchAndBack = `wait 1m
produce p A/t-0 3
until state B/t=MIRRORING
until same-log A/t B/t
stop t in ab
until writable B/t
produce q B/t-0 3
create ba
start t in ba
until state A/t=MIRRORING
until same-log B/t A/t
stop t in ba
until writable A/t
produce p A/t-0 3
start t in ab
until state B/t=MIRRORING
until same-log A/t B/t
`

// alignedFlaws has the cases in which aligned trusts a fenced broker, and needs one fix to pass.
var alignedFlaws = map[string]struct {
	option          string
	finishesWithout bool
}{
	// The finding stale-source-leader.
	"cut from its controller/a0": {option: "source-leader=synced"},
	// The last start asks a1 for the LME. It has not heard of the reverse mirror and reports none, so B copies everything again.
	"cut from its controller/a1": {option: "source-lacks=confirm", finishesWithout: true},
}

func TestAPlannedSwitchAndItsFailbackFinishWhileOneBrokerKeepsItsFault(t *testing.T) {
	testenv.Long(t)
	for _, fault := range survivable {
		for _, victim := range allBrokers {
			if fault.idleOnly && victim[1] != '2' {
				continue
			}
			t.Run(fault.name+"/"+victim, func(t *testing.T) {
				text := threeBrokersEach + faultLines(fault.faults, victim) + switchAndBack + liveWithout(victim) + "\nexpect no-loss\n"
				design{revision: "hardened"}.requirePass(t, text)
				aligned := design{revision: "aligned"}
				fix, flawed := alignedFlaws[fault.name+"/"+victim]
				if flawed {
					if r := aligned.run(t, text); !r.Violated() || (len(r.Failures) == 0) != fix.finishesWithout {
						t.Errorf("under aligned: %s: %v", r.Verdict(), r.Problems())
					}
					aligned.sets = []string{fix.option}
				}
				aligned.requirePass(t, text)
			})
		}
	}
}

func TestTheReadBackWorksWhileAFaultLasts(t *testing.T) {
	for _, fault := range survivable {
		victim := "a0"
		if fault.idleOnly {
			victim = "b2"
		}
		t.Run(fault.name, func(t *testing.T) {
			steps := faultLines(fault.faults, victim) + "wait 1m\nproduce p A/t-0 3\n" + liveWithout(victim) + " read-back\n"
			r := design{revision: "hardened"}.requirePass(t, threeBrokersEach+steps)
			for _, v := range r.Verdicts {
				if v.Property == "mirror-complete" && v.Occasions == 0 {
					t.Error("nothing was read back")
				}
			}
		})
	}
}

func TestKeepFaultsDemandsOnlyWhatKafkaSurvives(t *testing.T) {
	testenv.Long(t)
	const write, stop = "wait 1m\nproduce p A/t-0 3\n", "stop t in ab\n"
	cached := design{revision: "hardened", sets: []string{"source-leader=cached"}}
	for _, c := range []struct {
		name, victim, faults, steps string
		violated, accepted          []string
	}{
		{name: "a fenced source leader", victim: "a0", faults: cutFromController, steps: write, violated: []string{"lag-drains"}},
		{name: "the same, with a timed fault", victim: "a0", faults: "cut X>c-c0 for 3m; stale X for 3m", steps: write,
			violated: []string{"lag-drains"}},
		{name: "the same, and cut from its peers", victim: "a0", faults: cutFromController + "; " + cutFromPeers, steps: write,
			violated: []string{"lag-drains"}},
		{name: "a leader without its followers", victim: "b0", faults: cutFromPeers, steps: "produce p A/t-0 1\nwait 1m\n" + stop,
			accepted: []string{"becomes-writable", "isr-heals", "reaches-desired"}},
		{name: "the same, just before the phase", victim: "a0", faults: cutFromPeers, steps: "produce p A/t-0 1 acks=1\n",
			accepted: []string{"isr-heals"}},
		{name: "a source leader that the mirror cannot reach", victim: "a0", faults: "cut B>X", steps: write,
			accepted: []string{"reaches-desired"}},
		{name: "a leader without new metadata", victim: "b0", faults: "stale X for 1m", steps: stop,
			accepted: []string{"becomes-writable", "reaches-desired"}},
		{name: "a slow leader", victim: "b0", faults: "slow X by=3s", steps: write},
		{name: "a fenced source leader that is slow", victim: "a0", faults: cutFromController + "; slow X by=3s", steps: write,
			violated: []string{"lag-drains"}},
		{name: "a leader that is slower than the request timeout", victim: "b0", faults: "delay A>X by=40s", steps: write,
			accepted: []string{"reaches-desired"}},
		{name: "a consumer of a fenced leader", victim: "b0", faults: cutFromController,
			steps: "consume r B/t-0\nuntil read r=3\nwait 20s\nproduce p A/t-0 3\n", accepted: []string{"consumer-progress"}},
		{name: "a consumer of a paused leader", victim: "b0", faults: "pause X", steps: "consume r B/t-0\n" + write},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := cached.run(t, threeBrokersEach+faultLines(c.faults, c.victim)+c.steps+liveWithout(c.victim)+" within 3m\n")
			if d := cmp.Diff(c.violated, r.ViolatedProperties()); d != "" || len(r.Failures) > 0 {
				t.Errorf("violated (-want +got):\n%s%v", d, r.Problems())
			}
			if d := cmp.Diff(c.accepted, acceptedProperties(r)); d != "" {
				t.Errorf("accepted (-want +got):\n%s%v", d, r.Accepted)
			}
		})
	}
}

func TestAnUnrelatedFaultExcusesNoStaleSourceLeader(t *testing.T) {
	testenv.Long(t)
	const deposed = "fault cut a0>a-c0\nfault cut a-log>a0\nuntil leader A/t-0=a1\nproduce p A/t-0 3\n"
	for fault, core := range map[string]string{"disk-slow b2 by=9s": "a1,a2,b0,b1", "cut b0>b2": "a1,a2,b1,b2",
		"delay a1>p by=20s": "a2,b0,b1,b2"} {
		text := threeBrokersEach + deposed + "fault " + fault + "\nlive core=" + core + " keep-faults\n"
		if r := (design{revision: "aligned"}).run(t, text); !slices.Contains(r.ViolatedProperties(), "lag-drains") {
			t.Errorf("%s: violates %v, and accepts %v", fault, r.ViolatedProperties(), r.Accepted)
		}
		if r := (design{revision: "hardened"}).run(t, text); r.Violated() {
			t.Errorf("%s, with the fix: %v", fault, r.Problems())
		}
	}
}

func TestAShortPhaseStillLastsUntilAFaultIsNoticed(t *testing.T) {
	const steps = "fault cut a1>a0\nfault cut a2>a0\nproduce p A/t-0 1 acks=1\n" +
		"live core=a1,a2,b0,b1,b2 within 10s keep-faults\nexpect isr A/t-0=1\n"
	if r := (design{revision: "hardened"}).run(t, threeBrokersEach+steps); len(r.Failures) > 0 {
		t.Errorf("the run has ended at %v, before the ISR has shrunk", r.Virtual)
	}
}

func TestKeepFaultsBlamesOnlyWhatHappensWhileTheFaultLasts(t *testing.T) {
	for name, c := range map[string]struct{ setting, victim, steps string }{
		"retries that were used up before the phase": {"failure-retry-max=10s", "b2", "fault pause b2\nfault cut A>B\nwait 10m\n"},
		"retries that failed before the phase":       {"failure-retry-max=2m", "b2", "fault pause b2\nfault cut A>B\nwait 10m\n"},
		"a halt at the end of the phase":             {"full-disk-halt=5m", "b0", "fault disk-full b0\nstop t in ab\n"},
	} {
		t.Run(name, func(t *testing.T) {
			text := strings.Replace(threeBrokersEach, "cluster A", "setting "+c.setting+"\ncluster A", 1)
			if r := (design{revision: "hardened"}).run(t, text+c.steps+liveWithout(c.victim)); r.Violated() {
				t.Error(r.Problems())
			}
		})
	}
}

// acceptedProperties returns the sorted properties that begin the accepted limits of a run.
func TestARetryJustBeforeTheEndOfThePhaseGetsTimeToCatchUp(t *testing.T) {
	for _, name := range []string{"late-retry-before-a-fetch", "late-retry-before-a-read"} {
		if r := (design{revision: "hardened"}).run(t, lastingScenario(t, name)); r.Violated() {
			t.Errorf("%s: %v", name, r.Problems())
		}
	}
}

func acceptedProperties(r *diagnose.Diagnosis) (properties []string) {
	for _, limit := range r.Accepted {
		property, _, _ := strings.Cut(limit, ":")
		properties = append(properties, property)
	}
	slices.Sort(properties)
	return slices.Compact(properties)
}

// A stop needs nothing of the source, so an obstacle there must not excuse it.
func TestAnObstacleExcusesOnlyWhatDependsOnIt(t *testing.T) {
	text := strings.Replace(threeBrokersEach, "start t in ab", "start t in ab\nproduce p A/t-0 1", 1) +
		faultLines(cutFromPeers, "a0") + "stop t in ab\nuntil writable B/t\ncreate-partitions t on B partitions=2\n" + liveWithout("a0")
	r := design{revision: "aligned"}.run(t, text) // the finding grown-and-stopped
	if d := cmp.Diff([]string{"reaches-desired", "becomes-writable"}, r.ViolatedProperties()); d != "" {
		t.Errorf("violated (-want +got):\n%s", d)
	}
}

func TestAMirrorThatStaysWithADeposedLeaderIsNotQuiet(t *testing.T) {
	const steps = "fault cut a0>a-c0\nfault cut a-log>a0\nuntil leader A/t-0=a1\nproduce p A/t-0 3\nuntil quiet\n"
	if r := (design{revision: "aligned"}).run(t, threeBrokersEach+steps); len(r.Failures) != 1 {
		t.Errorf("%d steps have failed, want only the wait", len(r.Failures))
	}
	if r := (design{revision: "hardened"}).run(t, threeBrokersEach+steps); r.Violated() {
		t.Errorf("with the fix: %v", r.Problems())
	}
}

func TestKeepFaultsWarnsIfItTestsLessThanItSays(t *testing.T) {
	const slowB = "fault slow b0 by=1ms\nfault slow b1 by=1ms\nfault slow b2 by=1ms\n"

	heldWrite := faultLines(cutFromPeers, "a0") + "produce p A/t-0 1 acks=1\n"
	oneReplica := strings.Replace(threeBrokersEach, "replicas=3 assign=a0,a1,a2", "replicas=1 assign=a0", 1)
	twoNeeded := strings.Replace(threeBrokersEach, "replicas=3 assign=a0,a1,a2", "replicas=2 min-isr=2 assign=a1,a0", 1)
	for name, c := range map[string]struct{ text, warning string }{
		"no fault":                 {threeBrokersEach + liveWithout("a0"), "found no fault in force on a0"},
		"a fault that has ended":   {threeBrokersEach + "fault pause a0 for 1s\nwait 2s\n" + liveWithout("a0"), "found no fault in force on a0"},
		"a forgotten cluster":      {threeBrokersEach + "fault pause a0\nlive core=a1,a2 keep-faults", "on b0, b1 and b2"},
		"a wholly faulty cluster":  {threeBrokersEach + slowB + "live core=a0,a1,a2 keep-faults", "no progress of cluster B"},
		"the only replica":         {oneReplica + "fault pause a0\n" + liveWithout("a0"), "healed a0"},
		"one of the minimum ISR":   {twoNeeded + "fault pause a0\n" + liveWithout("a0"), "healed a0"},
		"a read-back that is held": {threeBrokersEach + heldWrite + liveWithout("a0") + " read-back", "did not read back"},
	} {
		t.Run(name, func(t *testing.T) {
			r := design{revision: "hardened"}.run(t, c.text)
			if got := fmt.Sprint(r.Warnings); r.ExitStatus() != 4 || !strings.Contains(got, c.warning) {
				t.Errorf("exit status %d with the warnings %s, want 4 with %q", r.ExitStatus(), got, c.warning)
			}
		})
	}
}

func TestTheManualsExampleOfALastingFaultPasses(t *testing.T) {
	page, err := os.ReadFile("../../../docs/protocol-testing.md")
	if err != nil {
		t.Fatal(err)
	}
	_, example, _ := strings.Cut(string(page), "```scn title=lasting.scn\n")
	example, _, _ = strings.Cut(example, "```")
	design{revision: "aligned"}.requirePass(t, example)
}

func TestKeepFaultsHealsOnlyTheCore(t *testing.T) {
	const steps = "fault shutdown a0 for 10s\nfault crash b0\nfault cut b1>b2\n"
	design{revision: "hardened"}.requirePass(t, threeBrokersEach+steps+liveWithout("a0")+"\nexpect isr A/t-0=2\nexpect isr B/t-0=3\n")
}

func TestALeaderThatItsFollowersCannotReachKeepsLeading(t *testing.T) {
	text := lastingScenario(t, "leader-cut-from-its-followers")
	hardened := design{revision: "hardened"}
	if r := hardened.run(t, text); r.Violated() {
		t.Error(r.Problems())
	}
	untilTheStop, _, _ := strings.Cut(text, "wait 30m")
	r := hardened.run(t, untilTheStop+"live core=a0,b1,b2 keep-faults\nexpect leader B/t-0=b0\n")
	if !slices.Contains(acceptedProperties(r), "becomes-writable") || r.ExitStatus() != 0 {
		t.Errorf("%s, with the accepted limits %q", r.Verdict(), r.Accepted)
	}
}

func TestWritesSurviveAFailedDisk(t *testing.T) {
	for _, name := range []string{"full-disk-keeps-the-lead", "producer-sticks-to-a-failed-disk"} {
		for _, revision := range []string{"aligned", "hardened"} {
			design{revision: revision}.requirePass(t, lastingScenario(t, name)+"expect hw east/orders-0=9\n")
		}
	}
}

func TestEveryKindOfProducerLeavesAFailedDisk(t *testing.T) {
	clients := strings.Replace(threeBrokersEach, "client r consumer on B", `client plain producer on A plain
client tx transactional on A
client app processor on A
topic input on A partitions=1 replicas=3 assign=a1,a2,a0`, 1)
	for name, c := range map[string]struct{ before, write string }{
		"plain":         {write: "produce plain A/t-0 1"},
		"acks=1":        {write: "produce p A/t-0 1 acks=1"},
		"transactional": {write: "produce tx A/t-0 1\ncommit tx"},
		"acks=0":        {write: "produce p A/t-0 1 acks=0\nwait 1s\nproduce p A/t-0 1 acks=0"}, // the first is refused, and lost
		"processor":     {before: "process app A/input to t\n", write: "produce p A/input-0 1"},
	} {
		t.Run(name, func(t *testing.T) {
			text := clients + c.before + c.write + "\nwait 10s\nfault disk-error a0 A/t-0\nuntil leader A/t-0=a1\n"
			end := func(text string) int64 {
				r := design{revision: "hardened"}.requirePass(t, text)
				i := slices.IndexFunc(r.Ledger.Partitions(), func(p id.Partition) bool { return r.Names.Partition(p) == "t-0" })
				return r.Ledger.Logs.OfLeader(r.Ledger.Seek(r.Ledger.Partitions()[i]), 0).HighWatermark
			}
			if before, after := end(text), end(text+c.write+"\nwait 10s\n"); after <= before {
				t.Errorf("the high watermark stays at %d", after)
			}
		})
	}
}

func TestAFullDiskHaltsItsBroker(t *testing.T) {
	const halts = "fault disk-full a0%s\nproduce p A/t-0 1\nexpect leader A/t-0=a1\n"
	for name, steps := range map[string]string{
		"another replica leads when the session expires": fmt.Sprintf(halts, ""),
		"an idle follower halts too":                     "fault disk-full a2\nuntil isr A/t-0=2 within 12s\n",
		"it starts when the fault ends":                  fmt.Sprintf(halts, " for 1m") + "expect isr A/t-0=2\nuntil isr A/t-0=3 within 1m\n",
		"it starts when it is healed":                    fmt.Sprintf(halts, "") + "fault heal a0\nuntil isr A/t-0=3 within 10s\n",
		"it cannot start on the full disk": "fault crash a0 for 5s\nfault disk-full a0 for 1m\nwait 50s\nexpect isr A/t-0=2\n" +
			"until isr A/t-0=3 within 20s\n",
	} {
		t.Run(name, func(t *testing.T) { design{revision: "aligned"}.requirePass(t, threeBrokersEach+steps) })
	}
	for _, fault := range []string{"crash a0", "shutdown a0 for 1h"} {
		t.Run("it stays down after "+fault, func(t *testing.T) {
			steps := fmt.Sprintf(halts, " for 1m") + "fault " + fault + "\nwait 3m\nexpect isr A/t-0=2\n"
			if r := (design{revision: "aligned"}).run(t, threeBrokersEach+steps); r.Violated() {
				t.Error(r.Problems())
			}
		})
	}
	t.Run("the setting delays the halt", func(t *testing.T) {
		text := strings.Replace(threeBrokersEach, "cluster A", "setting full-disk-halt=1m\ncluster A", 1)
		design{revision: "aligned"}.requirePass(t, text+"fault disk-full a0 for 50s\nproduce p A/t-0 1\nwait 5m\nexpect leader A/t-0=a0\n"+
			"fault disk-full a0\nwait 1m\nexpect leader A/t-0=a0\nuntil leader A/t-0=a1 within 12s\n")
	})
}
