// Package storedseed spares a test the search for a seed. A test that claims "some seed shows this" runs only the seed that its package's
// testdata/seeds.txt has under the test's name:
//
//	storedseed.Require(t, 2000, func(seed uint64) bool { return losesRecords(t, seed) })
//
// A change of the model or of the generator can turn that seed into another run. The test then fails, and `make generate` searches again.
// It runs each test that a seeds.txt names with the flag -find-seeds, and fails if no seed is left. Give a new or renamed test
// its seed with:
//
//	go test ./PACKAGE -short=false -run TestName -find-seeds
package storedseed
