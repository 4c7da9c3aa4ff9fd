package history

import (
	"fmt"
	"strings"

	"mirrorsim/model/event"
)

// Tables returns the Markdown that "mirrorsim help events" prints: for each kind a heading, its meaning and a table of its fields.
func Tables() string {
	var b strings.Builder
	for k := event.Started; int(k) < event.Kinds; k++ {
		r := &rows[k]
		source := strings.Join(r.roles(), " or ")
		if len(r.from) == roles {
			source = "any node"
		}
		fmt.Fprintf(&b, "### `%s`, from %s\n", k, source)
		fmt.Fprintf(&b, "typed.%s\n", r.doc)
		if len(r.fields) > 0 {
			b.WriteString("\n| Field | Meaning |\n|---|---|\n")
		}
		for i := range r.fields {
			f := &r.fields[i]
			name := f.name
			if f.optional {
				name += "?"
			}
			fmt.Fprintf(&b, "| `%s` | %s |\n", name, f.note())
		}
		b.WriteString("\n")
	}
	return b.String()
}

// note returns the field's meaning and the values that it accepts. Ranges of numbers are left out.
func (f *field) note() string {
	switch {
	case f.means == "":
		return f.form.accepts
	case strings.HasPrefix(f.form.accepts, "a whole number"):
		return f.means
	}
	return f.means + " (" + f.form.accepts + ")"
}
