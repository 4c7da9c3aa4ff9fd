// Package admin reads a running Kafka cluster into a snapshot. It sends only requests that describe or list, and each request
// covers all the partitions of a broker, or a page of topics or groups.
//
//	client, err := admin.NewClient(ctx, []string{"broker-1:9093"}, "client.properties")
//	cluster, err := client.Snapshot(ctx)
//
// # Load and retries
//
// A full reading sends a broker about 20 requests, plus one for each 2,000 partitions, 500 topics or 500 groups, and one for each epoch
// of the longest history. Retriable errors and broken connections are retried five times, within 30 s. If a reply exceeds 100 MiB, the
// retry asks for half as much at a time.
//
// # Key stores
//
// As in Java, a PKCS12 trust store that has no password is read under any password, and a certificate may have a negative serial number.
// A Go program that calls plan.Import needs "godebug x509negativeserial=1" in its own go.mod for such a certificate. The password of a
// key in a JKS file must be in ISO 8859-1.
//
// # Unreachable brokers
//
// All bootstrap servers are asked at once, and the first that answers is used. A broker that lets a connection (10 s) or a request (30 s)
// time out is not contacted again during the import. The facts that only it has are unknowns, which name its address.
//
// Each reading asks every broker for its cluster id at the address that it advertises. An address that cannot be reached is an unknown
// in the plan. If none can, or if another cluster answers at one, the import exits with 2 and names the address.
//
// The source counts as down only if every connection to its bootstrap servers is refused, times out or finds no route to the host. The
// import exits with 2 if a server accepts a connection but gives no metadata, a host name does not resolve, the network is unreachable
// or the destination is dead. An interrupted import prints nothing.
package admin
