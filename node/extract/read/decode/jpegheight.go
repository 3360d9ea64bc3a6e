package decode

import (
	"bytes"
	"io"

	"github.com/recto-edge/recto/node/extract/read/jpegdnl"
)

// withDNLHeight returns a view of a JPEG with the height from its DNL marker, if it has one, in the frame header.
func withDNLHeight(in Input) Input {
	var sections []*io.SectionReader
	var at int64
	for _, p := range jpegdnl.Patches(in.R, in.Size) {
		size := int64(len(p.Data))
		sections = append(sections, io.NewSectionReader(in.R, at, p.Offset-at), io.NewSectionReader(bytes.NewReader(p.Data), 0, size))
		at = p.Offset + size
	}
	if sections != nil {
		in.R, in.Size = join(append(sections, io.NewSectionReader(in.R, at, in.Size-at))...)
	}
	return in
}
