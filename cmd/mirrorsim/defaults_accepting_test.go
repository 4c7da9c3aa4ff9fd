package main

import "testing"

const promotedStandby = `scenario promoted
cluster east brokers=1
cluster west brokers=1
topic orders on east partitions=1 replicas=1 cleanup.policy=compact
client shop-east producer on east
client shop-west producer on west
mirror to-west from east to west
mirror to-east from west to east absent
start orders in to-west
produce shop-east east/orders-0 8 key=1
wait 2m
stop orders in to-west
until writable west/*
`

func TestABoundAcceptsNoLossOfAnotherCluster(t *testing.T) {
	const wrongDirection = "produce shop-west west/orders-0 3 key=20\nstart orders in to-west\nwait 1m\n"
	rightResult{exit: 1, want: "3 records of west/orders"}.check(t, promotedStandby+wrongDirection+"expect lost east/orders<=5\n")
	rightResult{}.check(t, promotedStandby+wrongDirection+"expect discarded west/orders<=3\n")
}

func TestAKeptValueComesBeforeTheWaitThatItBlocks(t *testing.T) {
	const lateFailback = `produce shop-west west/orders-0 1 key=2 tombstone
produce shop-west west/orders-0 1 key=4
wait 2d
create to-east
start orders in to-east
until same-log west/* east/*
`
	rightResult{exit: 1, want: "tombstone expired.* Then line 19 timed out", unwanted: "No known flaw"}.check(t, promotedStandby+lateFailback)
}

func TestABackgroundFaultThatIsNotDueNeedsAWait(t *testing.T) {
	right := rightResult{exit: exitUnknown, want: "never fired; end with a `wait`", unwanted: "failpoint"}
	right.check(t, promotedStandby+"fault in 1h crash west\n")
}
