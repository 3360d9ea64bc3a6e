package decode_test

import (
	"archive/zip"
	"bytes"
	"encoding/base64"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/decode"
)

func TestZIPNamesInCodePages(t *testing.T) {
	for raw, want := range map[string]string{
		"Rechnung M\x81ller.pdf": "Rechnung Müller.pdf",
		"Rechnung M\xfcller.pdf": "Rechnung Müller.pdf",
		"Stra\xe1e.pdf":          "Straße.pdf",
		"Stra\xdfe.pdf":          "Straße.pdf",
		"Perić.pdf":              "Perić.pdf",
	} {
		if got := names(open(t, zipOf(map[string][]byte{raw: textPDF("Total 7.00")}))); !slices.Equal(got, []string{want}) {
			t.Errorf("%q is %q, want %q", raw, got, want)
		}
	}
}

func TestZIPWithBzip2(t *testing.T) {
	b, err := base64.StdEncoding.DecodeString(`
UEsDBC4AAAAMAAAAIVwy7u95QQAAABkAAAAFAAAAYS54bWxCWmg5MUFZJlNZ3EGtrgAAA5mAUAHgB6InmUAgADFA00MjJiEQDRiA
9Jm9jUzQto1GIDrgB3X4u5IpwoSG4g1tcFBLAQIuAy4AAAAMAAAAIVwy7u95QQAAABkAAAAFAAAAAAAAAAAAAACAAQAAAABhLnht
bFBLBQYAAAAAAQABADMAAABkAAAAAAA=`)
	if err != nil {
		t.Fatal(err)
	}
	if got := string(partContent(t, open(t, b).Parts[0])); got != `<?xml version="1.0"?><a/>` {
		t.Error(got)
	}
}

func TestZIPWithUnsupportedCompression(t *testing.T) {
	for name, method := range map[string]uint16{"Deflate64": 9, "LZMA": 14} {
		var b bytes.Buffer
		z := zip.NewWriter(&b)
		if _, err := z.CreateRaw(&zip.FileHeader{Name: "a.pdf", Method: method, UncompressedSize64: 10}); err != nil {
			t.Fatal(err)
		}
		if err := z.Close(); err != nil {
			t.Fatal(err)
		}
		if _, err := tryOpen(b.Bytes(), decode.Limits{}); err == nil || !strings.Contains(err.Error(), "compression method") {
			t.Errorf("%s: %v", name, err)
		}
		in := decode.Input{R: bytes.NewReader(b.Bytes()), Size: int64(b.Len())}
		if _, _, err := decode.ListJoinedFiles(t.Context(), in, decode.Limits{}); err == nil || !strings.Contains(err.Error(), "compression method") {
			t.Errorf("%s, joined: %v", name, err)
		}
	}
}
