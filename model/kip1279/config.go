package kip1279

import (
	"slices"
	"strings"
)

// Desired is what the operator has asked of a topic. The controller stores it.
type Desired string

// The desired states.
const (
	NotMirrored   Desired = "none"      // the topic is in no mirror
	WantMirroring Desired = "mirroring" // the topic has been added, started or resumed
	WantPaused    Desired = "paused"    // the topic has been paused
	WantStopped   Desired = "stopped"   // the topic has been removed or stopped
)

// MirrorNameConfig is the topic config in which the KIP texts keep the mirror's name and the desired state.
// Only the controller sets it, and the metadata sync never copies it.
const MirrorNameConfig = "mirror.name"

const pausedSuffix = ".paused"

// MirrorName is how a revision spells mirror.name.
type MirrorName struct {
	InConfig      bool // false if the desired state is a metadata record, and there is no mirror.name
	StoppedSuffix string
}

// Format returns the value of mirror.name for a topic of the named mirror, or "" if the config is not set.
func (n MirrorName) Format(mirror string, desired Desired) string {
	switch {
	case !n.InConfig || desired == NotMirrored:
		return ""
	case desired == WantPaused:
		return mirror + pausedSuffix
	case desired == WantStopped:
		return mirror + n.StoppedSuffix
	}
	return mirror
}

// Parse returns the mirror and the desired state in a value of mirror.name. It removes at most one suffix, and ignores InConfig.
func (n MirrorName) Parse(value string) (mirror string, desired Desired) {
	if value == "" {
		return "", NotMirrored
	}
	if mirror, ok := strings.CutSuffix(value, pausedSuffix); ok {
		return mirror, WantPaused
	}
	if mirror, ok := strings.CutSuffix(value, n.StoppedSuffix); ok {
		return mirror, WantStopped
	}
	return value, WantMirroring
}

// Valid reports whether a mirror may have the name. It must be a legal topic name and must not end in a suffix.
func (n MirrorName) Valid(name string) bool {
	const legal = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"
	_, desired := n.Parse(name)
	return desired == WantMirroring && len(name) <= 249 && name != "." && name != ".." &&
		!strings.ContainsFunc(name, func(r rune) bool { return !strings.ContainsRune(legal, r) })
}

// ExcludePatterns returns mirror.topics.include and mirror.topics.exclude after a stop with patterns. Entries are compared as
// text, and keep their order. The controller then stops the mirroring topics that the new exclude list matches.
func ExcludePatterns(include, exclude, patterns []string) (newInclude, newExclude []string) {
	newInclude = slices.DeleteFunc(slices.Clone(include), func(entry string) bool { return slices.Contains(patterns, entry) })
	newExclude = slices.Clone(exclude)
	for _, p := range patterns {
		if !slices.Contains(newExclude, p) {
			newExclude = append(newExclude, p)
		}
	}
	return newInclude, newExclude
}
