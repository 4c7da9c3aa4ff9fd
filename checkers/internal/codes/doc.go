// Package codes names error codes in the sentences of violations.
package codes
