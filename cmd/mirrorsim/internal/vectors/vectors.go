package vectors

import (
	"bufio"
	_ "embed"
	"fmt"
	"io"

	"github.com/go-json-experiment/json"

	"mirrorsim/model/kip1279"
)

//go:embed named.jsonl
var named string

// Write prints one JSON object per line: the named vectors, then the exhaustive ones of each rule.
func Write(w io.Writer) error {
	out := bufio.NewWriter(w)
	fmt.Fprint(out, named)
	for _, r := range rules() {
		if err := r.write(out); err != nil {
			return err
		}
	}
	return out.Flush()
}

type anyRule interface{ write(io.Writer) error }

// rule is one function of package kip1279, with its inputs.
type rule[In, Out any] struct {
	name   string
	inputs []In
	eval   func(kip1279.Revision, In) Out
}

func define[In, Out any](name string, inputs []In, eval func(kip1279.Revision, In) Out) anyRule {
	return rule[In, Out]{name, inputs, eval}
}

type vector[In, Out any] struct {
	Rule  string       `json:"rule"`
	Name  string       `json:"name"`
	Input In           `json:",embed"`
	Want  results[Out] `json:"want"`
}

type results[Out any] struct {
	AddRemove Out `json:"add-remove"`
	StartStop Out `json:"start-stop"`
	Aligned   Out `json:"aligned"`
	Hardened  Out `json:"hardened"`
}

func (r rule[In, Out]) results(in In) results[Out] {
	return results[Out]{r.eval(kip1279.AddRemove(), in), r.eval(kip1279.StartStop(), in), r.eval(kip1279.Aligned(), in),
		r.eval(kip1279.Hardened(), in)}
}

func (r rule[In, Out]) write(w io.Writer) error {
	for i, in := range r.inputs {
		if err := json.MarshalWrite(w, vector[In, Out]{r.name, fmt.Sprintf("%s-%d", r.name, i+1), in, r.results(in)}); err != nil {
			return err
		}
		fmt.Fprintln(w)
	}
	return nil
}

// orNull returns a value that is printed as null unless ok.
func orNull[T any](value T, ok bool) *T {
	if !ok {
		return nil
	}
	return &value
}
