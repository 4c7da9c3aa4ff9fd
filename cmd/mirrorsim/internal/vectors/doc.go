// Package vectors writes the test vectors of package kip1279. docs/rules.md describes their format.
//
// The results in named.jsonl are worked out from the KIP's steps, and a test checks the package against them. All other results
// are computed by the package.
package vectors
