package history

import (
	"fmt"
	"math/bits"
	"slices"

	"github.com/go-json-experiment/json/jsontext"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// The words of enumerated fields, by number. An empty word is no value.
var (
	controlWords = wordsOf([]string{record.Data: "data", record.Abort: "abort", record.Commit: "commit",
		record.MirrorPidReset: "reset"})
	flagWords = list(bits.Len8(uint8(event.ConsumerOffsetsTopic)), func(i int) string { return event.TopicFlags(1 << i).String() })

	commitWords      = enumeration[record.CommitOrigin]()
	entryWords       = enumeration[record.MirrorStateKind]()
	stateWords       = enumeration[record.State]()
	transactionWords = enumeration[record.TransactionState]()
	configWords      = configForm()
	pointWords       = called("a point", list(point.Points, func(i int) string { return point.Point(i).String() }))
	codeWords        = called("an error code", until(func(i int) string { return wire.Code(i).String() }))
	apiWords         = called("a request or response by its name in Kafka", messageNames(append(wire.Messages(), wire.ActionMessages()...)))
	adminWords       = adminForm()
	reasonWords      = called("a reason", list(record.NumReasons, reason))
)

// enumeration returns the form of a type whose String method names its values. Other numbers are "?", or repeat a name.
func enumeration[T interface {
	~uint8
	fmt.Stringer
}]() form {
	words := make([]string, 1<<8)
	for i := range words {
		if word := T(i).String(); word != "?" && !slices.Contains(words[:i], word) {
			words[i] = word
		}
	}
	return wordsOf(words)
}

// configForm writes a topic config by its current name, and reads it by any of its names.
func configForm() form {
	numbers := map[string]int64{}
	for k := range record.ConfigKey(record.ConfigKeys) {
		for _, name := range k.Names() {
			numbers[name] = int64(k)
		}
	}
	f := called("a topic config", record.ConfigNames())
	f.take = func(raw jsontext.Value, n *names) (int64, *refusal) {
		return found(raw, n, numbers, "unknown value", record.ConfigNames)
	}
	return f
}

// called is wordsOf a list that is too long for a page, by what it is of.
func called(what string, list []string) form {
	f := wordsOf(list)
	f.accepts = what
	return f
}

// list makes the words of numbers below n.
func list(n int, word func(int) string) []string {
	words := make([]string, n)
	for i := range words {
		words[i] = word(i)
	}
	return words
}

// until makes the words of the numbers that have one.
func until(word func(int) string) []string {
	n := 0
	for n < 256 && word(n) != "?" {
		n++
	}
	return list(n, word)
}

// reason is the token of a reason; that of no reason is none.
func reason(i int) string {
	if record.Reason(i) == record.NoReason {
		return "none"
	}
	return record.Reason(i).Token()
}

// adminForm writes a request by its name in the start-stop revision, and reads it by its name in either KIP text.
func adminForm() form {
	words, older := adminRequests(), id.Names{AddRemove: true}
	numbers := map[string]int64{}
	for i, word := range words {
		if word != "" {
			numbers[word], numbers[older.Request(word)] = int64(i), int64(i)
		}
	}
	accepted := func() []string {
		return slices.DeleteFunc(adminRequests(), func(word string) bool { return word == "" })
	}
	f := called("a request by its name in Kafka or the KIP", words)
	f.take = func(raw jsontext.Value, n *names) (int64, *refusal) {
		return found(raw, n, numbers, "unknown value", accepted)
	}
	return f
}

// adminRequests are the words of admin-called: the mirror actions, and above them the other requests.
func adminRequests() []string {
	words := messageNames(wire.Messages())
	for i := 1; i < len(words); i += 2 {
		words[i] = "" // a response
	}
	copy(words, until(func(i int) string { return wire.MirrorAction(i).String() }))
	return words
}

// messageNames returns the names of the requests and responses, indexed by API.
func messageNames(all []wire.API) []string {
	words := make([]string, all[len(all)-1]+1)
	for _, a := range all {
		words[a] = a.String()
	}
	return words
}
