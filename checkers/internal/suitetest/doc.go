// Package suitetest has the tests that feed hand-made histories to the ledger and all checkers together. A test of one family of checks is
// beside that family.
package suitetest
