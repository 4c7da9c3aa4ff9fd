package property

import "slices"

// Harm is what a violation does to the clusters' users. A higher value is worse.
type Harm uint8

// The harms. The zero value means that none was stated.
const (
	Hazard            Harm = iota + 1 // a rule is broken, but no user is affected yet
	NeedlessRecopy                    // records are removed and have to be copied again
	ConsumersAffected                 // consumers block, skip or repeat records, see wrong ones, or have the wrong access
	Unavailable                       // a partition cannot be written, mirrored or failed over
	LogsDiverged                      // two logs have different records at one offset
	DataLost                          // a committed record is gone
)

var harmNames = [...]string{
	"harm unknown",
	"only a hazard so far",
	"needless recopy",
	"consumers affected",
	"unavailable",
	"logs diverged",
	"data lost",
}
var harmTokens = []string{"unknown", "only-a-hazard", "needless-recopy", "consumers-affected", "unavailable", "logs-diverged", "data-lost"}

// String returns the harm in words.
func (h Harm) String() string { return harmNames[h] }

// MarshalText returns the harm as JSON spells it, such as data-lost.
func (h Harm) MarshalText() ([]byte, error) { return []byte(harmTokens[h]), nil }

// UnmarshalText reverses MarshalText. Any other word is an unknown harm.
func (h *Harm) UnmarshalText(text []byte) error {
	*h = Harm(max(0, slices.Index(harmTokens, string(text))))
	return nil
}

// Harm returns the harm of a violation of p, unless the violation states another.
func (p ID) Harm() Harm { return Table[p].Harm }

// There is no default harm: a new property that silently counted as a hazard would be ranked below every other failure.
func init() {
	if p, found := withoutHarm(Table[:]); found {
		panic("property " + p.ID + " states no Harm in property.Table")
	}
}

func withoutHarm(table []Property) (Property, bool) {
	if i := slices.IndexFunc(table, func(p Property) bool { return p.Harm == 0 }); i >= 0 {
		return table[i], true
	}
	return Property{}, false
}
