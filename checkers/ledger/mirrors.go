package ledger

// Mirrors follows each mirrored partition through its states, in its [MirrorState], [MirrorRun] and [MirrorFetcher].
//
// A state that is only stored (StateStored) starts no run and no stop. It takes effect at most once: when its batch or the state is
// reported as committed, or when a leader's read or write returns it. [Ledger.State] can lag behind that, because it waits for the
// coordinator to report the commit or to load its log. Late commits from a deposed coordinator are ignored. A leader that enters STOPPING
// also begins the stop, if that comes before the state takes effect.
//
// Mirrors itself holds only a counter, which a copy of the struct clones, and which no fingerprint needs.
type Mirrors struct {
	ledger *Ledger

	entries int // how many (cluster, mirror, partition) have an entry number
}
