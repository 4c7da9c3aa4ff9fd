// Package spell formats the numbers, batches and ages in the messages of checkers and reports.
package spell
