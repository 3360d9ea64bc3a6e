package ocr

import (
	"math"
	"sort"
)

// rows sorts lines into rows of the page, top to bottom, each from left to
// right. Pieces on one baseline share a row even when a column gap is between
// them: a label and its amount belong together. skew is the angle of the rows, in radians.
func rows(lines []line, skew float64) [][]line {
	sin, cos := math.Sincos(-skew)
	level := func(l line) (u, v float64) {
		return l.quad.cx*cos - l.quad.cy*sin, l.quad.cx*sin + l.quad.cy*cos
	}
	sorted := append([]line(nil), lines...)
	sort.SliceStable(sorted, func(i, j int) bool {
		_, a := level(sorted[i])
		_, b := level(sorted[j])
		return a < b
	})
	var out [][]line
	for _, l := range sorted {
		if r := home(out, l, level); r >= 0 {
			out[r] = append(out[r], l)
		} else {
			out = append(out, []line{l})
		}
	}
	for _, r := range out {
		sort.SliceStable(r, func(i, j int) bool {
			a, _ := level(r[i])
			b, _ := level(r[j])
			return a < b
		})
	}
	return out
}

// home is the row that l belongs to: one of the last few, whose nearest piece
// is level with l and does not stand above or below it; -1 for none.
func home(out [][]line, l line, level func(line) (u, v float64)) int {
	u, v := level(l)
	for r := len(out) - 1; r >= max(0, len(out)-4); r-- {
		var next *line
		least := math.Inf(1)
		for i := range out[r] {
			if a, _ := level(out[r][i]); math.Abs(a-u) < least {
				next, least = &out[r][i], math.Abs(a-u)
			}
		}
		_, b := level(*next)
		if math.Abs(b-v) < 0.5*math.Min(next.quad.h, l.quad.h) && least > 0.4*math.Min(next.quad.w, l.quad.w) {
			return r
		}
	}
	return -1
}
