package ticks

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// clearNegativeCrosses replaces each typed cross that means "no" with Off. Such a cross is outside any check box, and
// shares its row with a tick, or its column on any page. The words of a changed page are copied.
func clearNegativeCrosses(pages []doc.Page) {
	var columns []int
	rows := make([][]int, len(pages))
	for n, p := range pages {
		for _, w := range p.Words {
			if w.Text == "✓" || w.Text == "✔" {
				columns, rows[n] = append(columns, (w.Box[0]+w.Box[2])/2), append(rows[n], (w.Box[1]+w.Box[3])/2)
			}
		}
		slices.Sort(rows[n])
	}
	if len(columns) == 0 {
		return
	}
	slices.Sort(columns)
	for n, p := range pages {
		pages[n].Words = slices.Clone(p.Words)
		for i, w := range p.Words {
			if w.Text != "✗" && w.Text != "✘" || !hasBetween(columns, w.Box[0], w.Box[2]) && !hasBetween(rows[n], w.Box[1], w.Box[3]) {
				continue
			}
			_, typed := joinSpacedBox(p.Words[max(0, i-1):])
			if typed == 0 && !slices.ContainsFunc(p.Ticks, func(t doc.Tick) bool { return t.Box.Overlaps(w.Box) }) {
				pages[n].Words[i].Text = Off
			}
		}
	}
}

// hasBetween reports whether sorted has an element in [from, to].
func hasBetween(sorted []int, from, to int) bool {
	i, _ := slices.BinarySearch(sorted, from)
	return i < len(sorted) && sorted[i] <= to
}
