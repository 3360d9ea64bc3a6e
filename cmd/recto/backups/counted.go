package backups

import "io"

// counted is an io.Reader that counts the bytes read and reports the running total to a callback.
type counted struct {
	io.Reader
	// tell receives the total number of bytes read so far.
	tell func(int64)
	// n is the total number of bytes read so far.
	n int64
}

// Read implements io.Reader.
func (c *counted) Read(b []byte) (int, error) {
	n, err := c.Reader.Read(b)
	c.n += int64(n)
	c.tell(c.n)
	return n, err
}
