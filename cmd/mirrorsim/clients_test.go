package main

import "testing"

// clientRunbook is prototypeRunbook for a file of testdata/clients.
func clientRunbook(t *testing.T, name string, oldNew ...string) string {
	t.Helper()
	return prototypeRunbook(t, "../clients/"+name, oldNew...)
}

func TestClientsReachALiveBroker(t *testing.T) {
	const name, last = "reassign-with-brokers-down", "expect leo A/t-0=0\n"
	const removed = "expect no-loss except outside-the-fault-model A/t<=10\n"
	excused := []string{last, last + "expect excused durability,linearizable-log\n" + removed}
	wantText(t, clientRunbook(t, name, excused...), 0, "warning")

	// A producer that starts now needs metadata and a producer id, and a group needs its coordinator.
	writes := append(excused, "client p producer on A\n", "client p producer on A\nclient q producer on A\n",
		last, "produce q A/t-0 1\nexpect error last=NONE\n")
	wantText(t, clientRunbook(t, name, writes...), 0, "warning")

	allDead := []string{"wait 10m\n", "fault crash a3\nfault crash a4\nwait 10m\n"}
	wantText(t, clientRunbook(t, name, allDead...), 1, "", "REQUEST_TIMED_OUT")
}

func TestABrokerWithoutMetadataAnswersNoLookup(t *testing.T) {
	wantText(t, clientRunbook(t, "booting-broker-answers"), 0, "warning")
}

func TestAnUnknownTransactionalIDIsRefusedAsInKafka(t *testing.T) {
	wantText(t, clientRunbook(t, "crossing-error"), 0, "warning")
}

func TestAConsumerWithoutAGroupObeysItsResetPolicy(t *testing.T) {
	const name = "tail-reader"
	wantText(t, clientRunbook(t, name), 0, "warning")
	wantText(t, clientRunbook(t, name, "latest\nwait", "earliest\nwait", "reads r=2", "reads r=10"), 0, "warning")
	wantText(t, clientRunbook(t, name, "latest\nwait", "latest from=3\nwait", "reads r=2", "reads r=7"), 0, "warning")
	wantText(t, clientRunbook(t, name, "latest\nwait", "none\nwait", "reads r=2", "reads r=0"), 1, "", "stopped with OFFSET_OUT_OF_RANGE")
}

func TestATransactionTimesOutFromItsStart(t *testing.T) {
	const name, commit = "timeout-starts-again", "commit pay\nexpect no-loss\n"
	wantText(t, clientRunbook(t, name, commit, "commit pay\nexpect error last=INVALID_TXN_STATE\n"), 0, "warning")

	// After a short outage, the transaction has the rest of its 60 s.
	const outage = "wait 2s\nfault crash east\nwait 15m\nstop * in out\nuntil writable west/*\nwait 2d\nfault heal east\nwait 30s\n" + commit
	restart := "wait 20s\nfault crash east\nwait 1s\nfault heal east\n"
	wantText(t, clientRunbook(t, name, outage, restart+"at 55s commit pay\nexpect error last=NONE\n"), 0, "warning")
	wantText(t, clientRunbook(t, name, outage, restart+"at 65s commit pay\nexpect error last=INVALID_TXN_STATE\n"), 0, "warning")
}

func TestAStoppedProcessorLeavesItsGroupAfterItsSession(t *testing.T) {
	const name, failedCheck = "stopped-processor-stays-a-member", "VIOLATED|not met|timed out:"
	wantText(t, clientRunbook(t, name)+" --verbose", 1, failedCheck, "stopped with READ_ONLY_TOPIC")

	const rest = "wait 1h\nleave billing\n"
	reset := func(wait, code string) string {
		return "wait " + wait + "\nreset-offset billing west/orders-0 to=10\nexpect error last=" + code + "\n" + rest
	}
	wantText(t, clientRunbook(t, name, rest, reset("30s", "UNKNOWN_MEMBER_ID")), 1, failedCheck)
	wantText(t, clientRunbook(t, name, rest, reset("50s", "NONE")), 1, failedCheck)
}

func TestAResetAfterStreamsHasClosedIsAWarning(t *testing.T) {
	const name = "streams-close"
	wantText(t, clientRunbook(t, name), 4, "", `warning: "reset-offset billing .* Streams stays in its group for 45s`)
	wantText(t, clientRunbook(t, name, "leave billing\n", "leave billing\nwait 45s\n"), 0, "warning")
	wantText(t, clientRunbook(t, name, "leave billing\nreset-offset billing", "leave g\nreset-offset g"), 0, "warning")
}

func TestAnExpiredTransactionalIDIsAWarning(t *testing.T) {
	const name = "transactional-id-expiry"
	wantText(t, clientRunbook(t, name), 4, "", `:24: warning: "produce pay-east .* has expired after 7 idle days`)
	wantText(t, clientRunbook(t, name, "wait 8d", "wait 6d"), 0, "warning")
}
