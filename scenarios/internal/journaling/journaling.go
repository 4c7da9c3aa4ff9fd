package journaling

// Mode says when a run writes its journal. The zero value is at once. Embed it under an unexported alias.
type Mode struct{ deferred bool }

func (m *Mode) mode() *Mode { return m }

// Options is a pointer to a struct that embeds a Mode.
type Options interface{ mode() *Mode }

// Defer makes the run write no journal until one is needed.
func Defer(o Options) { o.mode().deferred = true }

// Take reports whether the journal was deferred, and resets the mode.
func Take(o Options) (deferred bool) {
	deferred, o.mode().deferred = o.mode().deferred, false
	return deferred
}
