package broker

import (
	"net"
	"strconv"
	"testing"
)

func TestFreePortAvoidsEphemeralAndUsedPorts(t *testing.T) {
	seen := map[int]bool{}
	for range 50 {
		port, err := FreePort("127.0.9.1")
		if err != nil {
			t.Fatal(err)
		}
		if port < firstPort || port >= 30000 || seen[port] {
			t.Fatalf("got port %d, want a new port from %d to 29999", port, firstPort)
		}
		seen[port] = true

		l, err := net.Listen("tcp", "127.0.9.1:"+strconv.Itoa(port))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = l.Close() })
		portCursor.Store(uint32(port-firstPort) + portCount - 1) // the next call tries the used port first
	}
}
