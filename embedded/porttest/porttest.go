// Package porttest reserves TCP ports for test servers that need their address before they start, or that restart
// on the same address. A server that can listen on port 0 and never restarts does not need this package.
//
// A port obtained by listening on port 0 is unsafe once the listener is closed, because the kernel may assign it to
// any other socket. A reserved port is never assigned by the kernel, chosen by a node, or reserved by another test,
// whether in this process or in another.
package porttest

import (
	"math/rand/v2"
	"net"
	"strconv"
	"syscall"
	"testing"
)

// Reserved ports lie above the ports that a node chooses for its broker and below the ephemeral ports of Linux.
const (
	firstPort = 30000
	endPort   = 32768
)

// Port reserves a port until the test ends. The following port is reserved as well, because a node's broker listens
// on the port after the node's peer port.
func Port(t testing.TB) int {
	t.Helper()
	const pairs = (endPort - firstPort) / 2
	start := rand.IntN(pairs) //nolint:gosec // only spreads concurrent tests over the range
	for i := range pairs {
		if port := firstPort + 2*((start+i)%pairs); reserve(t, port) {
			return port
		}
	}
	t.Fatalf("no free port from %d to %d", firstPort, endPort-1)
	return 0
}

// Addr reserves a port as Port does and returns its address on 127.0.0.1.
func Addr(t testing.TB) string {
	t.Helper()
	return loopback(Port(t))
}

// reserve tries to reserve the TCP ports port and port+1 until the test ends, and reports whether it succeeded. To
// keep other tests away, it binds the UDP port with the same number on another loopback address as a lock. That
// lock blocks no listener on 127.0.0.1, and the kernel releases it even if the test process is killed.
func reserve(t testing.TB, port int) bool {
	lock, err := net.ListenPacket("udp", net.JoinHostPort("127.0.0.250", strconv.Itoa(port)))
	if err != nil {
		return false
	}
	if !isFree(port) || !isFree(port+1) {
		_ = lock.Close()
		return false
	}
	t.Cleanup(func() { _ = lock.Close() })
	return true
}

// isFree reports whether a TCP listener can be opened on port. No child process can be forked during the check. A
// child would inherit the listener and keep the port busy until it calls exec.
func isFree(port int) bool {
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	l, err := net.Listen("tcp", loopback(port))
	return err == nil && l.Close() == nil
}

// loopback returns the address "127.0.0.1:port".
func loopback(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }
