package postgrestest

import (
	"fmt"
	"math"
	"math/rand/v2"
	"net"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

// Cutter is a TCP proxy for a Server that closes each connection after a random number of bytes, even in the
// middle of a message.
type Cutter struct {
	listener    net.Listener
	server      *Server
	least, most float64 // range of the byte limit per connection
	rand        *rand.Rand
	wg          sync.WaitGroup

	mu sync.Mutex
	// cuts is the number of connections cut so far.
	cuts int
	// off is true once Stop has disabled cutting.
	off bool
}

// NewCutter starts a loopback proxy for s that cuts each connection after a random number of bytes between
// minBytes and maxBytes. It is closed when the test ends.
func NewCutter(t testing.TB, s *Server, minBytes, maxBytes float64) *Cutter {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	c := &Cutter{listener: l, server: s, least: minBytes, most: maxBytes, rand: testenv.Rand(t, 1, 2)}
	c.wg.Go(func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			c.wg.Go(func() { c.forward(conn) })
		}
	})
	t.Cleanup(func() { l.Close(); c.wg.Wait() })
	return c
}

// DSN returns the connection string for a database through the proxy.
func (c *Cutter) DSN(database string) string {
	a := c.listener.Addr().(*net.TCPAddr)
	return fmt.Sprintf("host=%s port=%d sslmode=disable user=postgres dbname=%s", a.IP, a.Port, database)
}

// Cuts returns the number of connections that were cut.
func (c *Cutter) Cuts() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.cuts
}

// Stop disables cutting. Connections are still forwarded.
func (c *Cutter) Stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.off = true
}

// randomByteLimit returns a log-uniformly distributed byte limit for a connection.
func (c *Cutter) randomByteLimit() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return int(c.least * math.Pow(c.most/c.least, c.rand.Float64()))
}

// shouldCut reports whether a connection that has reached its byte limit is to be cut, and counts the cut.
func (c *Cutter) shouldCut() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.off {
		c.cuts++
	}
	return !c.off
}

// forward copies data between client and the server until either side closes or the byte limit is reached.
func (c *Cutter) forward(client net.Conn) {
	defer client.Close()
	server, err := net.Dial("unix", c.server.Socket())
	if err != nil {
		return
	}
	defer server.Close()
	left, cut := c.randomByteLimit(), false
	var both sync.Mutex
	// take returns how many of n bytes may pass, and whether the connection is then cut.
	take := func(n int) (int, bool) {
		both.Lock()
		defer both.Unlock()
		if cut {
			return 0, true
		}
		if left -= n; left >= 0 {
			return n, false
		}
		if cut = c.shouldCut(); !cut {
			return n, false
		}
		return max(n+left, 0), true
	}
	copyTo := func(dst, src net.Conn) {
		defer func() { client.Close(); server.Close() }()
		buf := make([]byte, 4096)
		for {
			n, err := src.Read(buf)
			n, end := take(n)
			if _, werr := dst.Write(buf[:n]); err != nil || werr != nil || end {
				return
			}
		}
	}
	done := make(chan struct{})
	go func() { defer close(done); copyTo(server, client) }()
	copyTo(client, server)
	<-done
}
