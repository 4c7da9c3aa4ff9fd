// Command mirrorbench measures how quickly generated runs find bugs.
//
//	mirrorbench search [-runs N] [-seed-start SEED] [-only REGEXP] [-all] [-dir DIR]
//	mirrorbench speed [-protocol REVISION] [-allow-known] [-runs N] [-seed-start SEED] OLD NEW
//	mirrorbench proposal [-runs N] [-seed-start SEED] PAGE
//
// search plants each protocol option that a scenario file shows to be harmful, and prints the swarm runs and CPU time to
// the first violation. speed compares the swarm runs per CPU-second and the peak memory of two mirrorsim binaries. The results
// are in docs/performance.md. proposal rewrites the seed figures of docs/proposal.md; a test with -update rewrites
// its lists of findings.
//
// An option is harmful if a scenario file that names it violates a property with it, but not with hardened's choice. search
// plants it in hardened. If other safeguards mask it in that scenario, they are switched off and listed. A violation counts
// only if the same seed passes without the option.
//
// The exit status is 0 after a measurement and 2 after an error.
package main
