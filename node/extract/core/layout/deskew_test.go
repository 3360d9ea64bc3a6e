package layout_test

import (
	"math"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

func boxAround(x, y, w, h float64) doc.Box {
	return doc.Box{int(math.Round(x - w/2)), int(math.Round(y - h/2)), int(math.Round(x + w/2)), int(math.Round(y + h/2))}
}

// TestStraight: a page taken askew has level lines again, and what is found there has its place on the photograph.
func TestStraight(t *testing.T) {
	t.Parallel()
	const rows = 8
	for _, degrees := range []float64{-20, -12, -5, 0, 5, 12, 20} {
		sin, cos := math.Sincos(degrees * math.Pi / 180)
		p := doc.Page{Number: 3, Width: 800, Height: 800}
		for y := range rows {
			for x, text := range []string{"Umsatz", "steuer", "12,00"} {
				w, h := float64(12*len(text)), 20.0
				cx, cy := float64(120+220*x)-400, float64(100+40*y)-400
				p.Words = append(p.Words, doc.Word{Text: text, Line: y, Confidence: 1,
					Box: boxAround(400+cx*cos-cy*sin, 400+cx*sin+cy*cos, w*cos+h*math.Abs(sin), h*cos+w*math.Abs(sin))})
			}
		}
		was := p.Words[5].Box
		p.Ticks = []doc.Tick{{Box: was}} // the box to tick beside a word stays beside it
		in := doc.Reading{Pages: []doc.Page{p}}
		out, turned := layout.Deskew(in)
		if in.Pages[0].Words[5].Box != was {
			t.Fatal("the reading itself was changed")
		}
		l := layout.Arrange(out)
		if len(l.Rows) != rows {
			t.Errorf("%v°: %d rows", degrees, len(l.Rows))
		}
		for _, r := range l.Rows {
			if r.Text != "Umsatz\tsteuer\t12,00" || r.Box.H() > 30 {
				t.Errorf("%v°: %q, %v", degrees, r.Text, r.Box)
			}
		}
		box := out.Pages[0].Words[5].Box
		if out.Pages[0].Ticks[0].Box != box {
			t.Errorf("%v°: a word at %v, its box to tick at %v", degrees, box, out.Pages[0].Ticks[0].Box)
		}
		back := *turned.MapToOriginal([]doc.Field{{Page: 3, Box: &box}})[0].Box
		for i := range back {
			if d := back[i] - was[i]; d < -3 || d > 3 {
				t.Errorf("%v°: found at %v, printed at %v", degrees, back, was)
				break
			}
		}
	}
}
