// Package planwriter writes a plan file from the snapshots of two clusters. A fact that the snapshots lack is written as unknown
// where the file has a key for it, and is otherwise listed under the file's unknown key.
//
//	text, missing, err := planwriter.Write(planwriter.Input{Source: source, Mirror: mirror})
//
// # The direction of a topic
//
// Each cluster's kafka-cluster-mirrors output lists the topics that are mirrored to it.
//
//   - If the mirror lists a topic, it goes from source to mirror.
//   - If the source lists it, and the mirror omits it or has it STOPPED, it goes from mirror to source. The steps leave it alone, and
//     also the clients that use only such topics.
//   - If both list it, and it is STOPPED on both or on neither, it goes from source to mirror, with an unknown.
//   - If neither lists it, --state gives its state. Without that flag, it is left out if the mirror lists other topics that are not
//     FAILED, and otherwise taken to be MIRRORING. Both cases are unknowns.
//
// --state also covers a topic that only the source lists, as STOPPED. If no topic goes from source to mirror, the import exits with 2. A
// topic that goes from mirror to source is measured in the wrong order, so its copy can appear ahead of its origin. The origin's end is
// then raised to match, with an unknown.
package planwriter
