package cluster

// maxOutput bounds what is read of the output of a broker or a tool, in bytes.
const maxOutput = 16 << 20

// output keeps the first maxOutput bytes that a process writes.
type output struct {
	text      []byte
	truncated bool
}

func (o *output) Write(p []byte) (int, error) {
	kept := p[:min(len(p), maxOutput-len(o.text))]
	o.text = append(o.text, kept...)
	o.truncated = o.truncated || len(kept) < len(p)
	return len(p), nil
}
