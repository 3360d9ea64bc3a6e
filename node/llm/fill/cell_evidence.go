package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// This file decides whether the page confirms or disputes a located cell of a user's type. See the table in DESIGN.md.

// cellEvidence is what the page shows about a located cell. That the model took the same column in other rows, or that this
// column adds up, does not confirm the cell: both hold for last year's column too.
type cellEvidence struct {
	pages.Finding
	isExact     bool // printed whole and legibly
	beginsTotal bool // the first cell of a total that the list does not ask for
	hasKey      bool // see findKeyedRows
	isProduct   bool // a total that is the product of two other cells; the factors fit in either order
	// Recto's own reading has the same words in the same column, or in another; and that reading is reliable.
	ownAgrees, ownDiffers, isOwnReliable bool
}

// verdict reports whether the evidence confirms the cell, and returns the reason to dispute the cell, if any.
func (e cellEvidence) verdict() (isConfirmed bool, objection *accept.Reason) {
	switch {
	case e.Placement == pages.Misplaced && !e.IsUnreliable:
		return false, accept.MisplacedCell
	case e.Placement == pages.OtherHeading, e.ownDiffers && e.isOwnReliable:
		return false, accept.OtherHeading
	case e.beginsTotal:
		return false, accept.TotalAsRow
	case e.Rest != "":
		return false, accept.CellShortened
	case e.Placement != pages.InPlace, !e.isExact, !e.hasKey, e.ownDiffers:
		return false, nil
	}
	return !e.HasRival || e.isProduct || e.ownAgrees, nil
}

// collectEvidence returns the evidence about cell, which is located in row i and column c.
func (l *tableLocator) collectEvidence(cell doc.Field, i, c int, isExact bool) cellEvidence {
	e := cellEvidence{Finding: l.found.Findings[i][c], isExact: isExact, hasKey: l.hasKey[i]}
	e.isProduct = l.validation.Product[i][c] && l.validation.IsResult[c] && namesTotal(l.spec.Columns[c])
	e.beginsTotal = l.found.UnwantedTotals[i] && !slices.ContainsFunc(l.found.Cells[i][:c], isLocatedCell)
	key := printedValueOf(cell)
	for _, other := range l.ownCells[key] {
		if !other.Box.Overlaps(*cell.Box) {
			continue
		}
		switch own := validate.Cell(other.row, cell.Name); {
		case own == nil || own.Box == nil || accept.IsGuessed(*own):
		case value.TrimZeros(own.Value) == key.value:
			e.ownAgrees = true
		case pages.IsNumeric(own.Type) && pages.IsNumeric(other.Type) && !own.Box.Overlaps(*cell.Box):
			e.ownDiffers, e.isOwnReliable = true, isReliableCell(*own)
		}
	}
	return e
}

// isReliableCell reports whether a cell of Recto's own reading may contradict a model.
func isReliableCell(own doc.Field) bool {
	return own.Box != nil && !accept.IsGuessed(own) && (own.Accepted || slices.Contains(own.Checks, validate.Product))
}

func isLocatedCell(at *pages.Location) bool { return at != nil }

// findKeyedRows reports for each row whether the page shows that its cells belong together: its key is located, and no cell
// stands in another place than its column. The key consists of the row's texts and dates. If some of them are not located, as
// with translated names, the rest must distinguish the row from all others. A row without either is identified by its numbers.
func (l *tableLocator) findKeyedRows() []bool {
	n := len(l.answers)
	hasKey, isPartial, keys, uses := slices.Repeat([]bool{true}, n), make([]bool, n), make([]string, n), map[string]int{}
	for i, row := range l.answers {
		for c, a := range row {
			column, finding, at := l.spec.Columns[c], l.found.Findings[i][c], l.found.Cells[i][c]
			switch {
			case a == nil || a.Value == "" || column.Structured || column.Type == doc.YesNo:
			case finding.Placement == pages.Misplaced, finding.Placement == pages.Elsewhere && finding.IsVerbatim && !finding.IsGroup:
				hasKey[i] = false
			case finding.Placement == pages.Absent && finding.IsVerbatim && finding.Instead == nil && !isZero(*a):
				hasKey[i] = false // the located row is empty there, so the model may have read another row
			case pages.IsNumeric(column.Type):
			case at != nil && finding.Placement != pages.OtherHeading:
				keys[i] += a.Value + "\n"
			default:
				isPartial[i] = true
			}
		}
		uses[keys[i]]++
	}
	for i, key := range keys {
		hasKey[i] = hasKey[i] && (!isPartial[i] || key != "" && uses[key] == 1)
	}
	return hasKey
}

// printedValue identifies a value on a page.
type printedValue struct {
	page  int
	value string
	top   int // of a text, which may repeat in every row
}

func printedValueOf(cell doc.Field) printedValue {
	key := printedValue{page: cell.Page, value: value.TrimZeros(cell.Value)}
	if !pages.IsNumeric(cell.Type) {
		key.top = cell.Box[1]
	}
	return key
}

// ownCell is a cell that the rules or a template have read, with its row.
type ownCell struct {
	doc.Field
	row []doc.Field
}

// indexOwnCells returns the located cells of Recto's own reading of table s, other than guesses, by their values.
func (m *merger) indexOwnCells(s doc.FieldSpec) map[printedValue][]ownCell {
	out := map[printedValue][]ownCell{}
	if own := m.out.Field(s.Name); own != nil && m.isCustom && !accept.IsGuessed(*own) {
		for _, row := range own.Rows {
			for _, cell := range row {
				if cell.Box != nil && !accept.IsGuessed(cell) {
					key := printedValueOf(cell)
					out[key] = append(out[key], ownCell{cell, row})
				}
			}
		}
	}
	return out
}
