package einvoice

import (
	"encoding/xml"
	"fmt"
	"io"
	"math"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Bounds of what is read. Real e-invoices, attachments inside them included,
// stay far below; what is over is refused before it costs memory.
const (
	maxBytes    = 32 << 20
	maxDepth    = 64
	maxElements = 500_000
)

// parseTree returns the root element of a decoded XML file. If isChosen is set, the file may declare an unknown encoding.
func parseTree(text string, isChosen bool) (*markup.Node, error) {
	dec := xml.NewDecoder(strings.NewReader(text))
	dec.CharsetReader = func(label string, decoded io.Reader) (_ io.Reader, err error) {
		if !isChosen {
			_, err = charset.Canonical(label)
		}
		return decoded, err
	}
	file, err := markup.Read(dec, markup.Limits{Elements: maxElements, Depth: maxDepth, Text: math.MaxInt}) // maxBytes bounds the text
	if err != nil {
		return nil, err
	}
	if len(file.Kids) != 1 {
		return nil, fmt.Errorf("read xml: %d root elements", len(file.Kids))
	}
	return file.Kids[0], nil
}
