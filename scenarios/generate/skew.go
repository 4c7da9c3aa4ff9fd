package generate

import "mirrorsim/sim/choice"

// This file changes the odds of a generator's questions for one scenario, so that a random part of the rare features is common in it.
//
// Drawn independently at fixed low odds, three rare features almost never meet. The skew knows nothing about any feature.

// skew selects the questions whose odds are changed. The same question gets the same change throughout a scenario. 0 changes none.
type skew uint32

// skewCount is the number of different skews, including 0.
const skewCount = 1 << 24

const (
	rarePercent   = 35 // a yes-or-no question is rare up to these odds
	commonPercent = 75 // and gets these if it is selected
	selectedOneIn = 3
)

// pick returns a number below n that depends only on the skew and the other arguments.
func (s skew) pick(n int, subject uint32, variant int, purpose choice.Label) int {
	const always = 1<<16 - 1
	key := choice.Key{Label: purpose, Subject: subject, Nth: uint32(variant)}
	return int(choice.Seeded(uint64(s)).Choose(key, uint32(n)+1, always)) % n
}

func (s skew) selects(subject uint32, variant int) bool {
	return s != 0 && s.pick(selectedOneIn, subject, variant, choice.Workload) == 0
}

// odds returns the odds, in percent, of a yes-or-no question whose unskewed odds are percent.
func (s skew) odds(subject uint32, percent int) int {
	if percent > 0 && percent <= rarePercent && s.selects(subject, percent) {
		return commonPercent
	}
	return percent
}

// favourite returns the answer that a question with n equally likely answers prefers. Most questions have none.
func (s skew) favourite(subject uint32, n int) (answer int, ok bool) {
	if n < 2 || !s.selects(subject, -n) {
		return 0, false
	}
	return s.pick(n, subject, n, choice.Plan), true
}
