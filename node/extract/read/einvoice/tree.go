package einvoice

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"math"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// Bounds of what is read. Real e-invoices, attachments inside them included,
// stay far below; what is over is refused before it costs memory.
const (
	maxBytes    = 32 << 20
	maxDepth    = 64
	maxElements = 500_000
)

// parseTree gives the root element of src.
func parseTree(src []byte) (*markup.Node, error) {
	dec := xml.NewDecoder(bytes.NewReader(utf8Bytes(src)))
	dec.CharsetReader = charsetReader
	file, err := markup.Read(dec, markup.Limits{Elements: maxElements, Depth: maxDepth, Text: math.MaxInt}) // maxBytes bounds the text
	if err != nil {
		return nil, err
	}
	if len(file.Kids) != 1 {
		return nil, fmt.Errorf("read xml: %d root elements", len(file.Kids))
	}
	return file.Kids[0], nil
}

// declared is the encoding that a file says it has.
var declared = regexp.MustCompile(`^[^>]{0,200}\bencoding\s*=\s*["']([\w.:-]+)`)

// utf8Bytes turns UTF-16 into UTF-8; with a mark, or recognised by the zero
// beside the first '<'. What says that it is UTF-8, or nothing, and is not, is of the Windows code page.
func utf8Bytes(src []byte) []byte {
	var from encoding.Encoding
	switch {
	case bytes.HasPrefix(src, []byte{'<', 0}):
		from = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	case bytes.HasPrefix(src, []byte{0, '<'}):
		from = unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	case bytes.HasPrefix(src, []byte("\ufeff")):
		return src[len("\ufeff"):]
	case bytes.HasPrefix(src, []byte{0xFF, 0xFE}), bytes.HasPrefix(src, []byte{0xFE, 0xFF}):
		return doc.UTF8(src)
	case undeclared(src):
		from = charmap.Windows1252
	default:
		return src
	}
	if out, err := from.NewDecoder().Bytes(src); err == nil {
		return out
	}
	return src
}

// undeclared says whether a file is of a code page that it does not name.
func undeclared(src []byte) bool {
	if utf8.Valid(src) || bytes.HasPrefix(src, []byte{0xFF, 0xFE}) || bytes.HasPrefix(src, []byte{0xFE, 0xFF}) || bytes.IndexByte(src[:min(len(src), 2)], 0) >= 0 {
		return false
	}
	m := declared.FindSubmatch(src[:min(len(src), 256)])
	return m == nil || strings.EqualFold(string(m[1]), "utf-8")
}

// ambiguous are the letters of the western code page that are others in the one of central Europe:
// Müller is the same in both, and Plze\xf2 is Plzeň.
var ambiguous = func() string {
	var out strings.Builder
	for b := 0x80; b <= 0xff; b++ {
		if west := charmap.Windows1252.DecodeByte(byte(b)); west != charmap.Windows1250.DecodeByte(byte(b)) {
			out.WriteRune(west)
		}
	}
	return out.String()
}()

func charsetReader(label string, r io.Reader) (io.Reader, error) {
	label = strings.ToLower(strings.TrimSpace(label))
	if label == "utf-8" || strings.HasPrefix(label, "utf-16") || label == "us-ascii" {
		return r, nil // utf8Bytes has turned UTF-16 already
	}
	if page, ok := strings.CutPrefix(label, "cp125"); ok { // Java's name for the Windows code pages
		label = "windows-125" + page
	}
	enc, err := ianaindex.IANA.Encoding(label)
	if err != nil || enc == nil || enc == encoding.Replacement {
		return nil, fmt.Errorf("unknown encoding %q", label)
	}
	return enc.NewDecoder().Reader(r), nil
}
