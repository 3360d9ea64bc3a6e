package decode

import "io"

// NewPart returns a part of size bytes, whose content open provides.
func NewPart(name string, kind Kind, size int64, open func() io.Reader) Part {
	return Part{Name: name, Kind: kind, Size: size, open: func() (io.ReadCloser, error) { return io.NopCloser(open()), nil }}
}
