package listener

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// IsClosedByPeer reports whether the peer has closed or reset the connection. It reads no data and does not block.
func (c *Conn) IsClosedByPeer() (closed bool) {
	socket, ok := c.Conn.(syscall.Conn)
	if !ok {
		return false
	}
	raw, err := socket.SyscallConn()
	if err == nil {
		err = raw.Control(func(fd uintptr) {
			ready, _ := unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLRDHUP}}, 0) // an interrupted poll finds nothing
			closed = ready > 0
		})
	}
	return closed || err != nil
}
