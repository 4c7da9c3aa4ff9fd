package liveness

import (
	"mirrorsim/checkers/internal/about"
	"mirrorsim/model/id"
)

// status is how far a task of the liveness phase has got.
type status uint8

const (
	done    status = iota
	pending        // a violation if the phase ends now, unless damage excuses it
	waiting        // for a cause that the design accepts
)

// waitCause is why a task may stay unfinished.
type waitCause uint8

const (
	noCause             waitCause = iota
	deadReplica                   // the protocol waits for every replica, and one is outside the core
	lostUpstream                  // the check for a mirror loop needs a response from a lost cluster
	unconfirmedDeletion           // every source broker has to confirm that the topic is gone, and one is outside the core
	endlessTransaction            // only a stop can end the transaction that blocks a consumer
	blockedCoordinator            // __transaction_state needs a replica outside the core to end the transaction that blocks a consumer
	loweredMinimum                // only a write or a replica's return commits what waited when min.insync.replicas was lowered
	fewRetries                    // every retry so far may have asked a faulty broker of the source
	lastingFault                  // a faulty broker would block the work on Kafka too
)

// wait is a cause, and the brokers outside the core without whose faults it would not exist. The zero value is no wait.
type wait struct {
	cause  waitCause
	blamed id.Set
}

// progress is the result of judging a task. The zero value says that it is done.
type progress struct {
	status status
	wait   wait // set if and only if it is waiting

	subject about.Subject
	why     string // continues a sentence that begins with the partition
	asked   string // the fact that the phase demands
	found   string // the fact that contradicts it
	excuse  string // the damage outside the fault model that the task depends on

	truncatedAt id.Duration // see Pending.TruncatedAt
}

// unfinished returns the result of a pending task.
func unfinished(subject about.Subject, why, asked, found string) progress {
	return progress{status: pending, subject: subject, why: why, asked: asked, found: found}
}

// waitingFor returns p as waiting for w. It returns p itself if p is done or w has no cause.
func (p progress) waitingFor(w wait) progress {
	if p.status != done && w.cause != noCause {
		p.status, p.wait = waiting, w
	}
	return p
}
