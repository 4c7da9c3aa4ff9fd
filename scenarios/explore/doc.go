// Package explore checks every schedule of a scenario up to a bound on perturbations and crashes.
// The entry point is [Explore].
package explore
