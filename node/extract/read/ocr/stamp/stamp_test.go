package stamp

import (
	"image"
	"image/draw"
	"testing"
)

// onlyMark returns the single mark on a page with the given black rectangles.
func onlyMark(t *testing.T, ink []image.Rectangle) Mark {
	t.Helper()
	page := image.NewGray(image.Rect(0, 0, 595, 842))
	draw.Draw(page, page.Rect, image.White, image.Point{}, draw.Src)
	for _, r := range ink {
		draw.Draw(page, r, image.Black, image.Point{}, draw.Src)
	}
	marks := Find(page, nil, nil)
	if len(marks) != 1 {
		t.Fatalf("%d marks, want 1", len(marks))
	}
	return marks[0]
}

// lettering returns vertical strokes that fill r.
func lettering(r image.Rectangle) (ink []image.Rectangle) {
	for x := r.Min.X; x < r.Max.X; x += 8 {
		for y := r.Min.Y; y < r.Max.Y; y += 6 {
			ink = append(ink, image.Rect(x+y/6%2, y, x+y/6%2+4, min(y+6, r.Max.Y)))
		}
	}
	return ink
}

func TestHasStrokes(t *testing.T) {
	if !onlyMark(t, lettering(image.Rect(100, 300, 220, 330))).HasStrokes() {
		t.Error("lettering has no strokes")
	}
	if onlyMark(t, []image.Rectangle{image.Rect(100, 301, 220, 307), image.Rect(100, 325, 220, 331)}).HasStrokes() {
		t.Error("two bars have strokes")
	}
}

func TestFitsLevel(t *testing.T) {
	logo := onlyMark(t, append(lettering(image.Rect(100, 300, 130, 340)), lettering(image.Rect(136, 320, 220, 340))...))
	if !logo.Slanted() || !logo.FitsLevel() {
		t.Errorf("level lettering beside a symbol: slanted %v, fits level %v; want both", logo.Slanted(), logo.FitsLevel())
	}
	ink := lettering(image.Rect(100, 300, 220, 330))
	for i, r := range ink {
		ink[i] = r.Add(image.Pt(0, r.Min.X/10))
	}
	if onlyMark(t, ink).FitsLevel() {
		t.Error("lettering at 6 degrees fits a level rectangle")
	}
}

func TestWithout(t *testing.T) {
	large, small := image.Rect(100, 300, 260, 330), image.Rect(100, 336, 260, 350)
	m := onlyMark(t, append(lettering(large), lettering(small)...))
	if rest := m.Without([]image.Rectangle{small}); len(rest) != 1 || !rest[0].Bounds.In(large) || rest[0].Bounds.Dx() < 150 {
		t.Errorf("%d marks remain, want the large line alone", len(rest))
	}
	if rest := m.Without([]image.Rectangle{small, large}); len(rest) != 0 {
		t.Errorf("%d marks remain although all ink was read", len(rest))
	}
	if rest := m.Without([]image.Rectangle{image.Rect(100, 336, 120, 350)}); len(rest) != 1 || rest[0].Bounds != m.Bounds {
		t.Error("one short word changed the mark")
	}
}
