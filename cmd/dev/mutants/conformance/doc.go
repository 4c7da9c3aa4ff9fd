// Command conformance runs built-in test cases under a revision, for TestCatalogueKillsTheRulesMutants. It is built with the mutants
// laid over the model, and knows nothing of them.
//
//	conformance hash REVISION CASE          prints the hash and the length of the history on the default schedule
//	conformance events REVISION CASE        prints that history
//	conformance compare REVISION CASE=HASH  prints the case's name if the hash is another, and then judges that run
//	conformance verify REVISION CASE        is mirrorsim scenarios verify --allow-known, which also runs the wrong lines
//
// Each command takes any number of cases. The first failure goes to standard error, and ends the program with exit status 1.
package main
