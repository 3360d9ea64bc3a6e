package einvoice

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Limits of a file with several invoices.
const (
	maxLotInvoices = 10_000
	maxLotBytes    = 256 << 20 // of all its invoices as separate files, each of which repeats the header
)

// Single is one invoice of a file that holds several, as an XML file of its own.
type Single struct{ pieces [][]byte }

// Size returns the size of the file in bytes.
func (s Single) Size() (n int64) {
	for _, p := range s.pieces {
		n += int64(len(p))
	}
	return n
}

// Open returns the content of the file.
func (s Single) Open() io.Reader {
	readers := make([]io.Reader, len(s.pieces))
	for i, p := range s.pieces {
		readers[i] = bytes.NewReader(p)
	}
	return io.MultiReader(readers...)
}

// Split separates the invoices of a FatturaPA lot, a Facturae batch or an NF-e batch. Each result is the file
// without the other invoices and without its signature, which would no longer be valid. The same file always gives
// the same results. Split returns nil for any other content, which ParseFile then reads or rejects.
func Split(src []byte) ([]Single, error) {
	src, ok := unwrapLot(src)
	if !ok {
		return nil, nil
	}
	invoices, signature := findLot(src)
	if len(invoices) < 2 {
		return nil, nil
	}
	head, end := src[:invoices[0].start], invoices[len(invoices)-1].end
	tail := src[end:]
	if signature.start >= end {
		tail = slices.Concat(src[end:signature.start], src[signature.end:])
	}
	if len(invoices) > maxLotInvoices || len(invoices)*(len(head)+len(tail))+len(src) > maxLotBytes {
		return nil, doc.Unreadable(doc.DetailUnsupported, fmt.Sprintf("This file holds %d invoices, which is too much to separate. Ask the sender for smaller files.", len(invoices)), nil)
	}
	out := make([]Single, len(invoices))
	for i, at := range invoices {
		out[i] = Single{[][]byte{head, src[at.start:at.end], tail}}
	}
	return out, nil
}

// unwrapLot returns the XML in src in an encoding in which markup is ASCII. It returns false if src is too large.
func unwrapLot(src []byte) ([]byte, bool) {
	if len(src) > maxBytes {
		return nil, false
	}
	// Other encodings are kept, so that ParseFile reads each invoice as it would read the lot.
	if content := charset.Decode(src, charset.Hints{Default: charset.Western}); strings.HasPrefix(content.Encoding, "utf") && !content.Guessed {
		src = []byte(content.Text)
	}
	return src, true
}

// extent is the byte range of an XML element.
type extent struct{ start, end int }

// findLot returns the extents of the invoices in an XML file, and of the signature below its root. It returns no
// invoices if the file is damaged or its format has no lots.
func findLot(src []byte) (invoices []extent, signature extent) {
	d := xml.NewDecoder(asciiReader{bytes.NewReader(src)})
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil }
	var lot, open []string
	var starts []int
	for {
		offset := int(d.InputOffset())
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return invoices, signature
		}
		if err != nil || len(open) > maxDepth {
			return nil, extent{}
		}
		switch t := token.(type) {
		case xml.StartElement:
			if len(open) == 0 {
				f := findNationalFormat(&markup.Node{Space: t.Name.Space})
				if f == nil || f.lot == "" || lot != nil {
					return nil, extent{}
				}
				lot = strings.Split(f.lot, "/")
			}
			open, starts = append(open, t.Name.Local), append(starts, offset)
		case xml.EndElement:
			last := len(open) - 1
			at := extent{starts[last], int(d.InputOffset())}
			if slices.Equal(open[1:], lot) {
				invoices = append(invoices, at)
			} else if last == 1 && t.Name.Local == "Signature" {
				signature = at
			}
			open, starts = open[:last], starts[:last]
		}
	}
}

// asciiReader replaces each byte outside ASCII with a letter, so that offsets do not depend on the encoding.
type asciiReader struct{ r io.Reader }

// Read implements io.Reader.
func (a asciiReader) Read(p []byte) (int, error) {
	n, err := a.r.Read(p)
	for i, c := range p[:n] {
		if c > 0x7f {
			p[i] = 'x'
		}
	}
	return n, err
}
