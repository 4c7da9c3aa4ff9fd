package intent

const (
	HotLoopBound     = hotLoopBound
	EventsPerRequest = eventsPerRequest
)
