package station

import (
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"time"
)

const (
	maxConns       = 200              // further clients wait for a free slot
	preAuthTimeout = 30 * time.Second // idle limit before sign-in
	idleTimeout    = 5 * time.Minute  // after sign-in; a device may wait for paper mid-file

	acceptRetryDelay = 100 * time.Millisecond // after Accept fails, such as for lack of file descriptors
)

// connListener is a net.Listener that limits the number of connections and their idle time, and lets transfers
// finish on shutdown.
type connListener struct {
	net.Listener
	// slots is a semaphore that limits the number of open connections.
	slots chan struct{}

	mu   sync.Mutex
	open map[*deviceConn]bool
	idle sync.Cond // signalled when a transfer ends or a connection closes
	// ended is true once shutdown has begun.
	ended bool
}

func newConnListener(l net.Listener) *connListener {
	out := &connListener{Listener: l, slots: make(chan struct{}, maxConns), open: map[*deviceConn]bool{}}
	out.idle.L = &out.mu
	return out
}

// Accept implements net.Listener. It fails only when the listener is closed.
func (l *connListener) Accept() (net.Conn, error) {
	l.slots <- struct{}{}
	c, err := l.Listener.Accept()
	for ; err != nil; c, err = l.Listener.Accept() {
		if errors.Is(err, net.ErrClosed) {
			<-l.slots
			return nil, err
		}
		<-time.After(acceptRetryDelay)
	}
	out := &deviceConn{Conn: c, listener: l, timeout: preAuthTimeout}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.ended {
		<-l.slots
		return nil, errors.Join(net.ErrClosed, c.Close())
	}
	l.open[out] = true
	return out, nil
}

// count returns the number of open connections.
func (l *connListener) count() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.open)
}

// shutdown closes the listener and all connections. It waits up to grace for transfers in progress.
func (l *connListener) shutdown(grace time.Duration) {
	_ = l.Listener.Close() // it may be closed already
	deadline := time.Now().Add(grace)
	defer time.AfterFunc(grace, l.idle.Broadcast).Stop()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ended = true
	for {
		busy := 0
		for c := range l.open {
			if c.busy > 0 && time.Now().Before(deadline) {
				busy++
				continue
			}
			_ = c.Conn.Close() // the owner sees the error and closes c
		}
		if busy == 0 {
			return
		}
		l.idle.Wait()
	}
}

// deviceConn is a connection from a device, with an idle timeout and a count of transfers in progress.
type deviceConn struct {
	net.Conn
	listener *connListener
	once     sync.Once

	// Guarded by listener.mu.
	timeout time.Duration
	busy    int   // transfers in progress
	readErr error // of the last read that failed
}

// markAuthenticated switches the connection to the longer idle timeout for signed-in devices.
func (c *deviceConn) markAuthenticated() { c.setIdleTimeout(idleTimeout) }

// setIdleTimeout changes the idle timeout, including for a read that is already blocked.
func (c *deviceConn) setIdleTimeout(d time.Duration) {
	c.listener.mu.Lock()
	defer c.listener.mu.Unlock()
	c.timeout = d
	_ = c.SetReadDeadline(time.Now().Add(d)) // fails only on a closed connection
}

// beginTransfer marks a transfer as in progress, which delays shutdown. The caller calls done once the response
// has been sent.
func (c *deviceConn) beginTransfer() (done func()) {
	c.listener.mu.Lock()
	defer c.listener.mu.Unlock()
	c.busy++
	return sync.OnceFunc(func() {
		c.listener.mu.Lock()
		defer c.listener.mu.Unlock()
		c.busy--
		c.listener.idle.Broadcast()
	})
}

// extendDeadline restarts the connection's idle timeout. set is the method that applies the new deadline, such as
// SetReadDeadline.
func (c *deviceConn) extendDeadline(set func(time.Time) error) error {
	c.listener.mu.Lock()
	defer c.listener.mu.Unlock()
	return set(time.Now().Add(c.timeout))
}

// Read implements net.Conn.
func (c *deviceConn) Read(p []byte) (int, error) {
	if err := c.extendDeadline(c.SetReadDeadline); err != nil {
		return 0, err
	}
	n, err := c.Conn.Read(p)
	if err != nil {
		c.listener.mu.Lock()
		c.readErr = err
		c.listener.mu.Unlock()
	}
	return n, err
}

// truncationReader reads a file from a connection and turns io.EOF into io.ErrUnexpectedEOF if the device has
// disconnected. Protocol libraries report a dropped connection as a normal end of data.
type truncationReader struct {
	io.Reader
	// line is the device's connection.
	line *deviceConn
}

// Read implements io.Reader.
func (w truncationReader) Read(p []byte) (int, error) {
	n, err := w.Reader.Read(p)
	if errors.Is(err, io.EOF) {
		w.line.listener.mu.Lock()
		defer w.line.listener.mu.Unlock()
		if w.line.readErr != nil {
			err = io.ErrUnexpectedEOF
		}
	}
	return n, err
}

// Write implements net.Conn. It also restarts the timeout of a blocked read, so that the idle time of an FTP control
// connection counts from the reply that ends a transfer.
func (c *deviceConn) Write(p []byte) (int, error) {
	if err := c.extendDeadline(c.SetDeadline); err != nil {
		return 0, err
	}
	return c.Conn.Write(p)
}

// Close implements net.Conn.
func (c *deviceConn) Close() error {
	err := net.ErrClosed
	c.once.Do(func() {
		err = c.Conn.Close()
		c.listener.mu.Lock()
		delete(c.listener.open, c)
		c.listener.idle.Broadcast()
		c.listener.mu.Unlock()
		<-c.listener.slots
	})
	return err
}

// connByPeer returns the open connection with the given remote address, or nil.
func (l *connListener) connByPeer(peer net.Addr) *deviceConn {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.open {
		if c.RemoteAddr().String() == peer.String() {
			return c
		}
	}
	return nil
}

// isDisconnected reports whether the device has closed the connection. A timeout does not count, because an FTP
// control connection is idle during a transfer.
func (c *deviceConn) isDisconnected() bool {
	c.listener.mu.Lock()
	defer c.listener.mu.Unlock()
	return c.readErr != nil && !errors.Is(c.readErr, os.ErrDeadlineExceeded)
}
