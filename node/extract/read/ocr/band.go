package ocr

import "math"

const (
	netHeight = 32 // rows that the recogniser sees
	bandEdge  = 1  // rows of paper kept above and below the print, at the least
	markGap   = 5  // rows of paper between a letter and its mark, at the most
	leastInk  = 2  // pixels: a row with fewer is paper with a speck
)

// snug gives the strip as the recogniser sees it: the netHeight rows about its print, or more
// rows drawn together where it is higher, as it is with marks above capitals. The paper above and below,
// a third of a strip, tells nothing and takes as long to look at.
func (s strip) snug() []float32 {
	from, to := s.band()
	out := inputBuffers.Get(3 * s.w * netHeight)
	step := float64(to-from) / netHeight
	for y := range netHeight {
		at := tapAt(float64(from)+(float64(y)+0.5)*step-0.5, stripHeight)
		for c := range 3 {
			plane := s.data[c*s.w*stripHeight:]
			upper, lower := plane[at.i*s.w:][:s.w], plane[at.j*s.w:][:s.w]
			row := out[(c*netHeight+y)*s.w:][:s.w]
			if at.f == 0 { // the print fits without scaling
				copy(row, upper)
				continue
			}
			for x := range row {
				row[x] = upper[x] + (lower[x]-upper[x])*at.f
			}
		}
	}
	return out
}

// band gives the rows of the strip, from and up to, that the recogniser is to see. What
// touches the strip's edge and not the line is the print of its neighbours.
func (s strip) band() (from, to int) {
	rows := make([]int, stripHeight+1) // a row of paper ends the last run
	for y := range stripHeight {
		n := 0
		for _, ink := range s.ink[y*s.w:][:s.w] {
			n += countOf(ink)
		}
		rows[y] = n
	}
	type run struct{ from, to, ink int }
	var runs []run
	core := 0
	for y := 0; y < stripHeight; y++ {
		if rows[y] < leastInk {
			continue
		}
		r := run{from: y}
		for ; rows[y] >= leastInk; y++ {
			r.ink += rows[y]
		}
		r.to = y
		if runs = append(runs, r); r.ink > runs[core].ink {
			core = len(runs) - 1
		}
	}
	if len(runs) == 0 {
		return 0, stripHeight
	}
	from, to = runs[core].from, runs[core].to
	for i := core - 1; i >= 0 && runs[i].from > 0 && from-runs[i].to <= markGap; i-- {
		from = runs[i].from
	}
	for i := core + 1; i < len(runs) && runs[i].to < stripHeight && runs[i].from-to <= markGap; i++ {
		to = runs[i].to
	}
	from, to = max(0, from-bandEdge), min(stripHeight, to+bandEdge)
	if to-from < netHeight {
		from = max(0, min(stripHeight-netHeight, int(math.Round(float64(from+to-netHeight)/2))))
		to = from + netHeight
	}
	return from, to
}
