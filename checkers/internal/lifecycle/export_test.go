package lifecycle

const (
	HotLoopBound     = hotLoopBound
	EventsPerRequest = eventsPerRequest
)
