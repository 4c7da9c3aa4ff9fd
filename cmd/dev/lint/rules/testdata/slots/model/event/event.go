package event

type Event struct {
	Kind   uint8
	To     uint8
	Offset int64
}

type Schema struct{ Name string }

func (e *Event) Mix() int64 { return e.Offset }
