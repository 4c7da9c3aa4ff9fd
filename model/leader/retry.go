package leader

// retryDelay returns how long a FAILED partition backs off, which doubles with each consecutive failure. Without a retry, it takes
// RecoverMirrorTopics or a stop to leave FAILED.
func (c Config) retryDelay(failed Record) (millis int64, retries bool) {
	const maxDoublings = 20
	attempts := int64(failed.Attempts)
	doublings := min(max(attempts-1, 0), maxDoublings)
	return min(c.RetryMillis<<doublings, c.RetryMaxMillis), failed.Reason.Retryable() && attempts <= c.RetryAttempts
}

// takeRecoveryRequest resets the failure count if the view has a new RecoverMirrorTopics request, and reports whether it has.
func (r *Record) takeRecoveryRequest(v View) bool {
	if v.Recovery <= r.Recovery {
		return false
	}
	r.Attempts, r.Recovery = 0, v.Recovery
	return true
}
