// Command eventgen derives everything about the kinds of events from their declarations in model/event/typed. Its argument is the
// project's root directory. It writes:
//
//   - model/event/kinds.go: the Kind constants, their groups and their schemas;
//   - model/event/typed/codec.go: the conversions to and from event.Event;
//   - scenarios/history/kinds.go: the fields of history files, which "mirrorsim help events" also prints.
//
// A declaration is a struct with a doc comment and a directive:
//
//	//event:kind number=24 group=Replica from=broker
//
// The number is the value of the Kind. Stored recordings have its hash, so a new kind takes the next free one. The group is an event.Group
// without "Events". from lists the roles of the nodes that report the kind, or is "any".
//
// A field's line comment documents it in Go and in the help. Its tags are all optional:
//
//	slot   the field of event.Event that holds it; by default the one of the same name. Topic and Index are the halves of Partition.
//	file   its name in history files, by default in snake case. ",optional" omits it when it is zero or id.None.
//	       "-" is for a field that the history reader derives from another one.
//	range  the numbers that a file may have, such as "1..65535", "-1.." or ".."; by default from 0 to the slot's maximum.
//	role   the role of an id.Node: broker (the default), controller, client, fetcher or any.
//	form   a variable of scenarios/history that reads and writes the field, if its type does not decide that.
//
// The order of the fields is their order in history files. Read declaration.go first.
//
// # Adding an event
//
//  1. Declare a struct in model/event/typed. Its //event:kind line takes the value of event.Kinds as its number, and one of the groups
//     in model/event/schema.go. "go generate ./model/event/typed" runs this command.
//  2. Report it where it happens. This changes the hash of every run that has the event, so old recordings of such runs will differ.
//  3. Give it a sentence in a tell_*.go file of scenarios/internal/narrate, or list it in silentKinds there. If a checker needs it,
//     read it in the ledger's fold for its group.
package main
