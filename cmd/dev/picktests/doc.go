// Command picktests reads the module in the current directory, and prints the arguments with which go test runs one suite:
//
//	go test -short=false $(go run ./cmd/dev/picktests long)
//	go test -race $(go run ./cmd/dev/picktests race)
//
// The long suite has every test that -short can change. Such a test refers to testing.Short or to rapid, which runs fewer checks under
// -short. The reference may pass through any number of the module's functions, variables and types.
//
// CI runs the long suite, and must end within an hour on two cores. So the suite omits every test whose doc comment has this line:
//
//	//test:slow
//
// Mark a test only if it takes more than 20 CPU-seconds, and either searches many seeds or schedules, or compiles the tree again. If it
// has two sizes, the quick suite still runs the smaller one. Run make test-long, which omits nothing, before a release and after a change
// of the generator.
//
// The race suite has every test whose doc comment has this line:
//
//	//test:race
//
// Names are matched without type checking, and one -run pattern serves all packages. Both can add a test to a suite, but not remove one.
package main
