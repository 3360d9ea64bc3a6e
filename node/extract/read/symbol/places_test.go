package symbol

import (
	"image"
	"image/draw"
	"math/rand/v2"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// printedPage returns a page with rules and twelve words, and the words.
func printedPage() (*image.Gray, []doc.Word) {
	page := image.NewGray(image.Rect(0, 0, 1200, 1600))
	draw.Draw(page, page.Rect, image.White, image.Point{}, draw.Src)
	var words []doc.Word
	for i := range 12 {
		b := doc.Box{100, 50 + 40*i, 400, 74 + 40*i}
		printModules(page, image.Rect(b[0], b[1], b[2], b[3]), image.Pt(3, 3))
		words = append(words, doc.Word{Text: "Invoice", Confidence: 0.99, Box: b})
		draw.Draw(page, image.Rect(500, b[1], 1100, b[1]+2), image.Black, image.Point{}, draw.Src)
	}
	return page, words
}

// printModules fills half of area with black modules of the given size.
func printModules(page *image.Gray, area image.Rectangle, module image.Point) {
	random := rand.New(rand.NewPCG(1, 2))
	for y := area.Min.Y; y < area.Max.Y; y += module.Y {
		for x := area.Min.X; x < area.Max.X; x += module.X {
			if random.IntN(2) == 0 {
				draw.Draw(page, image.Rect(x, y, x+module.X, y+module.Y), image.Black, image.Point{}, draw.Src)
			}
		}
	}
}

func TestSearchPlaces(t *testing.T) {
	for name, c := range map[string]struct{ size, module image.Point }{
		"small modules": {image.Pt(50, 50), image.Pt(2, 2)},
		"large modules": {image.Pt(400, 400), image.Pt(25, 25)},
		"tiny":          {image.Pt(19, 19), image.Pt(1, 1)},
		"short bars":    {image.Pt(60, 24), image.Pt(2, 24)},
	} {
		page, words := printedPage()
		code := image.Rectangle{Max: c.size}.Add(image.Pt(603, 901))
		printModules(page, code, c.module)
		if got := searchPlaces(page, 1, words); len(got) != 1 || !code.Inset(-10).In(got[0]) || got[0].Min.Y < 700 {
			t.Errorf("%s: places %v, want one around %v", name, got, code)
		}
	}
}

func TestSearchPlacesWithBars(t *testing.T) {
	for name, c := range map[string]struct{ size, module image.Point }{
		"low":      {image.Pt(400, 11), image.Pt(2, 11)},
		"sideways": {image.Pt(60, 400), image.Pt(60, 3)},
	} {
		page, words := printedPage()
		printModules(page, image.Rectangle{Max: c.size}.Add(image.Pt(603, 898)), c.module)
		if got := searchPlaces(page, 1, words); len(got) != 1 || got[0] != page.Rect {
			t.Errorf("%s: places %v, want the whole page", name, got)
		}
	}
}

func TestFindOutside(t *testing.T) {
	page, words := printedPage()
	misread := Code{Format: "EAN-13", Text: "9074932437075", Corners: corners(70, 75, 90, 85)}
	onPage := Code{Format: "EAN-13", Text: "0023942431015", Corners: corners(100, 490, 400, 514)}
	f := &fake{looks: [][]Code{{misread}, nil, {onPage}}}
	if _, err := FindOutside(t.Context(), f, page, words); err != nil || len(f.shown) > 0 {
		t.Fatalf("words and rules: %d searches, error %v", len(f.shown), err)
	}
	words[11].Text = "IIlI1II"
	got, err := FindOutside(t.Context(), f, page, words)
	if err != nil || len(got) != 1 || got[0].Text != onPage.Text || !got[0].Box.Overlaps(words[11].Box) {
		t.Errorf("bars that were read as a word: %v, error %v; want the code of the whole page at %v", got, err, words[11].Box)
	}
}
