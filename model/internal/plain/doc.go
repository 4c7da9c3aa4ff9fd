// Package plain converts between the simulator's compact types and the plain values of package kip1279.
package plain
