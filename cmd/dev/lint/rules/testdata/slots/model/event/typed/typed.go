package typed

import "mirrorsim/model/event"

type Truncated struct{ Offset int64 }

func AsTruncated(e *event.Event) Truncated { return Truncated{Offset: e.Offset} }
