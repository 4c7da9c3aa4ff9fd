// Command bench measures how quickly generated runs find bugs, and what each command costs.
//
//	dev/bench search [-runs N] [-seed-start SEED] [-only REGEXP] [-all] [-dir DIR]
//	dev/bench speed [-protocol REVISION] [-allow-known] [-runs N] [-seed-start SEED] OLD NEW
//	dev/bench proposal [-runs N] [-seed-start SEED] PAGE
//	dev/bench scale [-only REGEXP] MIRRORSIM
//
// search plants each protocol option that a scenario file shows to be harmful, and prints the swarm runs and CPU time to
// the first violation. speed compares the swarm runs per CPU-second and the peak memory of two mirrorsim binaries.
// proposal rewrites the seed figures of docs/proposal.md; a test with -update rewrites its lists of findings.
//
// scale times the commands of a mirrorsim binary on small inputs and on large ones, and prints a table. docs/performance.md has the
// method and a few of the rows. Start it in the repository's root. Its rows are in scalerows.go. To time mirrortest.RunFile, it starts
// itself as "dev/bench runfile FILE", so those rows measure the source tree and not the binary.
//
// An option is harmful if a scenario file that names it violates a property with it, but not with hardened's choice. search
// plants it in hardened. If other safeguards mask it in that scenario, they are switched off and listed. A violation counts
// only if the same seed passes without the option.
//
// The exit status is 0 after a measurement and 2 after an error.
//
// # Reading the results of search
//
//	make bench-search
//
// Some options need races that are too rare for 2,000 seeds. The output names a written scenario that covers each of those.
// The generator is designed to find these options, so they say little about unknown bugs.
// Each row of the output is a single measurement, and can vary tenfold. ARGS="-all -only marker=" counts every detecting seed, which
// gives a rate.
//
// The long tests take each harmful option of the revision "first" that hardened replaces, and check that its stored seed detects it.
// These options fail too rarely to search for a seed, so the tests only check that a written scenario shows each:
//
//   - alignment-truncation=lme, below-source-start=drop, config-sync=before-mirroring and source-lacks=keep-log
//   - cancelled-start=abort-transactions, coordinator-read=committed and source-epoch=per-fetcher
//   - offset-reclamp=all, producer-ids=keep-and-reset and reset-scope=producers-and-transactions
//   - follower-restart=no-overlap and isr-refusal=kafka
package main
