package backups

import "io"

// counted tells how much has been read.
type counted struct {
	io.Reader
	tell func(int64)
	n    int64
}

// Read implements io.Reader.
func (c *counted) Read(b []byte) (int, error) {
	n, err := c.Reader.Read(b)
	c.n += int64(n)
	c.tell(c.n)
	return n, err
}
