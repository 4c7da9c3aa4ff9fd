package child

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
)

// fakeFlag makes the test binary a child process. The next argument is its mistake, and the one after it a file for that mistake.
const fakeFlag = "-fake-leader"

const lastWords = "about to misbehave"

func TestMain(m *testing.M) {
	if len(os.Args) == 4 && os.Args[1] == fakeFlag {
		fake(os.Args[2], os.Args[3])
		return
	}
	os.Exit(m.Run())
}

func fakeCommand(mistake, file string) string {
	return fmt.Sprintf("'%s' %s %s '%s'", os.Args[0], fakeFlag, mistake, file)
}

func must[T any](x T, err error) T {
	if err != nil {
		panic(err)
	}
	return x
}

func startFake(t *testing.T, mistake, file string, limits patience) *Pool {
	t.Helper()
	p, err := start(fakeCommand(mistake, file), limits)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	return p
}

func hardened() protocol.Config { return must(protocol.Revision("hardened")) }

// fake is the reference leader with one mistake. Most mistakes are made on a machine's second input.
func fake(mistake, file string) {
	in := bufio.NewScanner(os.Stdin)
	in.Buffer(nil, maxLine)
	if !fakeStart(mistake, file) || !in.Scan() {
		return
	}
	fmt.Println(hello)
	var machines [slotCount]leader.Machine
	var inputs [slotCount]int
	var seen [slotCount]string
	known := map[string]bool{}
	for in.Scan() {
		var r struct {
			Seq   uint64
			Slot  int
			Input leader.Input
		}
		if err := json.Unmarshal(in.Bytes(), &r); err != nil {
			panic(err)
		}
		if r.Input.Kind == leader.Elected {
			machines[r.Slot], inputs[r.Slot] = leader.NewReference(kip1279.Hardened()), 0
			seen[r.Slot] = string(must(json.Marshal(r.Input)))
		}
		a := answer{r.Seq, machines[r.Slot].Step(r.Input)}
		if inputs[r.Slot]++; mistake == "forgetful" && inputs[r.Slot] == 1 {
			a.Access.Produce, known[seen[r.Slot]] = known[seen[r.Slot]], true
		}
		line := string(must(json.Marshal(a)))
		if inputs[r.Slot] == 2 {
			line = spoil(mistake, line, r.Seq)
		}
		fmt.Println(line)
	}
	if mistake == "stubborn" {
		time.Sleep(time.Hour)
	}
}

// fakeStart makes the mistakes that precede the handshake. It reports whether to go on.
func fakeStart(mistake, file string) bool {
	switch mistake {
	case "once":
		if _, err := os.OpenFile(file, os.O_CREATE|os.O_EXCL, 0o600); err != nil {
			return fakeStart("no-start", file)
		}
	case "no-start":
		fmt.Fprintln(os.Stderr, "class not found")
		os.Exit(3)
	case "banner":
		fmt.Println("Welcome")
	case "version":
		fmt.Println(`{"protocol":2}`)
	case "stubborn": // it and its own child ignore the end of stdin, and hold file open
		grandchild := exec.Command(os.Args[0], fakeFlag, "mute", "")
		grandchild.ExtraFiles = []*os.File{must(os.OpenFile(file, os.O_WRONLY, 0))}
		held = grandchild.ExtraFiles[0]
		if err := grandchild.Start(); err != nil {
			panic(err)
		}
	case "simulator": // starts a stubborn leader and waits to be killed
		p := must(Start(fakeCommand("stubborn", file)))
		defer p.Close()
		fmt.Println("started")
		time.Sleep(time.Hour)
	case "mute":
		time.Sleep(time.Hour)
	}
	return true
}

// held keeps a file from being collected.
var held *os.File

func spoil(mistake, line string, seq uint64) string {
	if mistake != "none" {
		fmt.Fprintln(os.Stderr, strings.Repeat("noise\n", 20000)+lastWords)
	}
	switch mistake {
	case "crash", "once":
		os.Exit(7)
	case "hang":
		time.Sleep(time.Hour)
	case "garbage":
		return "\x1b[2Jdebug: " + line
	case "trailing":
		return line + " ok"
	case "unknown-field":
		return fmt.Sprintf(`{"seq":%d,"commands":[{"kind":"sleep","seconds":1}]}`, seq)
	case "wrong-type":
		return fmt.Sprintf(`{"seq":%d,"commands":"sleep"}`, seq)
	case "stray":
		return fmt.Sprintf("{\"seq\":%d}\n%s", seq-1, line)
	case "oversized":
		return strings.Repeat("x", 2*maxLine)
	case "commands":
		return fmt.Sprintf(`{"seq":%d,"commands":[%s{}]}`, seq, strings.Repeat("{}, ", 200_000))
	case "markers":
		return fmt.Sprintf(`{"seq":%d,"commands":[{"kind":"append-markers","markers":[%s{}]}]}`, seq, strings.Repeat("{},", maxMarkers))
	case "padded":
		return line + strings.Repeat(" ", maxLine/2)
	case "illegal":
		return fmt.Sprintf(`{"seq":%d,"commands":[{"kind":"dance"}]}`, seq)
	}
	return line
}
