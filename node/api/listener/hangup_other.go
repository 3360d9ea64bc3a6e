//go:build !linux

package listener

// IsClosedByPeer returns false, because nodes run only on Linux.
func (c *Conn) IsClosedByPeer() bool { return false }
