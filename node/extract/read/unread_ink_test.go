package read

import (
	"context"
	"encoding/json"
	"image"
	"image/draw"
	"image/jpeg"
	"os"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/stopwatch"
	"github.com/recto-edge/recto/node/extract/read/ocr"
)

// noWords is a Recogniser for the regions that resemble stamps.
type noWords struct{}

func (noWords) Read(context.Context, image.Image) ([]doc.Word, int, error) { return nil, 0, nil }

// loadSlip returns a slip, words that explain all of it but a scrawl, and a place within the scrawl.
func loadSlip(t *testing.T) (img image.Image, words []doc.Word, scrawl doc.Box) {
	t.Helper()
	f, err := os.Open("ocr/testdata/corrected.jpg")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if img, err = jpeg.Decode(f); err != nil {
		t.Fatal(err)
	}
	for y := 0; y < 400; y += 20 {
		w := doc.Word{Text: "print", Confidence: 1, Box: doc.Box{0, y, 560, y + 20}}
		if y >= 240 && y < 320 {
			w.Box[2] = 190
		}
		words = append(words, w)
	}
	return img, words, doc.Box{260, 270, 460, 280}
}

func TestInkIsLocatedOnTheUprightPage(t *testing.T) {
	t.Parallel()
	img, words, scrawl := loadSlip(t)
	page, out := scannedPage{img: ocr.Upright(img, 270), rotation: 90, shown: words, words: words}, doc.Page{}
	if err := New(Config{OCR: noWords{}}).analyseScan(t.Context(), page, &out, stopwatch.New()); err != nil {
		t.Fatal(err)
	}
	if len(out.Ink) != 1 || out.Ink[0].Union(scrawl) != out.Ink[0] {
		t.Errorf("got %v, want one area around %v", out.Ink, scrawl)
	}
}

func TestInkOfAnImageIsLocatedOnItsPage(t *testing.T) {
	t.Parallel()
	img, words, scrawl := loadSlip(t)
	r := New(Config{})
	for _, at := range []image.Point{{100, 700}, {300, 50}} { // the second result is cached
		region := image.NewRGBA(img.Bounds().Add(at))
		draw.Draw(region, region.Rect, img, image.Point{}, draw.Src)
		got, err := r.appendRegionInk(nil, region, words, 28)
		if want := placed(scrawl, 1, at); err != nil || len(got) != 1 || got[0].Union(want) != got[0] {
			t.Errorf("got %v, %v; want one area around %v", got, err, want)
		}
	}
}

func TestExplainedInkIsDropped(t *testing.T) {
	t.Parallel()
	entry := doc.Box{90, 300, 300, 330}
	p := doc.Page{
		Source:  doc.FromOCR,
		Words:   []doc.Word{{Text: "overprint", Source: doc.FromText, Box: doc.Box{0, 200, 100, 220}}},
		Ticks:   []doc.Tick{{Box: doc.Box{10, 10, 30, 30}, On: true}, {Box: doc.Box{70, 305, 90, 325}}},
		Symbols: []doc.Symbol{{Box: doc.Box{100, 0, 200, 100}}},
		Ink:     []doc.Box{{12, 2, 38, 30}, {110, 10, 190, 60}, {5, 200, 95, 220}, entry},
	}
	if dropExplainedInk(&p); !slices.Equal(p.Ink, []doc.Box{entry}) {
		t.Errorf("got %v, want only %v", p.Ink, entry)
	}
}

func TestPageOfAnEarlierReleaseHasNoSignals(t *testing.T) {
	t.Parallel()
	var p doc.Page
	err := json.Unmarshal([]byte(`{"number":1,"source":"ocr","words":[{"text":"718","box":[1,2,3,4],"confidence":0.9,"line":0}]}`), &p)
	if want := []doc.Word{{Text: "718", Box: doc.Box{1, 2, 3, 4}, Confidence: 0.9}}; err != nil || !slices.Equal(p.Words, want) || p.Ink != nil {
		t.Errorf("got %+v, %v", p, err)
	}
}
