package format

import (
	"strings"
	"testing"
)

const allowanceHead = `scenario x

cluster A brokers=1
topic t on A partitions=2 replicas=1
topic u on A partitions=1 replicas=1
client g group on A

`

func TestAllowancesRoundTrip(t *testing.T) {
	for _, line := range []string{
		"expect no-loss except lost A/t-*<=20 passed-over g A/u-0<=1\n",
		"expect no-loss A/t-* except overtaken A/t-1<=0 on-schedule calm\n",
	} {
		if got := string(parse(t, allowanceHead+line).AppendText(nil)); got != allowanceHead+line {
			t.Errorf("%q is printed as\n%s", line, got)
		}
	}
}

func TestBadAllowances(t *testing.T) {
	for rest, want := range map[string]string{
		"except":                         "lost, after",
		"except lost A/t=2":              "upper limit",
		"except unexplained A/t<=2":      "no category of loss",
		"except lost A/t<=2 lost A/t<=3": "given twice",
		"A/t except lost A/u<=2":         "checks only t",
		"except passed-over A/t<=2":      "unknown client",
	} {
		_, err := Parse("x.scn", []byte(allowanceHead+"expect no-loss "+rest+"\n"))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want an error with %q", rest, err, want)
		}
	}
}
