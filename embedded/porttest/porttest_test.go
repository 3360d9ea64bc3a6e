package porttest

import (
	"net"
	"testing"
)

func TestPortIsUsableAndReservedOnce(t *testing.T) {
	port := Port(t)
	if reserve(t, port) {
		t.Errorf("port %d was reserved twice", port)
	}
	udp, err := net.ListenPacket("udp", loopback(port))
	if err != nil {
		t.Fatalf("listen for UDP on a reserved port: %v", err)
	}
	t.Cleanup(func() { _ = udp.Close() })
	for _, p := range []int{port, port + 1} {
		l, err := net.Listen("tcp", loopback(p))
		if err != nil {
			t.Fatalf("listen on a reserved port: %v", err)
		}
		t.Cleanup(func() { _ = l.Close() })
		if isFree(p) {
			t.Errorf("port %d has a listener but is reported as free", p)
		}
	}
}
