package format

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/textfile"
	"mirrorsim/scenarios/wording"
)

// nameKind is a kind of name of which there are too many to list in an error.
type nameKind struct {
	message string                   // a part of the message about an unknown name of this kind
	listing string                   // the command that lists them all
	mixUp   func(word string) string // says where a word of another kind belongs, or returns ""; may be nil
}

var nameKinds = []nameKind{
	{"no scenario is called", "mirrorsim scenarios list", seedAsName},
	{"unknown decision", "mirrorsim protocols", configAsName},
	{"unknown setting", "mirrorsim scenarios --help", configAsName},
	{"unknown statement", "mirrorsim help language", failoverAsName},
	{"unknown action", "mirrorsim help language", failoverAsName},
	{"unknown expectation", "mirrorsim help language", nil},
	{"unknown error code", "mirrorsim help language", nil},
	{"unknown failpoint", "mirrorsim help language", nil},
	{"unknown flag", "--help", nil},
}

// anyName is the kind of every other name. The JSON form of an error has the whole list.
var anyName = nameKind{listing: "--json"}

func kindOfName(message string) nameKind {
	if i := slices.IndexFunc(nameKinds, func(k nameKind) bool { return strings.Contains(message, k.message) }); i >= 0 {
		return nameKinds[i]
	}
	return anyName
}

func seedAsName(word string) string {
	if _, err := strconv.ParseUint(word, 10, 64); err != nil {
		return ""
	}
	return "to repeat a seed, use `mirrorsim run --seed " + word + "` with the --faults and --protocol of its sweep"
}

func configAsName(word string) string {
	key, _, _ := strings.Cut(word, "=")
	if _, known := record.ParseConfigKey(key); !known {
		return ""
	}
	return key + " is a topic config, so put it on the scenario's `topic` line"
}

func failoverAsName(word string) string {
	if !strings.EqualFold(word, "failover") {
		return ""
	}
	return "to fail over, write `stop TOPIC in MIRROR`"
}

// accepted is the end of an error with the given message: the word that may have been meant, and what would be accepted. A long list of
// names is reduced to the nearest few and the command that lists them all.
func accepted(message, word string, want []string) (text string) {
	const longestList, fewestToReduce = 280, 10
	kind := kindOfName(message)
	if kind.mixUp != nil {
		if advice := kind.mixUp(word); advice != "" {
			return fmt.Sprintf("; %s (`%s` lists the accepted names)", advice, kind.listing)
		}
	}
	if near := Nearest(word, want); near != "" && len(want) > 1 {
		text = " (did you mean " + near + "?)"
	}
	if len(want) == 0 {
		return text
	}
	list := strings.Join(want, ", ")
	if phrases, names := splitPhrases(want); len(list) > longestList && len(names) >= fewestToReduce {
		few := nearestFew(word, names)
		list = fmt.Sprintf("%s and %d more (`%s` lists them)", strings.Join(append(phrases, few...), ", "), len(names)-len(few), kind.listing)
	}
	return text + "; accepted: " + textfile.ClipMessage(list)
}

// splitPhrases separates the entries that describe an input, such as "a file", from those that are names.
func splitPhrases(want []string) (phrases, names []string) {
	for _, x := range want {
		if strings.Contains(x, " ") {
			phrases = append(phrases, x)
		} else {
			names = append(names, x)
		}
	}
	return phrases, names
}

// nearestFew returns at least one of the names, and further ones while they are few and short.
func nearestFew(word string, names []string) []string {
	const most, longest = 5, 100
	few := wording.ByLikeness(word, names)[:min(most, len(names))]
	for len(few) > 1 && len(strings.Join(few, ", ")) > longest {
		few = few[:len(few)-1]
	}
	return few
}
