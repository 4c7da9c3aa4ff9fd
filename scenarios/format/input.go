package format

import (
	"errors"
	"fmt"
	"strings"

	"github.com/agnivade/levenshtein"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/textfile"
)

// InputError says of a word that stands in no file, but on a command line, that it is not accepted, and what would be. It maps to
// the JSON of mirrorsim.error/1 as a SyntaxError does.
type InputError struct {
	Word    string   // as it was given
	Message string   // one clause, with the word
	Want    []string // what would be accepted in its place, at least one
}

// Error is one sentence: what is wrong, which of what would be accepted may be meant, and all of that or the nearest few.
func (e *InputError) Error() string {
	return textfile.ClipMessage(e.Message) + accepted(e.Message, e.Word, e.Want)
}

// Unknown is what the protocol package says of a word of the command line, behind where the word stands: "", or a flag with its value
// and a colon. Another error it answers as it is.
func Unknown(where string, err error) error {
	var unknown *protocol.UnknownError
	switch {
	case !errors.As(err, &unknown):
		return err
	case unknown.All:
		return &InputError{unknown.Word, fmt.Sprintf("%s%q must list every option of %s", where, unknown.Word, unknown.Of),
			[]string{strings.Join(unknown.Want, ",") + ", in any order"}}
	case unknown.Of != "":
		return &InputError{unknown.Word, fmt.Sprintf("%s%q is not an option of %s", where, unknown.Word, unknown.Of), unknown.Want}
	}
	return &InputError{unknown.Word, fmt.Sprintf("%sunknown %s %q", where, unknown.Kind, unknown.Word), unknown.Want}
}

// Nearest is the one of the words that the word is closest to, with a third of its letters wrong at most; "" if there is none, or
// if the word is one of them.
func Nearest(word string, words []string) string {
	const maxOptionValue = 256
	best, most := "", len(word)
	for _, k := range words {
		if len(word) > 2*len(k)+maxOptionValue {
			continue // cannot be a typo, and distance is quadratic
		}
		switch n := levenshtein.ComputeDistance(word, k); {
		case n == 0:
			return ""
		case n < most && alike(word, k):
			best, most = k, n
		}
	}
	return best
}

// alike tells whether a third of the letters of b at most are wrong in a; of two pairs KEY=VALUE, of the keys, or of the values of
// one key: nobody means acks=0 who writes acks=2.
func alike(a, b string) bool {
	key, value, pair := strings.Cut(a, "=")
	otherKey, otherValue, otherPair := strings.Cut(b, "=")
	switch {
	case pair && otherPair && key != otherKey:
		a, b = key, otherKey
	case pair && otherPair:
		a, b = value, otherValue
	}
	return 3*levenshtein.ComputeDistance(a, b) <= len(b)
}
