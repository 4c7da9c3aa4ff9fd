// Package acceptance has the tests that run whole scenarios through several packages: the built-in cases, the corpus, the known limits,
// the recorded runs of real brokers, and the hashes that pin determinism.
package acceptance
