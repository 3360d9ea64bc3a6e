package jpegdnl_test

import (
	"bytes"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/jpegdnl"
)

func FuzzPatches(f *testing.F) {
	f.Add([]byte("\xff\xd8\xff\xc0\x00\x0b\x08\xff\xff\x00\x08\x01\x01\x11\x00\xff\xda\x00\x02\x01\xff\x00\xff\xd0\xff\xdc\x00\x04\x00\x08\xff\xd9"))
	f.Fuzz(func(t *testing.T, b []byte) {
		var end int64
		for _, p := range jpegdnl.Patches(bytes.NewReader(b), int64(len(b))) {
			if p.Offset < end || p.Offset+int64(len(p.Data)) > int64(len(b)) {
				t.Fatalf("patch %+v overlaps another or lies outside %d bytes", p, len(b))
			}
			end = p.Offset + int64(len(p.Data))
		}
	})
}
