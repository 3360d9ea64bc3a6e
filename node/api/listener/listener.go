// Package listener wraps the API server's network connections to limit how long a stalled client can hold one open.
package listener

import (
	"crypto/tls"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

// TrackingListener is a listener that tracks its open connections and gives each a write timeout.
type TrackingListener struct {
	net.Listener
	// stall is the timeout of each write.
	stall time.Duration

	mu   sync.Mutex
	open map[*Conn]struct{}
}

// NewTrackingListener wraps ln. A write to one of its connections fails if it does not complete within timeout.
func NewTrackingListener(ln net.Listener, timeout time.Duration) *TrackingListener {
	return &TrackingListener{Listener: ln, stall: timeout, open: map[*Conn]struct{}{}}
}

// Accept implements net.Listener.
func (l *TrackingListener) Accept() (net.Conn, error) {
	raw, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	c := &Conn{Conn: raw, guard: l}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open[c] = struct{}{}
	return c, nil
}

// CloseConnections closes all open connections immediately.
func (l *TrackingListener) CloseConnections() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.open {
		_ = c.Conn.Close() // its owner gets an error and closes c
	}
}

// Conn is a connection with a timeout on each write. It also records whether the peer has stopped sending.
type Conn struct {
	net.Conn
	// guard is the listener that accepted the connection.
	guard  *TrackingListener
	ended  atomic.Bool // the peer has stopped sending
	unread atomic.Bool // Close must drain unread input
	once   sync.Once
	err    error
}

// Read implements net.Conn.
func (c *Conn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if err == io.EOF {
		c.ended.Store(true)
	}
	return n, err
}

// Write implements net.Conn. The timeout applies to each write, however long the whole response takes.
func (c *Conn) Write(p []byte) (int, error) {
	if err := c.SetWriteDeadline(time.Now().Add(c.guard.stall)); err != nil {
		return 0, err
	}
	return c.Conn.Write(p)
}

// ReachedEOF reports whether a read has reached the end of the peer's data.
func (c *Conn) ReachedEOF() bool { return c.ended.Load() }

// MarkUnread records that the peer has sent data that will not be read, so that Close drains it briefly first.
func (c *Conn) MarkUnread() { c.unread.Store(true) }

// lingerTimeout is how long a rejected upload may keep sending, so that the client receives the error response
// instead of a connection reset.
const lingerTimeout = time.Second

// Close implements net.Conn and is idempotent.
func (c *Conn) Close() error {
	c.once.Do(func() {
		if tcp, ok := c.Conn.(*net.TCPConn); ok && c.unread.Load() && tcp.CloseWrite() == nil {
			_ = c.SetReadDeadline(time.Now().Add(lingerTimeout))
			_, _ = io.Copy(io.Discard, c.Conn)
		}
		c.err = c.Conn.Close()
		c.guard.mu.Lock()
		defer c.guard.mu.Unlock()
		delete(c.guard.open, c)
	})
	return c.err
}

// Unwrap returns c as a *Conn. If c is a TLS connection, Unwrap uses the underlying connection instead. It returns
// nil if the connection is not a *Conn.
func Unwrap(c net.Conn) *Conn {
	if t, ok := c.(*tls.Conn); ok {
		c = t.NetConn()
	}
	raw, _ := c.(*Conn)
	return raw
}
