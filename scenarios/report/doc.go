// Package report presents results: a run on one screen ([Summary]) or step by step ([Tell]), the verdicts on a history
// file ([CheckHistory]) and the mirror state machine ([States]).
package report
