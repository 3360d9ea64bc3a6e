package decode_test

import (
	"bytes"
	"slices"
	"testing"
)

func TestJPEGHeightInDNLMarker(t *testing.T) {
	for _, placeholder := range []string{"\x00\x00", "\xff\xff"} {
		b := photo(t, 900, 300)
		copy(b[bytes.Index(b, []byte("\xff\xc0"))+5:], placeholder)
		p := firstPage(t, slices.Insert(b, len(b)-2, 0xff, 0xdc, 0, 4, 300>>8, 300&0xff))
		if p.Width != 900 || p.Height != 300 || len(p.Warnings) > 0 {
			t.Errorf("placeholder %x: %d x %d, warnings %q", placeholder, p.Width, p.Height, p.Warnings)
		}
	}
}
