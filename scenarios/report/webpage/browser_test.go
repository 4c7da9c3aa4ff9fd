package webpage

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/internal/testcase"
)

// browser is a tab of headless Chromium.
type browser struct {
	t   *testing.T
	ctx context.Context
}

func newBrowser(t *testing.T) browser {
	t.Helper()
	testenv.Long(t)
	path, err := exec.LookPath("chromium")
	if err != nil && os.Getenv("CI") == "" {
		t.Skip("chromium is not on PATH")
	}
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	t.Cleanup(cancel)
	ctx, cancel = chromedp.NewExecAllocator(ctx, append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(path),
		chromedp.WSURLReadTimeout(2*time.Minute), chromedp.Flag("no-sandbox", os.Geteuid() == 0), chromedp.DisableGPU,
		chromedp.Flag("disable-component-update", true), chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND"))...)
	t.Cleanup(cancel)
	ctx, cancel = chromedp.NewContext(ctx)
	t.Cleanup(cancel)
	return browser{t, ctx}
}

func (b browser) do(actions ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	if err := chromedp.Do(b.ctx, actions...); err != nil {
		b.t.Fatal(err)
	}
}

func (b browser) open(page []byte) {
	b.t.Helper()
	file := filepath.Join(b.t.TempDir(), "run.html")
	if err := os.WriteFile(file, page, 0o600); err != nil {
		b.t.Fatal(err)
	}
	b.do(chromedp.Navigate("file://"+file), chromedp.WaitReady("#events tr[aria-current]"))
}

// expect matches the text of the selected elements, joined by spaces, against a regular expression.
func (b browser) expect(selector, pattern string) {
	b.t.Helper()
	script := "[...document.querySelectorAll('" + selector + "')].map(e => e.textContent || e.tagName).join(' ')"
	got, err := chromedp.Run(b.ctx, chromedp.Evaluate[string](script))
	if err != nil || !regexp.MustCompile(pattern).MatchString(got) {
		b.t.Errorf("%s: got %q, %v; want %s", selector, got, err, pattern)
	}
}

func TestInBrowser(t *testing.T) {
	b, s := newBrowser(t), failback(t)
	s.Story = markup

	// A clean failback opens at its end, where A holds B's records.
	page, _ := render(t, s, options(t, s, ""))
	b.open(page)
	b.expect("img", "^$")
	b.expect("[data-broker=a0] .cell text", "^e0 A e0 A e0 A e1 reset e1 B$")
	b.expect("[data-broker=a0] > text", "HW LME ✂ truncated from 5 to 3")
	b.expect("#timeline text", "broker a0 broker a1 .*MIRRORING.*STOPPED.*broker b1.*✂.*stop start")
	b.expect("svg .violation", "^$")

	b.expect("#state h3", "^A/t-0: leader a1 .* B/t-0: leader b0 ")
	b.expect("#state td", `a1 leader epoch \d+, ISR \[a0 a1\]\sdesired mirroring, state MIRRORING 0-2@0 3:reset@1 4@1`)

	// The keyboard moves through time.
	b.do(chromedp.Focus("#time"), chromedp.KeyEvent(kb.Home))
	b.expect(".cell", "^$")
	b.do(chromedp.Focus("#next"), chromedp.KeyEvent(kb.Enter))
	b.expect("#now", "start t")
	b.expect("[data-broker=a0] .cell text", "^e0 A e0 A e0 A$")

	// Without an LME, A keeps its own records. The headline's button goes to the violation.
	page, _ = render(t, s, options(t, s, "start-stop", "marker=none"))
	b.open(page)
	b.do(chromedp.Click(".problem:not(details *) button"))
	b.expect("#now", "is violated")
	b.expect("#logs .violation", "^3≠ 4≠$")
	b.expect("#timeline text.violation", "⚑")
	b.do(chromedp.Focus("#time"), chromedp.KeyEvent(kb.Home), chromedp.Focus(".problem:not(details *) button"), chromedp.KeyEvent(kb.Enter))
	b.expect("#events [aria-current]", "is violated")

	// Keys lost to compaction show as a gap that the source does not have.
	s = builtIn(t, "K3")
	page, _ = render(t, s, options(t, s, "aligned"))
	b.open(page)
	b.expect("[data-broker=a0] > text", "gap: no records")
	b.expect("[data-broker=b0] .gap", "^$")

	// A group resumes above records that replaced those it had read.
	s = builtIn(t, skippingGroup)
	page, _ = render(t, s, options(t, s, "aligned"))
	b.open(page)
	b.do(chromedp.Click(".problem:not(details *) button"))
	b.expect(`[data-consumer="A/g"] text`, "group g position 5.* 1 skipped read read, then truncated skipped committed 5@11")
	b.expect("#timeline text", "group g.*■.*↷")
	b.expect("#events .skip", "skipped 1 record")
	b.expect("#events .read", "consumes 0-4 .*consumes 5")
}

func TestInsideInBrowser(t *testing.T) {
	b := newBrowser(t)
	s, err := testcase.Parse("inside", []byte(`scenario inside
cluster A brokers=2
topic t on A partitions=1 replicas=2
client p producer on A
produce p A/t-0 1
fault cut a1 for 1s
produce p A/t-0 1
`))
	if err != nil {
		t.Fatal(err)
	}
	page, _ := render(t, s, options(t, s, "hardened"))
	b.open(page)

	// A network partition of one broker is one bar and one key event, although it takes ten links down.
	b.expect("#timeline .outage", "^rect$")
	b.expect("#events .fault", `^#\d+[\d.]+ snetworkpartition between a1 and all other nodes$`)

	b.do(chromedp.Click("#events .fault"), chromedp.Click("#later"), chromedp.Click("#later"))
	b.expect("#now", `a0 \(leader\) · t-0 appends 1@0`)
	b.expect("#sequence .lane", "^a0 a1 p$")
	b.expect("#sequence .message.fault", `FetchRequest \[dropped: the link is down\] t-0 .*fetchOffset=1`)
	b.expect("#state td", `a0 leader .* 0-1@0\sstart 0, end 2, HW 1, LSO 1 .*a1 follower .* 0@0\s`)
	b.expect("#state p", "network partition between a1 and all other nodes")

	// A statement in the cause of an unfinished step is code wherever it is shown.
	s, err = testcase.Parse("outage", []byte(`scenario outage
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
mirror m from A to B
start t in m
until state B/t-0=MIRRORING
fault isolate A
wait 2h
fault heal A
until state B/t-0=MIRRORING within 1s
`))
	if err != nil {
		t.Fatal(err)
	}
	page, _ = render(t, s, options(t, s, "aligned"))
	b.open(page)
	b.do(chromedp.Click("#events tr.violation"))
	b.expect("#now code, #events code", "(start t in m ?){2}$")
	b.expect("#summary pre.problem", "`start t in m`")
}

// axisLabels is a script that moves the cursor through the run at every zoom, and returns the time axis of each view.
const axisLabels = `(() => {
	const zoom = document.getElementById("zoom"), time = document.getElementById("time"), views = [];
	for (const option of zoom.options) {
		zoom.value = option.value;
		for (let position = 0; position <= time.max; position += Math.ceil(time.max / 5)) {
			time.value = position;
			time.dispatchEvent(new Event("input"));
			views.push([...document.querySelectorAll("#timeline > .small.muted")].map(label => label.textContent));
		}
	}
	return views;
})()`

func TestTimeAxisLabelsDifferInBrowser(t *testing.T) {
	b := newBrowser(t)
	for wait, pattern := range map[string]string{
		"1ms": `^0\.000 s( 0\.\d+ s){5,}$`,
		"2h":  `( 2h0\.\d{3}s){3}`,
		"2d":  `( 2d0\.\d{3}s){3}`,
	} {
		s, err := testcase.Parse("idle", []byte(`scenario idle
cluster A brokers=2
cluster B brokers=2
topic t on A partitions=1 replicas=2
client p producer on A
mirror m from A to B
produce p A/t-0 1
wait `+wait+`
start t in m
until hw B/t-0=1
stop t in m
until writable B/t-0
`))
		if err != nil {
			t.Fatal(err)
		}
		page, _ := render(t, s, options(t, s, "aligned"))
		b.open(page)
		b.expect("#timeline > .small.muted", pattern)
		views, err := chromedp.Run(b.ctx, chromedp.Evaluate[[][]string](axisLabels))
		if err != nil {
			t.Fatal(err)
		}
		for _, labels := range views {
			if len(labels) == 0 || len(slices.Compact(slices.Clone(labels))) < len(labels) {
				t.Errorf("after a wait of %s, the axis is empty or repeats a label: %q", wait, labels)
				break
			}
		}
	}
}
