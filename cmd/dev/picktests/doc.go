// Command picktests reads the module in the current directory, and prints the arguments with which go test runs the tests for the race
// detector:
//
//	go test -race $(go run ./cmd/dev/picktests)
//
// It picks every test whose doc comment has this line:
//
//	//test:race
//
// One -run pattern serves all packages, so a test that shares its name with a marked one may run too.
package main
