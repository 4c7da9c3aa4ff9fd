package main

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// groups are the constants of event.Group, without "Events".
var groups = []string{"World", "Metadata", "Replica", "Mirror", "Coordinator", "Client", "Admin", "Outside"}

// tagValues has the values that each tag accepts.
var tagValues = map[string]*regexp.Regexp{
	"slot":  regexp.MustCompile(`^\w+$`),
	"file":  regexp.MustCompile(`^(-|[a-z_]*(,optional)?)$`),
	"range": regexp.MustCompile(`^(-?\d{1,16})?\.\.(\d{1,16})?$`),
	"role":  regexp.MustCompile(`^(broker|controller|client|fetcher|any)$`),
	"form":  regexp.MustCompile(`^\w+$`),
}

// reservedNames cannot name a field in a file. Every line has the first four, and the last is a file tag that lacks its comma.
var reservedNames = []string{"us", "kind", "node", "life", "optional"}

// validate returns the first mistake in a declaration that would lose a value, or make a history file ambiguous.
func (k kind) validate() error {
	if !slices.Contains(groups, k.Group) {
		return fmt.Errorf("unknown group %s; accepted: %s", k.Group, strings.Join(groups, ", "))
	}
	for _, role := range k.From {
		if roleConstants[role] == "" {
			return fmt.Errorf("unknown role %q", role)
		}
	}
	for i, f := range k.Fields {
		if err := f.validate(); err != nil {
			return fmt.Errorf("field %s: %w", f.Name, err)
		}
		for _, other := range k.Fields[:i] {
			if overlap(f.Slot, other.Slot) {
				return fmt.Errorf("%s and %s share the slot %s", other.Name, f.Name, f.Slot)
			}
			if f.Stored() && other.Stored() && f.fileName() == other.fileName() {
				return fmt.Errorf("%s and %s are both called %s in files", other.Name, f.Name, f.fileName())
			}
		}
	}
	return nil
}

func (f field) validate() error {
	for _, tag := range strings.Fields(string(f.tag)) {
		key, _, _ := strings.Cut(tag, ":")
		value, quoted := f.tag.Lookup(key)
		if accepted := tagValues[key]; accepted == nil || !quoted || !accepted.MatchString(value) {
			return fmt.Errorf("invalid tag %s", tag)
		}
	}
	slotType, ok := slotTypes[f.Slot]
	if !ok {
		return fmt.Errorf("event.Event has no slot %s; name one in a slot tag", f.Slot)
	}
	if !fits(f.Type, slotType) {
		return fmt.Errorf("%s does not fit the slot %s, which is %s", f.Type, f.Slot, slotType)
	}
	if least, most := f.bounds(); least > most || most > f.slotLimit() {
		return errors.New("the range is empty, or does not fit the slot")
	}
	if slices.Contains(reservedNames, f.fileName()) {
		return fmt.Errorf("the name %s is reserved in files", f.fileName())
	}
	return nil
}

// sizes has the bits of the types that an integer slot can hold, apart from the model's enumerations and small ids.
var sizes = map[string]int{
	"bool":         1,
	"int8":         8,
	"uint8":        8,
	"int16":        16,
	"uint16":       16,
	"id.Topic":     16,
	"int32":        32,
	"uint32":       32,
	"id.Partition": 32,
	"int64":        64,
	"uint64":       64,
	"id.Duration":  64,
	"id.Set":       64,
}

// oneByte matches the other types of the model. They are enumerations and small ids.
var oneByte = regexp.MustCompile(`^(event|id|point|protocol|record|wire)\.\w+$`)

// fits reports whether a slot holds every value of a type. A slot that is not a plain integer holds only its own type.
func fits(fieldType, slotType string) bool {
	if strings.Contains(slotType, ".") {
		return fieldType == slotType
	}
	if size, ok := sizes[fieldType]; ok {
		return size <= sizes[slotType]
	}
	return oneByte.MatchString(fieldType)
}

// overlap reports whether two slots share bits of an event.Event.
func overlap(a, b string) bool {
	return a == b || eventField(a) == b || a == eventField(b)
}
