package ink

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/induction"
)

// doubtCrossedRows records a doubt on the cells of each row in fs through which a line is drawn. The rows of an invoice
// have their total as a check, and the examples of a learned layout show whether such a line is part of the form.
func doubtCrossedRows(t doc.Type, fs []doc.Field, pages []doc.Page) {
	isChecked := func(f doc.Field) bool { return len(f.Rows) > 0 && f.Model != induction.Reader && isTranscribed(f) }
	hasRulings := func(p doc.Page) bool { return len(p.Rulings) > 0 }
	if !types.ReliesOnLayouts(t.Name) || !slices.ContainsFunc(fs, isChecked) || !slices.ContainsFunc(pages, hasRulings) {
		return
	}
	s, crossed := newScan(pages), map[int][]doc.Box{}
	for _, p := range s.pages {
		crossed[p.Number] = findCrossedWords(p)
	}
	isCrossed := func(cell doc.Field) bool {
		return isTranscribed(cell) && !accept.IsReadFromImage(cell) &&
			slices.ContainsFunc(crossed[cell.Page], func(word doc.Box) bool { return coincide(word, s.boxOf(cell)) })
	}
	for i := range fs {
		table := &fs[i]
		if !isChecked(*table) || !slices.ContainsFunc(slices.Concat(table.Rows...), isCrossed) {
			continue
		}
		table.Rows = slices.Clone(table.Rows)
		for n, row := range table.Rows {
			table.Rows[n] = slices.Clone(row)
			for k, cell := range row {
				if isCrossed(cell) {
					accept.SetInkDoubt(&table.Rows[n][k], accept.StruckOut, true)
				}
			}
		}
		inherit(table, slices.Concat(table.Rows...))
	}
}

// findCrossedWords returns the boxes of the words of p that a ruling joins to the next cell of their line.
func findCrossedWords(p doc.Page) (boxes []doc.Box) {
	if len(p.Rulings) == 0 {
		return nil
	}
	skew := layout.SkewOf(p)
	for _, row := range layout.Arrange(doc.Reading{Pages: []doc.Page{p}}).Rows {
		for i := 1; i < len(row.Tokens); i++ {
			a, b := row.Tokens[i-1], row.Tokens[i]
			isStroke := func(r doc.Box) bool {
				return layout.AreJoined(a.Box, b.Box, []doc.Box{r}) && halves(r, skew, a.Box) && halves(r, skew, b.Box)
			}
			if a.Cell != b.Cell && value.HasAlnum(a.Text) && value.HasAlnum(b.Text) && slices.ContainsFunc(p.Rulings, isStroke) {
				boxes = append(boxes, a.Box, b.Box)
			}
		}
	}
	return boxes
}

// halves reports whether the ruling r, which has the given slope, passes near the middle of the word at box.
func halves(r doc.Box, slope float64, box doc.Box) bool {
	const maxOffset = 0.25 // of the word's height
	y := float64(r[1]+r[3])/2 + slope*float64(box[0]+box[2]-r[0]-r[2])/2
	return math.Abs(y-float64(box[1]+box[3])/2) <= maxOffset*float64(box.H())
}
