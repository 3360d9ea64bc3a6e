package induction

import (
	"slices"
	"testing"
)

func TestRead_LeftOverLineInATableIsADoubt(t *testing.T) {
	const remark, rows = "withdrawn by the grower until further notice", 4
	withRemark := func(after int) formSeries {
		return formSeries{schema: rowsSchema(""), write: func(f *form) any {
			f.line(threeColumns, "Crop", "In", "Out")
			for i, name := range goods[:rows] {
				n := f.amount()
				f.line(threeColumns, name, n, f.amount())
				if f.add(object{"name": name, "n": n}); i == after {
					f.line(remark)
				}
			}
			return nil
		}}
	}
	for name, c := range map[string]struct {
		taught, read int // the row that the remark follows
		isDoubted    bool
	}{
		"no remark": {-1, -1, false}, "between rows": {-1, 1, true}, "at the end": {-1, rows - 1, true},
		"as in the examples": {1, 1, false},
	} {
		r := withRemark(c.taught).replay(t)
		for n := range minSupport {
			r.teach(generated(withRemark(c.taught).document(n)), reviewed)
		}
		v := r.read(generated(withRemark(c.read).document(9))).Values["v"]
		isDoubted := slices.ContainsFunc(v.Doubts, func(d Doubt) bool { return d.Reason == ReasonRows })
		if isDoubted != c.isDoubted || (v.State == Verified) == c.isDoubted {
			t.Errorf("%s: got %v with the doubts %v", name, v.State, v.Doubts)
		}
	}
}
