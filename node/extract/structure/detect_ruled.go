package structure

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file finds the tables of a page that rulings enclose.

const minFrameWidth = 7 // in font sizes

// findFrames returns the areas between horizontal rulings of equal extent and the lattices that may be tables,
// largest first.
func (s *sheet) findFrames() (frames []doc.Box) {
	const maxOpen = 64 // limits the work on a page of drawings
	var groups [][]doc.Box
	for _, r := range s.across {
		if r.W() < s.ems(minFrameWidth) {
			continue
		}
		recent := groups[max(0, len(groups)-maxOpen):]
		if i := slices.IndexFunc(recent, func(g []doc.Box) bool {
			return value.Abs(g[0][0]-r[0]) < s.ems(1) && value.Abs(g[0][2]-r[2]) < s.ems(1)
		}); i >= 0 {
			recent[i] = append(recent[i], r)
		} else {
			groups = append(groups, []doc.Box{r})
		}
	}
	for _, group := range groups {
		for _, run := range split(group, func(a, b doc.Box) bool { return !s.mayHoldRows(a.Union(b)) }) {
			if len(run) > 1 {
				frames = append(frames, run[0].Union(run[len(run)-1]))
			}
		}
	}
	lattices := s.findLattices()
	frames = slices.DeleteFunc(frames, func(f doc.Box) bool { // rulings that divide only some columns of several tables
		return slices.ContainsFunc(lattices, func(l doc.Box) bool {
			return l.Overlaps(f) && l.W() > f.W()+s.ems(2) && (f[1] < l[1]-s.ems(1) || f[3] > l[3]+s.ems(1))
		})
	})
	frames = append(frames, lattices...)
	slices.SortStableFunc(frames, func(a, b doc.Box) int { return b.W()*b.H() - a.W()*a.H() })
	return frames
}

// findLattices returns the bounds of each set of rulings that touch each other, if a vertical one lies within it.
func (s *sheet) findLattices() (lattices []doc.Box) {
	rulings := slices.Concat(s.down, s.across)
	parents := make([]int, len(rulings))
	for i := range parents {
		parents[i] = i
	}
	root := func(i int) int {
		for ; parents[i] != i; i = parents[i] {
			parents[i] = parents[parents[i]]
		}
		return i
	}
	reach := s.ems(0.4)
	for i, v := range s.down {
		at, _ := slices.BinarySearchFunc(s.across, v[1]-reach, func(h doc.Box, y int) int { return h[1] - y })
		for ; at < len(s.across) && s.across[at][1] <= v[3]+reach; at++ {
			if h := s.across[at]; h[0]-reach <= v[0] && v[0] <= h[2]+reach {
				parents[root(len(s.down)+at)] = root(i)
			}
		}
	}
	bounds := make([]doc.Box, len(rulings))
	for i, r := range rulings {
		bounds[root(i)] = bounds[root(i)].Union(r)
	}
	for i, v := range s.down {
		if b := &bounds[root(i)]; b.W() >= s.ems(minFrameWidth) && v[0] > b[0]+s.ems(1) && v[0] < b[2]-s.ems(1) && 3*v.H() > b.H() {
			lattices, *b = append(lattices, *b), doc.Box{}
		}
	}
	return lattices
}

// mayHoldRows reports whether the area between two horizontal rulings looks like a part of a table.
func (s *sheet) mayHoldRows(area doc.Box) bool {
	tolerance := s.ems(0.4)
	if slices.ContainsFunc(s.down, func(v doc.Box) bool {
		return v[1] < area[1]+tolerance && v[3] > area[3]-tolerance && v[0] > area[0]-tolerance && v[0] < area[2]+tolerance
	}) {
		return true
	}
	lines := groupLines(s.freeWordsIn(area))
	if area.H() < s.ems(2.2) {
		return len(lines) == 0 || !caption.MatchString(lines[0].text()) || len(lines[0].parts(s.wideGap)) > 1
	}
	divided := count(lines, func(l line) bool { return len(l.parts(s.cellGap)) > 1 })
	short := count(lines, func(l line) bool { return len(l.parts(s.cellGap)) == 1 && 5*(l.right()-l.left()) < 3*area.W() })
	return divided > 0 && 5*(divided+short) > 4*len(lines) && !slices.ContainsFunc(lines, func(l line) bool {
		isCaption := caption.MatchString(l.text()) && value.HasDigit(l[:min(2, len(l))].text()) && len(l.parts(s.cellGap)) <= 2
		return isCaption || len(l.parts(s.cellGap)) == 1 && 5*(l.right()-l.left()) > 4*area.W() && s.isProse(l)
	})
}

// newRuledTable returns the table in frame, with the adjoining lines that fit its columns, or nil.
func (s *sheet) newRuledTable(frame doc.Box) *grid {
	const reach = 2.2 // in font sizes
	lines := groupLines(s.freeWordsIn(frame))
	if len(lines) == 0 || count(lines, s.beginsWithinPhrase) == len(lines) { // only a part of the rulings was found
		return nil
	}
	g := s.newGrid(lines, 0)
	if len(g.cuts) == 0 {
		return nil
	}
	adjoins := func(l line, y int) bool {
		return value.Abs(centreY(l.box())-y) < s.ems(reach) && g.fits(l.parts(s.phraseGap)) && !caption.MatchString(l.text())
	}
	n := len(lines)
	if above := groupLines(s.freeWordsIn(doc.Box{frame[0], frame[1] - s.ems(reach), frame[2], frame[1]})); len(above) > 0 {
		l := above[len(above)-1]
		if adjoins(l, frame[1]) && (!g.isRuled || len(l.parts(s.phraseGap)) >= max(MinCells, len(g.cuts)) && !slices.ContainsFunc(l, isLabelEnd)) {
			lines = slices.Insert(lines, 0, l)
		}
	}
	for y := frame[3]; !g.isRuled; {
		below := groupLines(s.freeWordsIn(doc.Box{frame[0], y, frame[2], y + s.ems(reach)}))
		if len(below) == 0 || !adjoins(below[0], y) {
			break
		}
		lines, y = append(lines, below[0]), max(y+1, below[0].box()[3])
	}
	if len(lines) > n && !g.isRuled && len(g.rows) == 1 && s.endsWithinRow(lines, frame) {
		return nil // the rulings enclose only the header, and alignment shows the whole table
	}
	if len(lines) > n {
		g = s.newGrid(lines, 0)
	}
	if !s.isTable(g) {
		return nil
	}
	return g
}

// endsWithinRow reports whether the last of lines is part of a row with figures that continues below it.
func (s *sheet) endsWithinRow(lines []line, frame doc.Box) bool {
	last := lines[len(lines)-1]
	below := groupLines(s.freeWordsIn(doc.Box{frame[0], last.box()[1], frame[2], last.base() + s.ems(6)}))
	reach := s.ems(1.5)
	if slices.ContainsFunc(last.parts(s.cellGap), line.isFigure) {
		reach = s.ems(0.85) // the figures are centred beside wrapped text
	}
	n := s.countAlignedLines(below)
	return n > 2 && below[1].base()-last.base() < reach && slices.ContainsFunc(below[:n], func(l line) bool {
		parts := l.parts(s.cellGap)
		return len(parts) > 1 && parts[len(parts)-1].isFigure() && !s.isLabelled(l)
	})
}

// beginsWithinPhrase reports whether only a space separates l from a word before it.
func (s *sheet) beginsWithinPhrase(l line) bool {
	first := l[0]
	return slices.ContainsFunc(s.freeWordsIn(doc.Box{0, first.Box[1], first.Box[0], first.Box[3]}), func(w *word) bool {
		return float64(first.Box[0]-w.Box[2]) < s.phraseGap && !hasWallBetween(w, first, s.down)
	})
}
