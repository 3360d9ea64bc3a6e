package ocr_test

import (
	"image"
	"image/draw"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
)

func TestReadPage_BoxesExcludeBordersAndLettersAreNoTicks(t *testing.T) {
	t.Parallel()
	img := drawn(t, []string{"Daniel"}, 30) // the baseline begins at 108, 108
	left, below := image.Rect(103, 0, 105, 200), image.Rect(0, 111, 300, 113)
	for _, border := range []image.Rectangle{left, below} {
		draw.Draw(img, border, image.Black, image.Point{}, draw.Src)
	}
	page, err := engine(t).ReadPage(t.Context(), img)
	if err != nil || len(page.Words) != 1 {
		t.Fatalf("got %+v, %v", page, err)
	}
	if b := page.Words[0].Box; b[0] < left.Max.X || b[3] > below.Min.Y {
		t.Errorf("the box %v includes a border", b)
	}
	letter, beside := doc.Tick{Box: doc.Box{109, 85, 130, 109}}, doc.Tick{Box: doc.Box{80, 85, 102, 109}}
	if got := ticks.DropAt([]doc.Tick{letter, beside}, page.Letters); len(got) != 1 || got[0] != beside {
		t.Errorf("ticks %v, want only %v", got, beside)
	}
}
