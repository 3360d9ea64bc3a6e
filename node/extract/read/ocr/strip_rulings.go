package ocr

import "slices"

// The strip of a table cell includes parts of the cell's borders. If they counted as print, the box of each word would
// reach the borders and hide them from the search for rulings.

// eraseRulings removes the rulings from s.ink.
func (s strip) eraseRulings() {
	columns := s.findVerticalRulings()
	var found [][3]int // the row and the ends of each run
	for y := range stripHeight / 4 {
		found = s.appendHorizontalRulings(found, y, 1)
		found = s.appendHorizontalRulings(found, stripHeight-2-y, -1)
	}
	for _, run := range found { // with what lies beyond the ruling, which belongs to another row
		from, to := 0, run[0]+2
		if run[0] > stripHeight/2 {
			from, to = run[0], stripHeight
		}
		for y := from; y < to; y++ {
			clear(s.inkRow(y)[max(0, run[1]-stripHeight/2):min(s.w, run[2]+stripHeight/2)])
		}
	}
	for _, x := range columns {
		for y := range stripHeight {
			clear(s.inkRow(y)[max(0, x-1):min(s.w, x+2)])
		}
	}
}

func (s strip) inkRow(y int) []bool { return s.ink[y*s.w:][:s.w] }

// findVerticalRulings returns the columns at which a line crosses s from one edge almost to the other, where a horizontal
// ruling may end it. No letter is as tall, because a strip has margins.
func (s strip) findVerticalRulings() (columns []int) {
	const minLength = stripHeight - 4
	for x := range s.w {
		hasInk := func(y int) bool { return slices.Contains(s.inkRow(y)[max(0, x-1):min(s.w, x+2)], true) }
		if !s.ink[stripHeight/2*s.w+x] || !hasInk(0) && !hasInk(stripHeight-1) {
			continue
		}
		top, bottom := stripHeight/2, stripHeight/2
		for top > 0 && hasInk(top-1) {
			top--
		}
		for bottom < stripHeight && hasInk(bottom) {
			bottom++
		}
		if bottom-top >= minLength {
			columns = append(columns, x)
		}
	}
	return columns
}

// appendHorizontalRulings appends the runs of ink in the rows y and y+1 that are rulings: they span the strip, or are wider
// than a letter and stand apart from the text, unlike joined serifs. inward is the direction of the text, 1 or -1.
func (s strip) appendHorizontalRulings(runs [][3]int, y, inward int) [][3]int {
	const minLength, maxDistance = stripHeight * 3 / 4, 6
	upper, lower := s.inkRow(y), s.inkRow(y+1)
	for x := 0; x < s.w; x += min(s.w, minLength) {
		from, to := x, x
		for to < s.w && (upper[to] || lower[to]) {
			to++
		}
		for to > x && from > 0 && (upper[from-1] || lower[from-1]) {
			from--
		}
		isRuling := to-from == s.w
		for d := 1; d <= maxDistance && !isRuling && to-from >= minLength; d++ {
			ink := 0
			for _, isInk := range s.inkRow(y + d*inward)[from:to] {
				ink += countOf(isInk)
			}
			isRuling = 10*ink <= to-from
		}
		if isRuling {
			runs = append(runs, [3]int{y, from, to})
		}
		x = to
	}
	return runs
}
