package narrate

import "mirrorsim/checkers/property"

// findingHarms has every harm keyword. Wrong configs and wrong stored state affect no client yet, so they are hazards.
var findingHarms = map[string]property.Harm{
	"loss":             property.DataLost,
	"divergence":       property.LogsDiverged,
	"failover":         property.Unavailable,
	"unavailable":      property.Unavailable,
	"consumers":        property.ConsumersAffected,
	"recopy":           property.NeedlessRecopy,
	"misconfiguration": property.Hazard,
	"bookkeeping":      property.Hazard,
}

// FindingHarm converts the harm keyword of a finding to the harm that runs report. Any other word is an unknown harm.
func FindingHarm(keyword string) property.Harm { return findingHarms[keyword] }
