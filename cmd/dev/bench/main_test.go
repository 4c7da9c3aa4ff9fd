package main

import (
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/storedseed"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/protocol"
)

func plantOf(t *testing.T, dir, option string) plant {
	t.Helper()
	plants, err := findPlants("../../../scenarios/"+dir, regexp.MustCompile("^"+option+"$"))
	if err != nil {
		t.Fatal(err)
	}
	return plants[0]
}

// requireDetection returns the test's stored seed, which must detect the plant.
func requireDetection(t *testing.T, p plant, limit uint64) uint64 {
	t.Helper()
	return storedseed.Require(t, limit, func(seed uint64) bool {
		found, err := detect(p, seeds{seed, 1}, false)
		if err != nil {
			t.Fatal(err)
		}
		return found.hits == 1
	})
}

func TestAMaskingSafeguardIsRemoved(t *testing.T) {
	testenv.Long(t)
	p := plantOf(t, "catalogue", "marker=offset")
	if want := []string{"stop-bump=above-log", "epoch-floor=fenced-exactly"}; !slices.Equal(p.unmasking, want) {
		t.Errorf("planted with %v, want %v", p.unmasking, want)
	}
}

func TestAViolationCountsOnlyIfTheControlPasses(t *testing.T) {
	testenv.Long(t)
	p := plantOf(t, "catalogue", "producer-ids=keep")
	seed := requireDetection(t, p, 100)
	p.control = p.planted
	if property, err := hit(p, seed); property != "" || err != nil {
		t.Errorf("got %q, %v with a failing control; want no hit", property, err)
	}
}

// searchedSeeds is how many seeds `make generate` tries for one option. About one in 2,000 detects marker-rerun=keep-first.
const searchedSeeds = 10_000

// tooRareToSearch lists the decisions in which the harm of first's choice is too rare for 2,000 seeds. doc.go names them.
var tooRareToSearch = []string{
	"alignment-truncation", "below-source-start", "cancelled-start", "config-sync", "coordinator-read", "follower-restart",
	"isr-refusal", "offset-reclamp", "producer-ids", "reset-scope", "source-epoch", "source-lacks",
}

func TestDocsNameTheChoicesThatAreTooRareToSearch(t *testing.T) {
	page, first := string(must(os.ReadFile("doc.go"))), must(protocol.Revision("first"))
	for _, name := range tooRareToSearch {
		if option := name + "=" + first.Get(name); !slices.Contains(strings.Fields(strings.ReplaceAll(page, ",", "")), option) {
			t.Errorf("doc.go does not name %s", option)
		}
	}
}

func TestSearchDetectsEveryChoiceThatHardenedChanges(t *testing.T) {
	testenv.Long(t)
	first, err := protocol.Revision("first")
	if err != nil {
		t.Fatal(err)
	}
	hardened, err := protocol.Revision(reference)
	if err != nil {
		t.Fatal(err)
	}
	aligned := must(protocol.Revision("aligned"))
	for _, d := range (&planter{reference: hardened, decisions: protocol.Decisions()}).differences(first) {
		if d.Name != "marker" && hardened.Get(d.ID) == aligned.Get(d.ID) {
			continue // first's choice is harmless, but hardened follows the prototype
		}
		if d.Name == savesCopying {
			continue
		}
		option := d.Name + "=" + first.Get(d.ID)
		t.Run(option, func(t *testing.T) {
			t.Parallel()
			p := plantOf(t, ".", option) // fails unless a written scenario shows the harm
			if slices.Contains(tooRareToSearch, d.Name) {
				return
			}
			if d.Name == "stop-bump" { // the jumps of epoch-floor=fenced make equal epochs too rare for 2,000 seeds
				p.planted.EpochFloor, p.control.EpochFloor = first.EpochFloor, first.EpochFloor
			}
			requireDetection(t, p, searchedSeeds)
		})
	}
}

func TestBadArguments(t *testing.T) {
	for args, want := range map[string]string{
		"":                                    "usage",
		"speed one":                           "usage",
		"speed ./missing ./missing":           "missing",
		"search -runs 0":                      "at least 1",
		"search -seed-start 9007199254740991": "2^53",
		"search -only (":                      "-only",
		"scale":                               "usage",
		"scale -only ( mirrorsim":             "-only",
		"scale -only vectors ./missing":       "missing",
		"search -dir .":                       "no scenario",
	} {
		if err := run(strings.Fields(args), io.Discard); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("dev/bench %s: got %v, want an error with %q", args, err, want)
		}
	}
}
