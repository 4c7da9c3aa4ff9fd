package generate

import (
	"slices"
	"strconv"

	"mirrorsim/model/id"
	"mirrorsim/model/setting"
	"mirrorsim/scenarios/format"
)

// fixedSettings maps each setting that keeps its default to the reason.
var fixedSettings = map[string]string{
	"timer-quantum": "It bounds the search of explore, and is no setting of Kafka",
	"timer-lead":    "It bounds the search of explore, and is no setting of Kafka",

	"settle":            "It says how a runbook is run, and is no setting of Kafka",
	"skip-idle-fetches": "It says how a runbook is run, and is no setting of Kafka",

	"transaction-verification": "Without it, a late write leaves a transaction open forever in Kafka itself (KIP-890)",
}

// beyondRun is longer than nearly every generated run.
const beyondRun = 5 * id.Minute

// varySettings draws some of the settings that the scenario leaves at their defaults.
func (p *varyPass) varySettings() {
	defaults := setting.Default()
	for _, row := range defaults.Table() {
		_, fixed := fixedSettings[row.Key]
		if fixed || slices.ContainsFunc(p.s.Settings, func(s format.Set) bool { return s.Key == row.Key }) {
			continue
		}
		if value, drawn := p.settingValue(row); drawn {
			p.s.Settings = append(p.s.Settings, format.Set{Key: row.Key, Token: value})
		}
	}
}

// settingValue draws a value for a row that holds its default. Most clocks that the run would not reach get one, and a few other rows.
func (p *varyPass) settingValue(row setting.Setting) (value string, drawn bool) {
	switch {
	case row.Duration != nil && *row.Duration >= beyondRun:
		return p.timeInRun().String(), !p.oneIn(5)
	case !p.oneIn(6):
		return "", false
	case row.Duration != nil:
		// Timeouts must exceed the intervals that they watch. Within this range, the defaults still do.
		return oneOf(p, *row.Duration*3/4, *row.Duration*3/2).String(), true
	}
	number := oneOf(p, row.Min, row.Min+1, row.Min+2, row.Max)
	return strconv.FormatInt(min(number, row.Max), 10), true
}
