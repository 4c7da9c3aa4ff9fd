package linearize

import (
	"bytes"
	"cmp"
	"html"
	"io"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
)

// Picture is a window for whose operations no order was found, as a page for a browser: a row for each node, a box for each
// operation from its call to its return, and how far each attempt to put them into an order came.
type Picture struct {
	Object   string // as that of its Anomaly
	sentence string
	cited    []porcupine.Operation // by the sentence
	model    porcupine.Model
	info     porcupine.LinearizationInfo
}

// Write writes the page, which is HTML and needs no other file.
func (p *Picture) Write(out io.Writer) error {
	var page bytes.Buffer
	if err := porcupine.Visualize(p.model, p.info, &page); err != nil {
		return err
	}
	title := "<title>" + html.EscapeString(p.Object) + "</title>"
	text := bytes.Replace(page.Bytes(), []byte("<title>Porcupine</title>"), []byte(title), 1)
	text = bytes.Replace(text, []byte("<body>\n"), []byte("<body>\n"+p.head()), 1)
	_, err := out.Write(text)
	return err
}

// head is what a person reads first.
func (p *Picture) head() string {
	return `    <div style="font-family: sans-serif; max-width: 60em; padding: 30px 10px 0">
      <h1 style="font-size: 1.2em">` + html.EscapeString(p.Object) + `</h1>
      <p>` + html.EscapeString(p.sentence) + `.</p>
      <p>A box is an operation, from its call to its return. A line through the boxes is an order in which they may have
      taken effect; where it is red, the operation cannot follow in that order with what it returned. Point at a box for
      the state before it and after it. Times are in half events of the history: 2n is the event n.</p>
    </div>
`
}

// rows sets each operation's ClientId to a row, and returns the rows' names. A node gets one row per concurrent operation.
func (c *CrossCheck) rows(ops []porcupine.Operation) (drawn []porcupine.Operation, names []string) {
	drawn = slices.Clone(ops)
	slices.SortStableFunc(drawn, func(a, b porcupine.Operation) int { return cmp.Or(a.ClientId-b.ClientId, cmp.Compare(a.Call, b.Call)) })
	busy := map[string]int64{} // until when
	for i, op := range drawn {
		node := "the log"
		if id.Node(op.ClientId) != id.None {
			node = c.Topology.Names.Node(id.Node(op.ClientId))
		}
		row := node
		for n := int64(2); busy[row] > op.Call; n++ {
			row = node + " (" + spell.Num(n) + ")"
		}
		if busy[row] == 0 {
			names = append(names, row)
		}
		busy[row], drawn[i].ClientId = op.Return+1, slices.Index(names, row)
	}
	return drawn, names
}

// picture looks at the operations once more and keeps what the search found.
func picture[S specified](c *CrossCheck, object string, init S, ops []porcupine.Operation) *Picture {
	drawn, names := c.rows(ops)
	p := &Picture{Object: object, model: specification(init)}
	p.model.DescribeOperation = func(input, _ any) string {
		return strings.TrimPrefix(input.(act[S]).describe(c.Topology.Names), "the ")
	}
	p.model.DescribeState = func(state any) string { return html.EscapeString(state.(S).describe(c.Topology.Names)) }
	p.model.DescribeOperationMetadata = func(x any) string { return x.(string) }
	for i := range drawn {
		drawn[i].Metadata = html.EscapeString(spoken(c.Topology.Names, drawn[i]))
	}
	_, p.info = porcupine.CheckOperationsVerbose(p.model, drawn, 0)
	first := slices.MinFunc(ops, func(a, b porcupine.Operation) int { return cmp.Compare(a.Call, b.Call) }).Call
	var rows []porcupine.Annotation
	for i, name := range names {
		rows = append(rows, porcupine.Annotation{ClientId: i, Start: first - 1, Description: name, Details: "the operations of " + name,
			BackgroundColor: "#ffffff"})
	}
	p.info.AddAnnotations(rows)
	p.sentence, p.cited = complain(c.Topology.Names, object, drawn, p.info)
	return p
}
