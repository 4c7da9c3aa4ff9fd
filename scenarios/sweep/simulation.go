package sweep

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"strings"
	"sync"

	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// sourceDigest is a hash of the code that decides a seed's result. TestSourceDigest fails while it is out of date.
//
//go:generate go test -run TestSourceDigest -update
//go:embed sources.sum
var sourceDigest string

// simulationVersion identifies the function from seeds to results: only results of one version may be summed. It is the same on
// every platform and after a rebuild. The first half is sourceDigest. The second half hashes a run of each revision, which
// separates most work in progress whose digest has not been regenerated yet.
var simulationVersion = sync.OnceValue(func() string {
	h := sha256.New()
	for i, revision := range protocol.Revisions() {
		config, err := protocol.Revision(revision.Name)
		if err != nil {
			panic(err)
		}
		seed := uint64(i)
		r, err := runner.Run(generate.Generate(seed, faults.Swarm), runner.Options{Protocol: config}.WithLevel(seed, faults.Swarm))
		if err != nil {
			panic(err)
		}
		fmt.Fprintln(h, r.Hash)
		for _, d := range protocol.Decisions() {
			fmt.Fprintln(h, config.Get(d.ID))
		}
		for _, v := range r.Verdicts {
			fmt.Fprintln(h, v.Property, uint8(v.Status), v.Occasions, v.Count)
		}
	}
	return fmt.Sprintf("%s-%x", strings.TrimSpace(sourceDigest), h.Sum(nil)[:4])
})

// origin names the version that produced the report.
func (r *SweepReport) origin() string {
	if r.Simulation == "" {
		return "an older version of mirrorsim (" + r.Version + ")"
	}
	return "simulation version " + r.Simulation
}
