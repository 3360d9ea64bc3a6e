package legible

import (
	"image"
	"image/color"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// page draws lines of words as a scanner sees them, each word a row of strokes. They begin at left.
func page(paper, ink uint8, left, right int) (*image.Gray, []doc.Word) {
	img := image.NewGray(image.Rect(0, 0, 1000, 1400))
	for i := range img.Pix {
		img.Pix[i] = paper
	}
	var words []doc.Word
	for line := range 20 {
		for x := left; x < right; x += 100 {
			box := doc.Box{max(0, x), 100 + 50*line, min(1000, x+80), 124 + 50*line}
			words = append(words, doc.Word{Text: "word", Box: box, Confidence: 0.95, Line: line})
			for y := box[1]; y < box[3]; y++ {
				for px := box[0]; px < box[2]; px++ {
					if (px+y)%7 < 3 {
						img.SetGray(px, y, color.Gray{Y: ink})
					}
				}
			}
		}
	}
	return img, words
}

func TestWrong(t *testing.T) {
	t.Parallel()
	fine, words := page(240, 20, 100, 900)
	dim, _ := page(80, 5, 100, 900)
	left, cutL := page(240, 20, -40, 900)
	right, cutR := page(240, 20, 140, 1000)
	shadow, _ := page(240, 20, -40, 900) // of the lid, along the whole edge
	for y := range 1400 {
		for x := range 6 {
			shadow.SetGray(x, y, color.Gray{Y: 10})
		}
	}
	for _, c := range []struct {
		what  string
		img   image.Image
		words []doc.Word
		want  []doc.WarningCode
	}{
		{"an ordinary page", fine, words, nil},
		{"an empty one", image.NewUniform(color.White), nil, nil},
		{"a dark one that is read all the same", dim, words, nil},
		{"a dark one", dim, words[:3], []doc.WarningCode{doc.WarnScanTooDark}},
		{"cut off at the left", left, cutL, []doc.WarningCode{doc.WarnScanCutLeft}},
		{"cut off at the right", right, cutR, []doc.WarningCode{doc.WarnScanCutRight}},
		{"a shadow", shadow, cutL, nil},
		{"one word at the edge", left, append(slices.Clone(words), cutL[0]), nil},
	} {
		img := c.img
		if _, endless := img.(*image.Uniform); endless {
			img = image.NewGray(image.Rect(0, 0, 100, 100))
			for i := range img.(*image.Gray).Pix {
				img.(*image.Gray).Pix[i] = 255
			}
		}
		got := Defects(img, c.words)
		if !slices.EqualFunc(got, c.want, func(w doc.Warning, code doc.WarningCode) bool { return w.Code == code }) {
			t.Errorf("%s: %q, want %q", c.what, got, c.want)
		}
		for _, n := range (doc.Result{Warnings: doc.WarningTexts(got), WarningDetails: got}).Notices() {
			if !n.Again {
				t.Errorf("nobody is asked to scan again: %s", n.Text)
			}
		}
	}
	scanned, printed := doc.Page{Source: doc.FromOCR, Blank: true}, doc.Page{Source: doc.FromOCR, Words: []doc.Word{{Text: "Invoice"}}}
	if !IsBlank([]doc.Page{scanned, scanned}) || IsBlank([]doc.Page{scanned, printed}) || IsBlank(nil) || IsBlank([]doc.Page{{Source: doc.FromOCR, Blank: true, Warnings: []string{"any warning"}}}) || IsBlank([]doc.Page{{Source: doc.FromText, Blank: true}}) {
		t.Error("an empty scan is one with nothing on any page")
	}
}
