package decode_test

import (
	"bytes"
	"crypto/sha256"
	"io"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

func TestPartOfFaxWithBlackAsZeroIsNoNegative(t *testing.T) {
	firstPage := func(file []byte) (io.ReadCloser, []byte) {
		t.Helper()
		in := decode.Input{R: bytes.NewReader(file), Size: int64(len(file))}
		r, err := decode.PagesOf(in, decode.KindTIFF, decode.Limits{}, nil, "page 1.pdf", []int{1}).Open()
		if err != nil {
			t.Fatal(err)
		}
		pdf, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		return r, pdf
	}
	file := fixture(t, "fax-black-is-zero.tif")
	part, pdf := firstPage(file)
	page, err := open(t, pdf).Page(t.Context(), 1)
	if err != nil {
		t.Fatal(err)
	}
	if img, err := page.Image(t.Context()); err != nil || ink(img) > 0.5 {
		t.Errorf("the page is a negative, or cannot be rendered: %v", err)
	}
	const photometric = "\x06\x01\x03\x00\x01\x00\x00\x00"
	_, negative := firstPage(bytes.ReplaceAll(file, []byte(photometric+"\x01"), []byte(photometric+"\x00")))
	if pruned, ok := part.(decode.PrunedPart); !ok || pruned.FormerID != doc.IDFromDigest(sha256.Sum256(negative)) {
		t.Error("the part lacks the ID of its negative, so an erased one would return")
	}
}
