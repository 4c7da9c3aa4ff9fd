// Package narrate formats events, lists and durations as text.
package narrate
