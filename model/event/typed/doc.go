// Package typed declares every kind of event as a struct with named fields. An [event.Event] is the packed form of such a struct,
// together with its index, time and node.
//
// To read an event of any kind, switch on [Unpack]:
//
//	switch x := typed.Unpack(e).(type) {
//	case typed.Truncated:
//		fmt.Println(x.LogEndBefore - x.LogEnd)
//	}
//
// The cases are struct values: a pointer type never matches. Where the kind is known, its As function, such as [AsTruncated],
// does the same without allocating. To write an event, call the struct's Pack method. The fmt verb %v prints both forms in words.
//
// Partition, Topic and Mirror fields say what the event is about. A mirrored partition has the same ids on both clusters, and the event's
// Node tells the sides apart. Where a comment says "none", a node is [id.None], which is not the zero value,
// a batch is nil, and anything else is zero.
//
// These structs are the only description of the kinds. "make generate" derives the rest from them; cmd/dev/eventgen explains their
// directives and tags.
//
// An [event.Event] has a fixed size, so that it is hashed and copied without allocation. The linter allows access to its shared slots
// only in model/event and scenarios/history.
package typed
