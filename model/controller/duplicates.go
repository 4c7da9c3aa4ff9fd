package controller

import (
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// numbersAll reports whether a request with this number takes effect at most once, even where it names no topic (D47).
func (c *Controller) numbersAll(number uint32) bool {
	return c.spec.Config.OnRepeat() == protocol.RepeatAllNumbered && number != 0
}

// forgotten reports whether the image may have dropped the result of a request. Such a request must not be validated again.
func (c *Controller) forgotten(admin id.Node, number uint32) bool {
	return c.numbersAll(number) && number <= c.image.Forgotten(admin)
}

// earlierResult returns the result for a duplicate of a request that concerns a whole mirror, or false if the request is new.
func (c *Controller) earlierResult(admin id.Node, number uint32) (wire.Code, bool) {
	if r := c.image.Refusal(0, admin, number); r != nil {
		return wire.Code(r.Code), true
	}
	return wire.InvalidRequest, c.forgotten(admin, number)
}

// validatePatternsOnce returns the result of a request as a whole, and the record that gives its duplicates the same result.
// The patterns of a repeated request must not be applied: the mirror, or the topics that they match, may be new.
func (c *Controller) validatePatternsOnce(req *wire.MirrorTopicsRequest) (records []record.Metadata, code wire.Code, repeated bool) {
	if len(req.Patterns) == 0 || !c.numbersAll(req.Number) {
		return nil, c.refusesPatterns(req), false
	}
	if code, repeated = c.earlierResult(req.Client, req.Number); repeated {
		return nil, code, true
	}
	code = c.refusesPatterns(req)
	return []record.Metadata{&record.RefusalRecord{Admin: req.Client, Number: req.Number, Code: uint8(code)}}, code, false
}
