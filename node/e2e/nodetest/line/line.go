// Package line implements a TCP proxy with which tests simulate network partitions. Cutting the proxy closes all
// connections and drops new ones until it is restored.
package line

import (
	"io"
	"net"
	"sync"
	"testing"
)

// Proxy forwards TCP connections to one address and can be cut to simulate a network partition.
type Proxy struct {
	ln net.Listener
	to string

	mu          sync.Mutex
	partitioned bool
	conns       map[net.Conn]bool
	done        sync.WaitGroup
}

// Open starts a TCP proxy to the address target. The proxy is closed when the test ends.
func Open(t testing.TB, target string) *Proxy {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	l := &Proxy{ln: ln, to: target, conns: map[net.Conn]bool{}}
	l.done.Go(func() {
		for {
			c, err := ln.Accept()
			if err != nil {
				return
			}
			l.done.Go(func() { l.forward(c) })
		}
	})
	t.Cleanup(func() { _ = ln.Close(); l.Cut(); l.done.Wait() })
	return l
}

// Addr returns the proxy's listen address as host:port.
func (l *Proxy) Addr() string { return l.ln.Addr().String() }

// forward copies data in both directions between c and the target until either side closes.
func (l *Proxy) forward(c net.Conn) {
	defer c.Close()
	upstream, err := net.Dial("tcp", l.to)
	if err != nil {
		return
	}
	defer upstream.Close()
	l.mu.Lock()
	if l.partitioned {
		l.mu.Unlock()
		return
	}
	l.conns[c], l.conns[upstream] = true, true
	l.mu.Unlock()
	var both sync.WaitGroup
	for _, ends := range [][2]net.Conn{{c, upstream}, {upstream, c}} {
		both.Go(func() {
			_, _ = io.Copy(ends[0], ends[1]) // ends when either side does
			_ = ends[0].Close()
			_ = ends[1].Close()
		})
	}
	both.Wait()
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.conns, c)
	delete(l.conns, upstream)
}

// Cut simulates a network partition: it closes all connections and drops new ones until Restore is called.
func (l *Proxy) Cut() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.partitioned = true
	for c := range l.conns {
		_ = c.Close()
	}
}

// Restore ends a simulated network partition, so that the proxy forwards connections again.
func (l *Proxy) Restore() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.partitioned = false
}
