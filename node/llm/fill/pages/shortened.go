package pages

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// This file finds the cells that have only a part of their printed text.

// side is a place of unused words in relation to a located cell.
type side int

const (
	before side = iota
	after
	below // on a further line of the printed cell
	sides
)

// markShortenedCells sets Finding.Rest for the cells of m that lack words although their column is otherwise copied whole.
// A column that loses the same part in many rows, such as a prefix, does so on purpose, unless the part is a second figure.
func (t *tableMatcher) markShortenedCells(m *mapping) {
	for c, spec := range t.specs {
		if spec.Type == doc.YesNo || spec.Structured || mentions(spec, "parts") {
			continue
		}
		rests, located, wrapped := map[int][sides]string{}, 0, 0
		var cut [sides]int
		for _, i := range m.rows {
			at := t.cells[i][c]
			if at == nil || t.findings[i][c].Placement > Shared || i > 0 && at == t.cells[i-1][c] {
				continue
			}
			if located++; t.IsWithin(at.Row+1, *at) {
				wrapped++
			}
			rests[i] = t.findRest(i, c)
			for k, rest := range rests[i] {
				cut[k] += min(1, len(rest))
			}
		}
		var isLoss [sides]bool
		for k, n := range cut {
			isLoss[k] = located-n > 1 && 3*n <= located
		}
		isLoss[below] = isLoss[below] && wrapped > cut[below] // a further line may be a remark, unless the other cells include theirs
		if len(readScope(spec).excluded) > 0 && cut[before]+cut[after]+cut[below] < located {
			continue // the description excludes a part that only some cells have
		}
		for i, rest := range rests {
			for k, words := range rest {
				isSecondFigure := side(k) == after && spec.Type == doc.Text && m.columns[c].isNamed && spec.Description == "" &&
					locate.IsMostlyDigits(words) && locate.IsMostlyDigits(t.cellText(i, c))
				if words != "" && (isLoss[k] || isSecondFigure) && !slices.ContainsFunc(t.findings[i], Finding.ContradictsRow) {
					t.findings[i][c].Rest = words
				}
			}
		}
	}
}

// findRest returns the unused words in the printed cell of the located cell c of row i, by side. It leaves out a mere mark, and
// the unit of a number.
func (t *tableMatcher) findRest(i, c int) (rest [sides]string) {
	l, at := t.printed[i], *t.cells[i][c]
	own := t.slotOf(l.block, at)
	var words [sides][]string
	for n := at.Row; n == at.Row || t.IsWithin(n, at); n++ {
		line := t.text.Rows[n]
		for _, cell := range line.Cells {
			first := slices.IndexFunc(line.Tokens[cell.From:cell.To], func(word layout.Token) bool { return inside(word.Box, at.Box) })
			if first >= 0 {
				words[before] = append(words[before], t.unusedWords(i, own, line, layout.Span{From: cell.From, To: cell.From + first})...)
				words[after] = append(words[after], t.unusedWords(i, own, line, layout.Span{From: cell.From + first, To: cell.To})...)
			}
		}
	}
	if l.table != nil && own != noSlot && t.specs[c].Type == doc.Text {
		for _, p := range l.tableRow().Cells[own.column].Pieces(t.text) {
			if p.Row.Index != at.Row && !t.IsWithin(p.Row.Index, at) {
				words[below] = append(words[below], t.unusedWords(i, own, p.Row, p.At)...)
			}
		}
	}
	for k := range words {
		if text := strings.Join(words[k], " "); !footnoteMark.MatchString(text) && (t.specs[c].Type == doc.Text || locate.IsMostlyDigits(text)) {
			rest[k] = text
		}
	}
	return rest
}

// unusedWords returns the legible words in a span of line that lie in the column of s, and that neither row i nor its
// neighbours have. Two handwritten rows may share a line.
func (t *tableMatcher) unusedWords(i int, s slot, line *layout.Row, at layout.Span) (words []string) {
	l, given := t.lineIn(t.printed[i].block, line.Index), value.Squash(strings.Join(t.rows[i].Cells, ""))
	for k := at.From; k < at.To && l != nil; k++ {
		word := line.Tokens[k]
		isUsed := len(word.Squash) > 1 && strings.Contains(given, word.Squash) ||
			slices.ContainsFunc(t.cells[max(0, i-1):min(len(t.cells), i+2)], func(row []*Location) bool {
				return isWithinOther(row, -1, Location{Page: line.Page, Box: word.Box})
			})
		if l.slots[k].column == s.column && word.Squash != "" && word.Conf >= locate.MinLegibleConfidence && !isUsed {
			words = append(words, word.Text)
		}
	}
	return words
}

// footnoteMark matches a reference to a footnote.
var footnoteMark = regexp.MustCompile(`^(\p{No}+|[(\[]?[\pL\d][)\]]|\p{Ll})$`)
