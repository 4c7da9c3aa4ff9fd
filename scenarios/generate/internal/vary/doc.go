// Package vary draws the parameters of a finished scenario: its settings, its topic configs and the forms of its steps.
//
// The generator decides what happens and when. This pass takes its values from the tables of settings and topic configs, so a new
// row is drawn without a change here. A time that no run would reach, such as a retention of days, is scaled to the run.
//
//	vary.Scenario(s, length, draw)
package vary
