// Package wire holds one struct for each request and response, with Kafka's names. Bodies are pointers, immutable after
// they are sent; a duplicate or a fork shares them. One message carries one partition, so that an idle partition costs a
// busy one nothing. A request's Correlation is echoed by its response. Read wire.go first; the files after it group the
// messages by who talks to whom.
//
// # Adding a message
//
// model/wire/reassign.go is an example.
//
//  1. Append the API and its name in model/wire/wire.go. Declare the request and response with API and Words. Words must cover every
//     field that can change what the receiver does, or the search merges states that differ.
//  2. Add both to asked.go, and to forward.go if brokers forward the request to the controller. The tests of wire fail until their
//     lists have it.
//  3. Handle it in the receiver's Step. Traces and history files pick up the name and the fields by themselves.
package wire
