package findings

import (
	"fmt"
	"strings"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/format"
)

// Find returns the catalogue case or the finding with the given name, ignoring case. The error is a *format.InputError.
func Find(name string) (catalogue.File, error) {
	var names []string
	for _, f := range append(catalogue.All(), All()...) {
		if strings.EqualFold(f.Name, name) {
			return f, nil
		}
		names = append(names, f.Name)
	}
	return catalogue.File{}, &format.InputError{Word: name, Message: fmt.Sprintf("no scenario is called %q", name), Want: names}
}
