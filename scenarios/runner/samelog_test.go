package runner_test

import "testing"

func TestSameLogWaitFinishesOnCleanedLogs(t *testing.T) {
	const overwritten = twoTopics + "produce p A/u-0 3 key=1\nproduce p A/u-0 3 key=1\nuntil same-log A/u B/u\n"
	for _, steps := range []string{
		"compact A/u-0\n",
		"compact B/u-0\nproduce p A/u-0 2 key=1\ncompact A/u-0\n",
		"retention A/u-0 before=8\n",
		"pause u in m\nuntil state B/u=PAUSED\nretention A/u-0 before=3\n",
	} {
		wantUnmet(t, overwritten+steps+"until same-log A/u B/u within 1m\nexpect same-log A/u B/u\n", "expect same-log", "")
	}
}

func TestSameLogWaitsForAMirrorToFollowTheLogStart(t *testing.T) {
	for _, wait := range []string{"until same-log A/u B/u\n", "until same-log B/u A/u\n"} {
		met(t, twoTopics+"fault cut A>B for 5s\ndelete-records A/u-0 before=1\n"+wait+"expect start B/u-0=1\nwait 1s\n")
	}
}
