// Package lastcheck gives an interrupted search the time to check its best result.
//
//	last := lastcheck.New(ctx)
//	defer last.Release()
//	last.Reserve(stopSearching)
//	ok := check(last.Context(), search())
package lastcheck
