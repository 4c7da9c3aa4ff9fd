// Package testenv holds helpers shared by the tests of the scenario packages.
package testenv
