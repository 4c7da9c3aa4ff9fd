package generate

import "testing"

const subjects = 3000

func TestZeroChangesNothing(t *testing.T) {
	for subject := range uint32(subjects) {
		if _, has := skew(0).favourite(subject, 4); has || skew(0).odds(subject, 10) != 10 {
			t.Fatalf("subject %d is skewed", subject)
		}
	}
}

func TestAThirdOfTheRareQuestionsBecomeCommon(t *testing.T) {
	const a, b = skew(1), skew(2)
	inA, inBoth := 0, 0
	for subject := range uint32(subjects) {
		if a.odds(subject, 0) != 0 || a.odds(subject, 50) != 50 {
			t.Fatalf("subject %d is skewed although it is impossible or common", subject)
		}
		if a.odds(subject, 10) == commonPercent {
			inA++
			if b.odds(subject, 10) == commonPercent {
				inBoth++
			}
		}
	}
	if inA < subjects*30/100 || inA > subjects*37/100 {
		t.Errorf("%d of %d questions are common, want a third", inA, subjects)
	}
	if inBoth < inA*27/100 || inBoth > inA*40/100 {
		t.Errorf("another skew shares %d of those %d, want a third", inBoth, inA)
	}
}

func TestEveryAnswerIsSometimesTheFavourite(t *testing.T) {
	var counts [4]int
	for s := range skew(subjects) {
		if answer, has := s.favourite(7, len(counts)); has {
			counts[answer]++
		}
	}
	for answer, count := range counts {
		if want := subjects / selectedOneIn / len(counts); count < want*3/4 || count > want*5/4 {
			t.Errorf("answer %d is the favourite of %d skews, want about %d", answer, count, want)
		}
	}
}
