// Package spelling measures how far a word is from another, to recognize typing mistakes.
//
//	spelling.Distance("shiping", "shipping") // 1
package spelling
