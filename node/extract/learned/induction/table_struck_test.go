package induction

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// movements returns a series whose table has the given number of rows.
func movements(rows int) formSeries {
	return formSeries{schema: rowsSchema(""), write: func(f *form) any {
		f.line(threeColumns, "Crop", "In", "Out")
		for _, name := range goods[:rows] {
			n := f.amount()
			f.line(threeColumns, name, n, f.amount())
			f.add(object{"name": name, "n": n})
		}
		if rows == 0 {
			f.line("No movements")
		}
		return nil
	}}
}

func TestRead_StruckRowIsADoubt(t *testing.T) {
	const through, below = 50, 100 // percent of the row's height
	ruled := func(n, depth int) document {
		d := generated(movements(4).document(n))
		lines := newPage(d.transcript).lines
		heading := slices.IndexFunc(lines, func(l *line) bool { return l.tokens[0].text == "Crop" })
		box := d.boxes[lines[heading+2].tokens[0].index]
		y := box[1] + box.H()*depth/100
		d.pages[0].Rulings = []doc.Box{{box[2], y, d.pages[0].Width, y + 1}}
		d.source = transcribe(doc.Reading{Pages: d.pages})
		return d
	}
	for _, c := range []struct {
		taught, read int
		want         State
	}{{below, through, Proposed}, {below, below, Verified}, {through, through, Verified}} {
		r := movements(4).replay(t)
		for n := range minSupport {
			r.teach(ruled(n, c.taught), reviewed)
		}
		if v := r.read(ruled(9, c.read)).Values["v"]; v.State != c.want {
			t.Errorf("%+v: got %v with the doubts %v", c, v.State, v.Doubts)
		}
	}
}

func TestRead_TableMayBeEmptyAfterReviews(t *testing.T) {
	r := movements(4).replay(t)
	for n, rows := range []int{4, 5, 0, 0} {
		r.teach(generated(movements(rows).document(n)), reviewed)
	}
	for _, rows := range []int{0, 3} {
		d := generated(movements(rows).document(9))
		if got := r.read(d); got.Doubts != nil || r.differences(d, got) != nil {
			t.Errorf("%d rows: got the doubts %v and the differences %v", rows, got.Doubts, r.differences(d, got))
		}
	}
}
