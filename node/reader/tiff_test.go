package reader_test

import (
	"encoding/binary"
	"image"
	"io"
	"math"
	"slices"
	"testing"

	"golang.org/x/image/draw"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
)

// greyTIFF returns an uncompressed TIFF of pages whose widths are even.
func greyTIFF(xDPI, yDPI int, pages ...*image.Gray) []byte {
	const long, rational = 4, 5
	out := []byte("II*\x00")
	add := func(values ...int) {
		for _, v := range values {
			out = binary.LittleEndian.AppendUint32(out, uint32(v))
		}
	}
	for _, p := range pages {
		at := len(out) + 4
		add(at+16+len(p.Pix), xDPI, 1, yDPI, 1)
		fields := [][3]int{
			{256, long, p.Rect.Dx()}, {257, long, p.Rect.Dy()}, {258, long, 8}, {259, long, 1}, {262, long, 1}, {273, long, at + 16},
			{278, long, p.Rect.Dy()}, {279, long, len(p.Pix)}, {282, rational, at}, {283, rational, at + 8},
		}
		out = binary.LittleEndian.AppendUint16(append(out, p.Pix...), uint16(len(fields)))
		for _, f := range fields {
			add(f[0]|f[1]<<16, 1, f[2])
		}
	}
	add(0)
	return out
}

func partBytes(t *testing.T, part extract.Part) []byte {
	t.Helper()
	content, err := part.Open()
	if err != nil {
		t.Fatal(err)
	}
	defer content.Close()
	file, err := io.ReadAll(content)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestTIFFPartReadingHasTheSizeOfThePageImage(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	for _, c := range []struct{ width, height, dpi int }{
		{400, 2287, 204}, {1240, 403, 150}, {602, 3507, 300}, {1654, 339, 200}, {900, 301, 0}, {794, 523, 96}, {2362, 701, 600}, {998, 333, 72},
	} {
		in := input(greyTIFF(c.dpi, c.dpi, image.NewGray(image.Rect(0, 0, c.width, c.height))))
		in.Reading = &doc.Reading{Pages: []doc.Page{{Number: 1, Width: c.width, Height: c.height, DPI: float64(c.dpi)}}}
		part, err := r.PagesAsPart(t.Context(), []extract.Input{in}, []extract.SourcePage{{Page: 1}})
		if err != nil {
			t.Fatal(err)
		}
		if isTiny := c.dpi == 600; (part.Reading == nil) != isTiny {
			t.Errorf("%v: the part has the reading %v", c, part.Reading)
		} else if !isTiny {
			page := part.Reading.Pages[0]
			if size := displayed(t, partBytes(t, part), 0, 0).Bounds().Size(); size != image.Pt(page.Width, page.Height) {
				t.Errorf("%v: the page image has %v pixels, and the reading %d x %d", c, size, page.Width, page.Height)
			}
		}
	}
}

func TestTIFFBatchIsReadOnce(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	r := openReader(t)
	scan := func(n, turned int, size image.Point) *image.Gray {
		page, out := displayed(t, onePagePDF{content: stackInvoice("INVOICE", n, 1)[0]}.bytes(t), turned, 0), image.NewRGBA(image.Rectangle{Max: size})
		draw.ApproxBiLinear.Scale(out, out.Rect, page, page.Bounds(), draw.Src, nil)
		grey := image.NewGray(out.Rect)
		draw.Draw(grey, grey.Rect, out, image.Point{}, draw.Src)
		return grey
	}
	batch, err := r.Words(t.Context(), input(greyTIFF(300, 300, scan(1, 0, image.Pt(2480, 3508)), scan(2, 90, image.Pt(3508, 2480)))))
	if err != nil || len(batch.Parts) != 2 {
		t.Fatalf("%d parts, %v", len(batch.Parts), err)
	}
	boxOfTitle := func(p doc.Page) doc.Box {
		i := slices.IndexFunc(p.Words, func(w doc.Word) bool { return w.Text == "INVOICE" })
		if i < 0 {
			t.Fatalf("no title among %v", p.Words)
		}
		return p.Words[i].Box
	}
	for i, part := range batch.Parts {
		if part.Reading == nil {
			t.Fatalf("part %d has to be read again", i+1)
		}
		own, got := batch.Reading.Pages[i], part.Reading.Pages[0]
		if own.Width != 2480 || own.Height != 3508 || own.DPI != 300 {
			t.Errorf("page %d of the TIFF has %d x %d pixels at %v dpi", i+1, own.Width, own.Height, own.DPI)
		}
		want, _ := firstPageOf(t, r, partBytes(t, part))
		if got.Width != want.Width || got.Height != want.Height || got.DPI != want.DPI || got.Rotation != want.Rotation || got.Turned != want.Turned {
			t.Errorf("part %d: got %+v, want %+v", i+1, got, want)
		}
		for side, at := range boxOfTitle(want) {
			if math.Abs(float64(boxOfTitle(got)[side]-at)) > 4 || math.Abs(float64(boxOfTitle(own)[side])/1.5-float64(at)) > 4 {
				t.Errorf("part %d: the title is at %v, and in the TIFF at %v; want %v", i+1, boxOfTitle(got), boxOfTitle(own), boxOfTitle(want))
			}
		}
	}
}
