package scanner

import (
	"bytes"
	"image"
	"image/jpeg"
	"io"
	"os"
	"slices"
	"testing"
)

func TestPageHeightInDNLMarker(t *testing.T) {
	var encoded bytes.Buffer
	if err := jpeg.Encode(&encoded, image.NewGray(image.Rect(0, 0, 64, 200)), nil); err != nil {
		t.Fatal(err)
	}
	b := encoded.Bytes()
	copy(b[bytes.Index(b, []byte("\xff\xc0"))+5:], "\xff\xff")
	b = slices.Insert(b, len(b)-2, 0xff, 0xdc, 0, 4, 0, 200)
	file, err := os.CreateTemp(t.TempDir(), "page")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()
	if _, err := file.Write(b); err != nil {
		t.Fatal(err)
	}
	page := &scannedPage{file: file, size: int64(len(b))}
	if err := page.readImageHeader(); err != nil || page.height != 200 {
		t.Fatalf("height %d, %v", page.height, err)
	}
	if _, err := jpeg.Decode(io.NewSectionReader(file, 0, page.size)); err != nil {
		t.Errorf("the spooled page does not decode: %v", err)
	}
}
