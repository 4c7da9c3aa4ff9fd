// Package skew changes the odds of a generator's questions for one scenario, so that a random part of the rare features is common in it.
//
// Drawn independently at fixed low odds, three rare features almost never meet. The skew knows nothing about any feature.
//
//	s := skew.Skew(answer)
//	percent = s.Odds(subject, percent)
package skew
