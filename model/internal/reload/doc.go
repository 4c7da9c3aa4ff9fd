// Package reload compares a component with a copy loaded from its stored state. No other package of the model may use reflection.
//
// State that a restart forgets does harm only if something depends on it afterwards. So the model also loads scratch copies with its
// own load code and compares them with the live state. A difference violates the property "assertion" and names the field.
//
//   - Coordinators are compared with one that replays the log or a compacted copy, at sampled offsets until the cleaner changes the
//     log.
//   - A mirror partition is compared with a new leader that loads its record, at each transition and sometimes while idle.
//   - A log is compared with a follower's copy and with itself after a restart, on the state that Kafka keeps. This happens after an
//     alignment, a stop, an offset sync and the run; long logs are sampled.
//
// A new field of a coordinator or mirror partition is checked unless its package's reload.go lists it as volatile.
package reload
