package protocol

import "mirrorsim/model/kip1279"

// Naming is what a revision calls things: the requests of section 2 of the design, and the suffixes by which the topic
// config mirror.name marks the desired state. It decides nothing, so it is no decision point; a revision sets it.
type Naming uint8

// The namings.
const (
	NewerNames Naming = iota // seed 004 and later: StartMirrorTopics, StopMirrorTopics, ".stopped"
	OlderNames               // seed 000: AddTopicsToMirror, RemoveTopicsFromMirror, ".removed"
)

// String is the word for people: "newer" or "older".
func (n Naming) String() string {
	if n == OlderNames {
		return "older"
	}
	return "newer"
}

// Names is the naming of the revision that c began as; no --set changes it.
func (c *Config) Names() Naming { return c.Naming }

// SaysLogAlignment reports whether the revision calls the PREPARING state LOG_ALIGNMENT.
func (c *Config) SaysLogAlignment() bool { return c.LogAlignment }

func (n Naming) rules() kip1279.MirrorName {
	if n == OlderNames {
		return kip1279.AddRemove().MirrorName
	}
	return kip1279.StartStop().MirrorName
}

// Request is the name in this revision of the request that the newer one calls name, such as "StopMirrorTopics".
func (n Naming) Request(name string) string {
	switch {
	case n == OlderNames && name == "StartMirrorTopics":
		return "AddTopicsToMirror"
	case n == OlderNames && name == "StopMirrorTopics":
		return "RemoveTopicsFromMirror"
	}
	return name
}

// TakesPatterns tells whether a stop may carry patterns: the newer form does (seed 004, Stop, 1 and 2).
func (n Naming) TakesPatterns() bool { return n == NewerNames }

// ReservedSuffixes are the ends that no mirror's name may have, as mirror.name puts them behind it.
func (n Naming) ReservedSuffixes() []string {
	return []string{n.rules().Format("", kip1279.WantPaused), n.rules().StoppedSuffix}
}

// LegalMirrorName tells whether a mirror may have this name: 1 to 249 letters, digits, ".", "_" and "-", not "." or "..",
// and not one that ends in a reserved suffix (section 2 of the design).
func (n Naming) LegalMirrorName(name string) bool { return n.rules().Valid(name) }

// NameRune tells whether names of topics and mirrors may hold r.
func NameRune(r rune) bool {
	return r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '.' || r == '_' || r == '-'
}
