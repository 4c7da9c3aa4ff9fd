// Package upstream says which findings the KIP-1279 prototype has fixed, so that every report agrees with FINDINGS.md.
package upstream
