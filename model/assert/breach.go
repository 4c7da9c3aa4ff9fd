package assert

// Breach is the panic that ends a run when a leader under test breaks the contract of package leader. Unlike a Failure it says nothing
// about the model, and Enabled does not turn it off.
type Breach struct {
	// Text says what the leader did, in one line. Equal mistakes have equal texts, so that a sweep can group and minimize them.
	Text string
	// Detail quotes the input, and whatever else shows the cause. It may have several lines.
	Detail string
	// Hang says that the leader gave no answer in time. That depends on the wall clock, so the run proves nothing.
	Hang bool
}

// A Witness is a leader that can quote its last exchange, as a child process can. The host puts that into the Detail of
// a Breach that it finds.
type Witness interface{ LastExchange() string }

// Error returns the text and the detail.
func (b Breach) Error() string { return b.Text + "\n" + b.Detail }
