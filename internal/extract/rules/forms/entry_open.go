package forms

import (
	_ "embed"
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/rules/page"
	"github.com/recto-edge/recto/node/doc"
)

// This file handles text that may be either the value of a label or another entry. Such text is returned with a doubt.

//go:embed prefixes.json
var prefixesJSON []byte

// valuePrefixes returns the words that look like a label but begin an address or a subject, as in "Attn: Tom Vale".
var valuePrefixes = sync.OnceValue(func() (words []string) {
	if err := json.Unmarshal(prefixesJSON, &words); err != nil {
		panic("forms: prefixes.json: " + err.Error())
	}
	return words
})

func hasValuePrefix(l line) bool {
	label, _, _ := strings.Cut(l.text(), ":")
	return slices.ContainsFunc(valuePrefixes(), func(word string) bool { return value.Squash(word) == value.Squash(label) })
}

// HasOpenExtent reports whether the page leaves it open which text belongs to the label of c, a candidate of the field:
// c may belong to another entry, or be only the beginning of the value.
func (r Reader) HasOpenExtent(field int, c page.Scored) bool {
	if c.Relation != page.RightOf && c.Relation != page.Below || c.At.From >= c.At.To {
		return false
	}
	row := r.Page.Layout.Rows[c.Row]
	cell := line{row, row.CellOf(c.At.From)}
	for _, m := range slices.Backward(r.Page.Matches) {
		switch {
		case m.Field != field || m.Form != c.LabelForm || !isClearLabel(m):
		case c.Relation == page.RightOf && m.Row == row && m.At.To <= c.At.From:
			return !sameCell(m, cell) && r.isOpenBeside(m, cell) || r.mayWrap(m, c)
		case c.Relation == page.Below:
			if below, ok := r.cellBelow(m); ok && r.beginsValueAt(below, cell) {
				return hasMark(m, colonMarks) && r.isOpenBelow(m, below) || r.isBelowOnlyByWords(m, below) ||
					r.mayFollowBlankEntry(m, below) || r.mayWrap(m, c)
			}
		}
	}
	return false
}

// beginsValueAt reports whether first is cell, or begins the group of tick boxes that includes cell.
func (r Reader) beginsValueAt(first, cell line) bool {
	return first == cell || hasCheckbox(first.row, first.at) && first.row.Index <= cell.row.Index &&
		r.isCloseBelow(first.row, first.box(), cell.row, page.Reach)
}

// isOpenBeside reports whether cell, a later cell on the row of the label m, may belong to another entry.
func (r Reader) isOpenBeside(m page.LabelMatch, cell line) bool {
	switch {
	case !hasMark(m, colonMarks):
		return r.mayBeNextLabel(m, cell)
	case hasValuePrefix(cell):
		return false
	case containsLabel(cell) && !strings.Contains(cell.text(), "://") && !r.standsAsValue(m, cell):
		return true
	}
	return r.mayBeOtherColumn(m, cell)
}

// maxBareLabelWords is the maximum number of words in a label that has neither a colon nor a value.
const maxBareLabelWords = 3

// isOpenBelow reports whether cell, which is below the label m and its colon, may be another entry.
func (r Reader) isOpenBelow(m page.LabelMatch, cell line) bool {
	if beside, ok := r.textRightOf(m); ok {
		switch text, spec := beside.text(), r.Page.Fields[m.Field]; {
		case mayHaveOptions(spec):
			return hasCheckbox(cell.row, cell.at) && !isInstruction(text) && r.standsAsValue(m, beside)
		case spec.Type == doc.Date:
			return value.HasDigit(text) && r.standsAsValue(m, beside)
		}
		return false
	}
	switch {
	case !r.labelsText(m) || !r.startsAt(cell, labelLeft(m)):
		return false
	case r.beginsEntry(m, cell):
		return !hasValuePrefix(cell) || !r.continuesBelow(cell)
	case isQuestion(cell.text()):
		return true
	case !mayBeLabel(cell) || cell.at.To-cell.at.From > maxBareLabelWords || r.continuesBelow(cell) || cell.at.To == len(cell.row.Tokens):
		return false
	}
	next := line{cell.row, cell.row.CellOf(cell.at.To)}
	return len(cellsUnder(m.Row, next.box())) == 0 && !containsLabel(next)
}

// mayBeTextBeside reports whether cell, which begins like an entry and follows the label m at a distance, may be the
// text of m: no other label begins in its column, and m has no text below it.
func (r Reader) mayBeTextBeside(m page.LabelMatch, cell line) bool {
	if !r.mayBeText(m, cell) || !hasValuePrefix(cell) && r.hasValueColumn(m) {
		return false
	}
	if below, ok := r.cellBelow(m); ok && !containsLabel(below) {
		return false
	}
	return !slices.ContainsFunc(r.rowsOfPage(m), func(row *layout.Row) bool {
		return row != m.Row && slices.ContainsFunc(row.Cells, func(c layout.Span) bool {
			return r.startsAt(line{row, c}, cell.box()[0]) && containsLabel(line{row, c})
		})
	})
}

// mayBeTextBelow reports whether cell, which begins like an entry and is left-aligned below the label m, may be the text
// of m: plain lines continue it, or it forms a paragraph with m.
func (r Reader) mayBeTextBelow(m page.LabelMatch, cell line) bool {
	if !r.mayBeText(m, cell) {
		return false
	}
	_, hasNext := r.nextLine(cell)
	return r.continuesBelow(cell) || !hasNext && r.beginsParagraph(m)
}

// mayBeText reports whether m labels a text, and cell has words after its colon and is the entry of no other field.
func (r Reader) mayBeText(m page.LabelMatch, cell line) bool {
	isLabel := func(o page.LabelMatch) bool { return o.At.From == cell.at.From && o.Edge }
	return m.Field >= 0 && (r.labelsText(m) || r.Page.Fields[m.Field].Type == doc.Address) && !endsWithColon(cell) &&
		!hasCheckbox(cell.row, cell.at) && !slices.ContainsFunc(r.Page.LabelsOnRow(cell.row), isLabel)
}

// nextLine returns the left-aligned cell on the line directly below l.
func (r Reader) nextLine(l line) (line, bool) {
	for _, row := range r.Page.Layout.Below(l.row, 2) {
		for _, c := range row.Cells {
			if next := (line{row, c}); r.startsAt(next, l.box()[0]) && r.isCloseBelow(l.row, l.box(), row, lineGap) {
				return next, true
			}
		}
	}
	return line{}, false
}

// continuesBelow reports whether a line without a label or tick box directly follows l.
func (r Reader) continuesBelow(l line) bool {
	next, ok := r.nextLine(l)
	return ok && !containsLabel(next) && !isQuestion(next.text()) && !hasCheckbox(next.row, next.at)
}

// beginsParagraph reports whether the label m is further from the row above it than from the row below it.
func (r Reader) beginsParagraph(m page.LabelMatch) bool {
	first, last := r.Page.RowsOfPage(m.Row.Page)
	if m.Row.Index == first || m.Row.Index == last {
		return m.Row.Index == first
	}
	above, below := r.Page.Layout.Rows[m.Row.Index-1], r.Page.Layout.Rows[m.Row.Index+1]
	return m.Row.Box[1]-above.Box[3] > below.Box[1]-m.Row.Box[3]+r.Page.Layout.Heights[m.Row.Page]/2
}

// hasValueColumn reports whether a label that is left-aligned with m has its value at a tab stop.
func (r Reader) hasValueColumn(m page.LabelMatch) bool {
	return slices.ContainsFunc(r.rowsOfPage(m), func(row *layout.Row) bool {
		k := slices.IndexFunc(row.Cells, func(c layout.Span) bool { return r.startsAt(line{row, c}, labelLeft(m)) })
		return row != m.Row && k >= 0 && k+1 < len(row.Cells) && endsWithColon(line{row, row.Cells[k]}) && !containsLabel(line{row, row.Cells[k+1]})
	})
}

func (r Reader) rowsOfPage(m page.LabelMatch) []*layout.Row {
	first, last := r.Page.RowsOfPage(m.Row.Page)
	return r.Page.Layout.Rows[first : last+1]
}

// BlankEntryDistance returns the number of rows between c and the nearest blank entry on its page that has exactly the
// label of c, such as "Phone:" for a value beside "Emergency phone:". It returns false if there is no such entry.
func (r Reader) BlankEntryDistance(c page.Scored) (rows int, found bool) {
	for _, m := range r.Page.Matches {
		if m.Form != c.LabelForm || m.Field < 0 || m.Row.Page != c.Page || m.At.From != m.Row.CellOf(m.At.From).From || !hasMark(m, colonMarks) {
			continue
		}
		if first, _, ok := r.firstValueLine(m); ok && value.HasAlnum(first.text()) && !(holdsFigures(r.Page.Fields[m.Field]) && !value.HasDigit(first.text())) {
			continue
		}
		if d := value.Abs(m.Row.Index - c.Row); !found || d < rows {
			rows, found = d, true
		}
	}
	return rows, found
}
