package findings_test

import (
	"slices"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/testenv"
	"mirrorsim/scenarios/runner"
)

// TestFindingsCoverGeneratedRuns wants a finding for every property that a published revision violates in random runs.
func TestFindingsCoverGeneratedRuns(t *testing.T) {
	testenv.Long(t)
	for _, revision := range []string{"add-remove", "start-stop", "aligned"} {
		o := runner.Options{Protocol: design(t, &format.Scenario{}, revision).Config}
		seeds := map[string]uint64{} // by violated property
		for seed := range uint64(24) {
			r, err := runner.Run(generate.Generate(seed, faults.Swarm), o.WithLevel(seed, faults.Swarm))
			if err != nil {
				t.Fatal(err)
			}
			for _, property := range r.ViolatedProperties() {
				seeds[property] = seed
			}
		}
		for property, seed := range seeds {
			if !slices.ContainsFunc(findings.All(), func(f catalogue.File) bool { return lists(parse(t, f.Source), revision, property) }) {
				t.Errorf("no finding shows %s: mirrorsim run --seed %d --faults swarm --protocol %s", property, seed, revision)
			}
		}
		if len(seeds) < 3 {
			t.Errorf("%s violates only %d properties, so these seeds show too little", revision, len(seeds))
		}
	}
}

const masked = "It fixes a finding in a published revision. Under hardened, other choices also prevent that run."

// withoutFinding explains the differences between hardened and aligned whose reversal breaks no finding.
var withoutFinding = map[string]string{
	"D14": "With distinct epoch ranges the fetch protocol converges either way, and keeping the log saves a copy.",
	"D15": "Both keep the leader epoch at or above the batch epochs; fenced-exactly uses up fewer epochs.",
	"D16": "A leader's own late write would go unnoticed; see corpus/write-after-a-late-start.scn.",
	"D20": masked,
	"D24": "Failing and stopping are both valid responses to a deleted source topic.",
	"D31": masked,
	"D34": "epoch-start is Kafka's rule for ordinary topics. A mirror can refetch what a new leader lacks.",
	"D38": "Ignoring an illegal transition only makes a new leader repeat a stop that is already stored.",
	"D41": masked,
	"D51": "It only selects the topics that a pattern stops.",
	"D54": "A deposed coordinator would answer an LME lookup; see corpus/stale-lookup.scn.",
	"D55": "A follower would keep a transaction open whose records are deleted; see decisions/D55-no-overlap.scn.",
	"D56": "A follower of a deleted topic would count as in sync; see decisions/D56-fenced.scn.",
	"D57": "Tolerating a short outage only avoids a round through FAILED.",
	"D58": "It only decides whether a partition below the minimum ISR waits before MIRRORING or in it.",
	"D59": "An accepted stop would wait for the next retry; see decisions/D59-after-retry.scn.",
	"D60": "It only decides which leaders repeat their action when the coordinator moves.",
	"D61": "A failback would serve records that the new source never had; see decisions/D61-drop.scn.",
	"D62": masked,
	"D64": "It only decides how retries are counted.",
	"D67": "An ISR member could be elected before it has truncated; see corpus/stop-before-the-isr-truncated.scn.",
	"D68": "The epoch cache would lose an entry; see decisions/D68-drop.scn.",
	"D70": "Answering early only lets more steps race with the followers.",
	"D71": "A refused start would abort a committed transaction; see corpus/refused-start-undoes-commit.scn.",
}

// TestHardenedIsMinimal reverts each of hardened's choices to aligned's. A finding must then fail, unless withoutFinding says why not.
func TestHardenedIsMinimal(t *testing.T) {
	testenv.Long(t)
	users := findingsByDecision(t)
	aligned, hardened := design(t, &format.Scenario{}, "aligned").Config, design(t, &format.Scenario{}, findings.Hardened).Config
	for _, d := range protocol.Decisions() {
		revert, reason := d.Name+"="+aligned.Get(d.ID), withoutFinding[d.ID]
		fails := func(s *format.Scenario) bool { return failsUnderHardenedWith(t, s, revert) }
		needsReason := aligned.Get(d.ID) != hardened.Get(d.ID) && !slices.ContainsFunc(users[d.Name], fails)
		if needsReason != (reason != "") {
			t.Errorf("%s %s: needs an entry in withoutFinding: %v, has %q", d.ID, revert, needsReason, reason)
		}
		if reason == masked && len(users[d.Name]) == 0 {
			t.Errorf("%s is listed as masked, but fixes no finding", d.ID)
		}
	}
}

// findingsByDecision returns, by decision name, the findings whose wrong lines set it.
func findingsByDecision(t *testing.T) map[string][]*format.Scenario {
	users := map[string][]*format.Scenario{}
	for _, f := range findings.All() {
		s := parse(t, f.Source)
		for _, w := range s.Wrong {
			for _, set := range slices.Concat(w.Sets, w.Mend) {
				if !slices.Contains(users[set.Key], s) {
					users[set.Key] = append(users[set.Key], s)
				}
			}
		}
	}
	return users
}

func failsUnderHardenedWith(t *testing.T, s *format.Scenario, set string) bool {
	t.Helper()
	d, err := runner.Choose(s, findings.Hardened, []string{set})
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Run(s, runner.Options{Protocol: d.Config, CrossCheck: true})
	if err != nil {
		t.Fatal(err)
	}
	return len(r.ViolatedProperties()) > 0
}
