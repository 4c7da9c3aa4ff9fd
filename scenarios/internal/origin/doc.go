// Package origin names the scenarios that a program makes, and tells them from those that a person wrote.
//
//	s.Name = origin.OfSeed(7, faults.Swarm)
//	origin.Generated(s.Name + "-shrunk") // true
//
// The name carries this fact because it survives printing and parsing, so a printed scenario runs as the original did.
package origin
