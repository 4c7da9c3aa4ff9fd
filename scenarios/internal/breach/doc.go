// Package breach lists what breaks the promise of no loss in a loss report. Verdicts, allowances, bounds and the result table all
// walk this list, so that they cannot disagree about what was lost.
//
//	all := breach.List(l, &report)
//	rest := breach.Without(all, accepted)
package breach
