// Package report presents results: a run as text ([Tell]), the verdicts on a history file ([CheckHistory]) and the
// mirror state machine ([States]).
package report
