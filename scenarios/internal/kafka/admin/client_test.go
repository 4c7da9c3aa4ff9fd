package admin

import (
	"context"
	"errors"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"
)

// The dialer is a mock, so no name is looked up. The host "up" is a fake broker.
func TestOnlySilenceMeansNoAnswer(t *testing.T) {
	connect := func(err error) error {
		return &net.OpError{Op: "dial", Addr: &net.TCPAddr{}, Err: os.NewSyscallError("connect", err)}
	}
	errs := map[string]error{
		"refused":     connect(syscall.ECONNREFUSED),
		"timeout":     connect(os.ErrDeadlineExceeded),
		"dead":        connect(syscall.EHOSTUNREACH),
		"no-route":    connect(syscall.ENETUNREACH),
		"typo":        &net.OpError{Op: "dial", Err: &net.DNSError{IsNotFound: true}},
		"dns-timeout": &net.OpError{Op: "dial", Err: &net.DNSError{IsTimeout: true}},
	}
	up := FakeCluster(t, nil)
	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		if err := errs[strings.TrimSuffix(address, ".test:9092")]; err != nil {
			return nil, err
		}
		return dialer.DialContext(ctx, network, up)
	}
	for hosts, want := range map[string]string{
		"refused timeout dead": "down", "typo": "error", "dns-timeout": "error", "no-route": "error", "refused typo": "error",
		"typo up": "up", "timeout timeout timeout timeout up": "up",
	} {
		servers := each(strings.Fields(hosts), func(host string) string { return host + ".test:9092" })
		got := "up"
		client := must(NewClient(t.Context(), servers, ""))
		client.connections.open = dial
		if err := client.bootstrap(t.Context()); errors.Is(err, ErrNoAnswer) {
			got = "down"
		} else if err != nil {
			got = "error"
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", hosts, got, want)
		}
	}
}
