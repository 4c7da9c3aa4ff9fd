package child

import "testing"

func TestUnknownFieldListsTheValidOnes(t *testing.T) {
	for line, want := range map[string]string{
		`{"seq":1,"command":[]}`:      `"command" in the answer; the valid fields are seq, access, commands`,
		`{"Seq":1,"access":{"x":{}}}`: `"x" in access; the valid fields are produce, offsetSync, markers`,
		`{"commands":[{"kind":"sleep","seconds":1}]}`: `"seconds" in commands[0]; the valid fields are kind, backOff, record, lme, ` +
			`keepFirst, barrier, longPoll, lower, epoch, offset, count, markers, until, millis, of`,
		`{"commands":[{"record":null},{"until":{"isr":true}}]}`: `"isr" in commands[1].until; the valid fields are committed, minIsr, ` +
			`isrFetched, isrTruncated, allTruncated`,
		`{"commands":[{"epoch":1,"lme":{"epoch":1,"kind":""}}]}`: `"kind" in commands[0].lme; the valid fields are epoch, offset`,
		`{"commands":[{"markers":[{},{"pid":1}]}]}`: `"pid" in commands[0].markers[1]; the valid fields are type, baseOffset, lastOffset, ` +
			`leaderEpoch, producerId, producerEpoch, baseSequence, transactional, coordinatorEpoch`,
		`{"access":{"\u001b[2J":1}}`: `"\x1b[2J" in access; the valid fields are produce, offsetSync, markers`,
	} {
		_, err := decode([]byte(line))
		if _, got := new(conn).diagnose([]byte(line), err); got != "unknown field "+want {
			t.Errorf("%s:\n got %s\nwant unknown field %s", line, got, want)
		}
	}
}
