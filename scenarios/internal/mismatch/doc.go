// Package mismatch lets the error of an unmet expectation carry what it found, so that no caller reads its message.
//
//	return mismatch.Found{Kind: mismatch.Absent}.Errorf("%v has no leader", tp) // in Check
//	found := mismatch.Of(err)                                                   // in its caller
package mismatch
