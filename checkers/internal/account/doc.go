// Package account has the data behind the account of records: a [Book] of what producers wrote and were told, and the [Fate] that each
// record can have on a cluster. Package ledger fills the book from the history, and decides the fates.
package account
