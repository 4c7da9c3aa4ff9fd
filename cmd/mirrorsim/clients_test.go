package main

import "testing"

// replicationInputs is relative to resultInputs.
const replicationInputs = "../replication/"

const anyMissingTopic = "ask for the missing"

// asksFor is the result of a step after which clients ask for a topic that Kafka's brokers would create.
func asksFor(step, clients, topic string) rightResult {
	return rightResult{exit: 4, want: `"` + step + `[^"]*" lets ` + clients + " " + anyMissingTopic + " topic " + topic + `\.`}
}

func TestAClientThatStartsBeforeItsTopic(t *testing.T) {
	const name, consume, start = "consumer-before-the-start", "consume reports west/orders-0\n", "start orders in to-west\n"
	early, silent := asksFor("consume reports", "reports", "west/orders"), rightResult{command: "run --seeds 3", unwanted: anyMissingTopic}
	without := func(fault, end string) []string { return []string{consume, fault + consume, start, end + start} }
	checkEachVariant(t, replicationInputs, map[string]runbookVariant{
		"a group":                {name, nil, early},
		"a consumer":             {name, []string{"reports group", "reports consumer"}, early},
		"just before the start":  {name, []string{"wait 1m\n", ""}, early},
		"under another revision": {name, []string{"protocol aligned", "protocol hardened"}, early},
		"off on the source only": {name, []string{"east brokers=3", "east brokers=3 auto-create=false"}, early},
		"on by name":             {name, []string{"west brokers=3", "west brokers=3 auto-create=true"}, early},
		"cut off at first":       {name, without("fault cut reports\n", "fault heal reports\nwait 1m\n"), early},
		"the offered line":       {name, nil, rightResult{exit: 4, want: "Change line .* to `cluster west brokers=3 auto-create=false`"}},
		"a producer": {name,
			[]string{consume, "produce shop west/orders-0 1\nexpect error last=REQUEST_TIMED_OUT\n", "until read reports=5\n", ""},
			asksFor("produce shop", "shop", "west/orders")},

		"turned off":              {name, []string{"west brokers=3", "west brokers=3 auto-create=false"}, silent},
		"just after the start":    {name, []string{consume, "", start, start + consume}, silent},
		"cut off until the start": {name, []string{consume, "fault cut reports for 2m\n" + consume}, silent},
		"paused until the start":  {name, []string{consume, "fault pause reports for 2m\n" + consume}, silent},
	})
}

func TestAClientThatOutlivesItsTopic(t *testing.T) {
	const name, deletion, consume = "deleted-under-a-consumer", "delete-topics orders on east\n", "consume audit east/orders\n"
	const leave = "leave audit on east\n"
	outlives := asksFor("delete-topics orders", "audit", "east/orders").accepting(acceptSourceChange)
	silent := rightResult{unwanted: anyMissingTopic, accepts: acceptSourceChange}
	group := func(edits ...string) []string { return append(edits, "audit consumer", "audit group") }
	processor := func(from, to string, edits ...string) []string {
		return append(edits, consume, "process audit east/"+from+" to "+to+"\n", "client audit consumer",
			"topic log on east partitions=1 replicas=3\nclient audit processor", "expect no-loss", "production log on east",
			"east/* west/*", "east/orders west/orders", "state east/*", "state east/orders")
	}
	checkEachVariant(t, replicationInputs, map[string]runbookVariant{
		"a consumer":                {name, nil, outlives},
		"beside a step of July":     {name, nil, asksFor("delete-topics orders", "audit", "east/orders")},
		"started again at once":     {name, []string{"wait 1m\n", ""}, outlives},
		"a group that leaves late":  {name, group(deletion, deletion+leave), outlives},
		"the output of a processor": {name, processor("log", "orders", "create to-east\n", leave+"create to-east\n"), outlives},

		"turned off":                 {name, []string{"east brokers=3", "east brokers=3 auto-create=false"}, silent},
		"only an idle producer":      {name, []string{consume, ""}, silent},
		"a consumer of the copy":     {name, []string{consume, "consume audit west/orders-0\n"}, silent},
		"a consumer that has exited": {name, []string{deletion, "fault crash audit\n" + deletion}, silent},
		"one that has restarted":     {name, []string{deletion, "fault crash audit for 1s\nwait 5s\n" + deletion}, silent},
		"a group that has left":      {name, group("wait 2m\n", leave+"wait 2m\n"), silent},
		"a processor that has left":  {name, processor("log", "orders", "wait 2m\n", leave+"wait 2m\n"), silent},
	})
}

func TestAWriteWhileNoBrokerIsReachable(t *testing.T) {
	const name, crash, wait = "write-during-a-restart", "fault crash east for 80s", "wait 10s\n"
	refused := rightResult{exit: 1, want: "`produce shop east/orders-0 1` timed out"}
	checkEachVariant(t, replicationInputs, map[string]runbookVariant{
		"after 10 s": {name, nil, refused},
		"cut off":    {name, []string{crash, "fault cut shop for 80s"}, refused},

		"at once":               {name, []string{wait, ""}, rightResult{}},
		"a shorter outage":      {name, []string{"for 80s", "for 55s"}, rightResult{}},
		"a longer max.block.ms": {name, []string{"protocol aligned\n", "protocol aligned\nsetting max-block=2m\n"}, rightResult{}},
	})
}

func TestAGroupThatStartsAgainKnowsNoLeaderEpoch(t *testing.T) {
	const name, consume = "restarted-group-remembers", "consume shipping west/orders\nproduce"
	checkEachVariant(t, replicationInputs, map[string]runbookVariant{
		"it reads again": {name, nil, rightResult{exit: 1, want: "read 5 records of west/orders again", unwanted: "topic-id-that-comes-back"}},
		"and nothing else fails": {name, []string{consume, "consume shipping west/orders reset=earliest\nproduce"},
			rightResult{command: "run --seeds 3", accepts: "expect read-again shipping west/orders<=5\n"}},
	})
}

func TestATransactionalProducerThatChangesItsCluster(t *testing.T) {
	const name, write = "switched-transactional-producer", "produce pay west/payments-0 3\n"
	const fatal = "because pay was not restarted: it keeps writing to .* INVALID_PRODUCER_ID_MAPPING"
	switched := rightResult{exit: 4, want: `"produce pay west/payments-0 3" would not work on Kafka, ` + fatal}
	silent := rightResult{unwanted: fatal}
	checkEachVariant(t, replicationInputs, map[string]runbookVariant{
		"without a restart": {name, nil, switched},
		"after an abort":    {name, []string{"commit pay\n", "abort pay\n"}, switched},

		"accepted":        {name, nil, silent.accepting("expect excused switched-producer\n")},
		"after a restart": {name, []string{write, "fault crash pay for 1s\nwait 2s\n" + write}, silent},
		"first used there": {name, []string{"produce pay east/payments-0 4\ncommit pay\n", "produce shop east/payments-0 4\n",
			"client pay", "client shop producer on east\nclient pay"}, silent},
		"replaced after a fatal error": {name,
			[]string{write, "produce pay east/payments-0 1\ncommit pay on west\nexpect error last=INVALID_PRODUCER_ID_MAPPING\n" + write,
				"expect no-loss", "wait 2m"}, silent},
	})
}

func TestASourceThatStartsAboveTheHighWatermarkOfItsCopy(t *testing.T) {
	const name, passed = "source-start-above-the-copy", "log start offset passed the high watermark of a copy: west/orders"
	noted := rightResult{exit: 4, want: `"delete-records east/orders-0" works only in the model.* ` + passed, accepts: acceptISRChange}
	silent := rightResult{command: "run --seeds 3", unwanted: passed, accepts: acceptISRChange}
	checkEachVariant(t, replicationInputs, map[string]runbookVariant{
		"above":    {name, nil, noted},
		"accepted": {name, nil, rightResult{want: passed, accepts: acceptISRChange + "expect excused source-start-above-copy\n"}},

		"at the high watermark": {name, []string{"delete-records east/orders-0", "delete-records east/orders-0 before=5",
			"start west/orders-0=10", "start west/orders-0=5", "expect hw west/orders-0=5\n", ""}, silent},
		"a healthy copy": {name, []string{"fault crash west1\n", "", "until leo", "until hw", "expect hw west/orders-0=5\n", ""}, silent},
	})
}

func TestTheDifferencesThatAreOnlyListed(t *testing.T) {
	checkEachVariant(t, replicationInputs, map[string]runbookVariant{
		"an unclean election deposes a leader": {"unclean-election-with-a-leader", nil,
			rightResult{exit: 1, want: "orders east 5 "}},
		"a tombstone expires in the active segment": {"tombstone-in-the-active-segment", nil,
			rightResult{exit: 1, want: "tombstone .* expired"}},
	})
}
