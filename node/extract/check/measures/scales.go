package measures

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/measure"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Limits on the words of a cell, beyond which it is a sentence.
const (
	maxStatementWords = 16
	maxLabelWords     = 8
	maxWordsAfter     = 1
)

// statement is a cell that states a scale.
type statement struct {
	measure.Scale
	row  *layout.Row
	cell layout.Span
}

// findStatements returns the statements of the document, from top to bottom.
func (d *document) findStatements() []statement {
	if d.statements != nil {
		return d.statements
	}
	d.statements = []statement{}
	for _, row := range d.text().Rows {
		for _, s := range layout.Cached(row, statementsKey{}, func() []statement { return readStatements(row) }) {
			s.row = row
			d.statements = append(d.statements, s)
		}
	}
	return d.statements
}

type statementsKey struct{}

// readStatements returns the statements in row, without their row.
func readStatements(row *layout.Row) (out []statement) {
	for _, cell := range row.Cells {
		if text := row.TextOf(cell); value.HasLetters(text, 1) || strings.Contains(text, "000") {
			if scales := measure.ScalesIn(text); len(scales) > 0 {
				scales[0].IsVague = scales[0].IsVague || cell.To-cell.From > maxStatementWords
				out = append(out, statement{Scale: scales[0], cell: cell})
			}
		}
	}
	return out
}

// scaleOf returns the factor that the page clearly states for p, or 0. The nearest statement above p decides. A figure
// within a sentence has none, and neither has an amount with its currency and cents. Only its own line scales a separate amount.
func (d *document) scaleOf(r measure.Request, p figure) float64 {
	isInSentence := len(strings.Fields(p.label)) > maxLabelWords || len(strings.Fields(p.after)) > maxWordsAfter
	isExactAmount := value.DecimalsIn(p.digits) == value.UsualDecimals && len(value.FindCurrencies(p.row.Text, value.Hints{})) > 0
	if len(d.findStatements()) == 0 || isInSentence || isExactAmount && len(measure.ScalesIn(p.label)) == 0 || !r.TakesPageScale(p.label) {
		return 0
	}
	if measure.StatesNoScale(p.label) || measure.StatesNoScale(d.headingOf(p)) {
		return 1
	}
	isSeparate := d.isSeparateAmount(p)
	for _, s := range slices.Backward(d.statements) {
		if !s.IsVague && s.governs(p) && (!isSeparate || s.row == p.row) {
			return s.Factor
		}
	}
	return 0
}

// isSeparateAmount reports whether p has its own currency and is outside a table. A line such as "Fee: 10 €" counts as outside,
// even if it is aligned with a table.
func (d *document) isSeparateAmount(p figure) bool {
	const labelAndEntry = 2
	if len(p.row.Cells) > labelAndEntry || !measure.HasCurrency(p.row.Text, p.start, p.start+len(p.digits)) {
		return false
	}
	_, isInTable := d.findTables().At(p.row.Page, p.box)
	return !isInTable || len(p.row.Cells) == 1 || strings.HasSuffix(p.label, ":")
}

// governs reports whether s applies to p. The label of a figure applies to its line, the heading of a column to that
// column, and any other statement to the rest of its page.
func (s statement) governs(p figure) bool {
	box := s.row.BoxOf(s.cell)
	switch {
	case s.row == p.row:
		return box[0] < p.box[0]
	case s.row.Page != p.row.Page || s.row.Index > p.row.Index || s.hasFigure():
		return false
	}
	return s.cell.From == 0 || box[0] < p.box[2] && p.box[0] < box[2]
}

// hasFigure reports whether the line of s has a figure, to which alone s then applies. A date, a year and the number of a
// note are none.
func (s statement) hasFigure() bool {
	text := s.row.Text
	dates := value.FindDates(text, value.Hints{})
	return slices.ContainsFunc(value.NumberSpans(text), func(span [2]int) bool {
		digits := value.Squash(text[span[0]:span[1]])
		for _, date := range dates {
			if span[0] < date.End && date.Start < span[1] {
				return false
			}
		}
		return !yearOrZeros.MatchString(digits) && (len(digits) > len("12") || span[1] == len(text))
	})
}

var yearOrZeros = regexp.MustCompile(`^(?:(?:19|20)\d\d|0+)$`)
