// Package owed is the bookkeeping of the property promotion-keeps. A cluster owes a record from the moment that it commits it, and
// stops owing it only for one of the reasons that [Status] lists.
//
//	list.Add(offset, r, batch)
//	for i := range list.Between(0, logStart) { ... }
//
// It does not use the fates of package committed. Those justify each truncation when it happens, and accept that a record can be
// copied again. A promotion can come before that.
package owed
