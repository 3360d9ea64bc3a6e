package forms

import (
	_ "embed"
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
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
	if isItemNumber(line{row, c.At}) {
		return true
	}
	for _, m := range slices.Backward(r.Page.Matches) {
		switch {
		case m.Field != field || m.Form != c.LabelForm || !isClearLabel(m):
		case c.Relation == page.RightOf && m.Row == row && m.At.To <= c.At.From:
			return !sameCell(m, cell) && r.isOpenBeside(m, cell) || r.isNextInlineEntry(m, c) || r.skipsOtherText(m, c) || r.mayWrap(m, c)
		case c.Relation == page.Below:
			if below, ok := r.cellBelow(m); ok && r.beginsValueAt(below, cell) {
				return hasMark(m, colonMarks) && r.isOpenBelow(m, below) || r.isBelowOnlyByWords(m, below) ||
					r.mayFollowBlankEntry(m, below) || r.mayBeCaption(m, below) || r.mayWrap(m, c)
			}
		}
	}
	return false
}

// IsFormText reports whether f, a value in text, looks like the title of a form or the number of one of its items.
func IsFormText(text *layout.Text, f doc.Field) bool {
	if f.Type == doc.Name {
		words := strings.Fields(f.Value)
		return len(words) > 0 && documentNoun.MatchString(words[len(words)-1]) && !value.LegalForm.MatchString(f.Value)
	}
	return f.Box != nil && slices.ContainsFunc(text.Rows, func(row *layout.Row) bool {
		return text.Pages[row.Page].Number == f.Page && slices.ContainsFunc(row.Cells, func(c layout.Span) bool {
			first := lineOf(row, c.From, c.From+1)
			return first.box().Overlaps(*f.Box) && strings.HasPrefix(first.text(), f.Raw) && isItemNumber(first)
		})
	})
}

// isItemNumber reports whether l is only the number before a label, as in "7. Weight:".
func isItemNumber(l line) bool {
	text, next := l.text(), l.at.To
	return boxNumber.MatchString(text) && strings.ContainsAny(text, ".)") && l.at.From == l.row.CellOf(l.at.From).From &&
		next < len(l.row.Tokens) && value.HasLetters(l.row.Tokens[next].Text, 2)
}

// isNextInlineEntry reports whether c, which is in the cell of its label m, begins like another entry, so that the entry
// of m may be blank: "Technician: Site: North quay".
func (r Reader) isNextInlineEntry(m page.LabelMatch, c page.Scored) bool {
	l := line{m.Row, c.At}
	return sameCell(m, l) && hasMark(m, colonMarks) && r.beginsEntry(m, l) && !hasValuePrefix(l)
}

// skipsOtherText reports whether another label, or an answer such as "n/a", is between the label m and c on their row.
func (r Reader) skipsOtherText(m page.LabelMatch, c page.Scored) bool {
	from := skipPunctuation(m.Row, skipBrackets(m.Row, m.At.To))
	if from >= c.At.From || !hasMark(m, colonMarks) || hasCheckbox(m.Row, layout.Span{From: from, To: len(m.Row.Tokens)}) {
		return false
	}
	between := lineOf(m.Row, from, c.At.From)
	return r.beginsEntry(m, between) || statesNoValue(lineOf(m.Row, from, min(c.At.From, m.Row.CellOf(from).To)).text())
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
	if r.startsAt(cell, labelLeft(m)) && r.beginsEntry(m, cell) {
		return !r.takesWords(m) || !hasValuePrefix(cell) || !r.continuesBelow(cell)
	}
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
	case isQuestion(cell.text()):
		return true
	case !mayBeLabel(cell) || cell.at.To-cell.at.From > maxBareLabelWords || r.continuesBelow(cell) || cell.at.To == len(cell.row.Tokens):
		return false
	}
	next := line{cell.row, cell.row.CellOf(cell.at.To)}
	return len(cellsUnder(m.Row, next.box())) == 0 && !containsLabel(next)
}

// mayBeTextBeside reports whether cell, which begins like an entry and follows the label m at a distance, may be the
// text of m: no other entry begins in its column, and m has no text below it.
func (r Reader) mayBeTextBeside(m page.LabelMatch, cell line) bool {
	if !r.mayBeText(m, cell) || !hasValuePrefix(cell) && r.hasValueColumn(m) {
		return false
	}
	if below, ok := r.cellBelow(m); ok && !containsLabel(below) {
		return false
	}
	return !slices.ContainsFunc(r.rowsOfPage(m), func(row *layout.Row) bool {
		return row != m.Row && slices.ContainsFunc(row.Cells, func(c layout.Span) bool {
			mayContinue := row.Index > m.Row.Index && c.From == 0 && !r.beginsWithField(line{row, c})
			return r.startsAt(line{row, c}, cell.box()[0]) && containsLabel(line{row, c}) && !mayContinue
		})
	})
}

// mayIntroduceFigure reports whether cell, which begins like an entry and follows the label m, may begin the figure that
// m requires: cell begins in lower case, as "km: 42" does, and m does not.
func (r Reader) mayIntroduceFigure(m page.LabelMatch, cell line) bool {
	return r.takesFigure(m) && startsLowerCase(cell) && !startsLowerCase(labelCell(m)) && !r.beginsWithField(cell)
}

// mayBeValueBelow reports whether cell, which begins like an entry and is left-aligned below the label m, may be the value
// of m: plain lines continue it, or the page sets it apart from the other entries.
func (r Reader) mayBeValueBelow(m page.LabelMatch, cell line) bool {
	isText := r.mayBeText(m, cell)
	if _, hasNext := r.nextLine(cell); isText && (r.continuesBelow(cell) || !hasNext && r.beginsParagraph(m)) {
		return true
	}
	if isText && asksForRemarks(r.Page.Fields[m.Field]) && r.interruptsTabbedEntries(m, cell) {
		return true
	}
	if !isText && (!r.takesFigure(m) || r.beginsWithField(cell) || !value.HasDigit(cell.text())) {
		return false
	}
	if first, ok := r.cellBelow(m); !ok || first != cell {
		return false
	}
	return r.hasOtherFont(labelCell(m), cell) || r.hasValuesBelowLabels(m) || r.beginsParagraph(m) && !r.leadsToField(m, cell)
}

// interruptsTabbedEntries reports whether cell, which is below the label m, fills its row, whereas the next entry and
// another one have their values at the same tab stop.
func (r Reader) interruptsTabbedEntries(m page.LabelMatch, cell line) bool {
	next, ok := r.cellUnder(cell.row, cell.box())
	if !ok || len(cell.row.Cells) > 1 || !endsWithColon(next) || next.at.To == len(next.row.Tokens) {
		return false
	}
	m.Row, m.At = next.row, next.at
	return r.isValueColumn(m, next.row.Tokens[next.at.To].Box[0])
}

// asksForRemarks reports whether the name or the title of spec has a word for free text, such as "notes".
func asksForRemarks(spec doc.FieldSpec) bool {
	return slices.ContainsFunc(normalisedWords(spec.Name+" "+spec.Title), func(word string) bool {
		return slices.Equal(synonymGroups(word), synonymGroups("remarks"))
	})
}

// hasValuesBelowLabels reports whether other fields in the column of the label m have their values below their labels,
// and none beside.
func (r Reader) hasValuesBelowLabels(m page.LabelMatch) (found bool) {
	for _, peer := range r.peerLabels(m) {
		_, isBeside := r.plainTextBeside(peer)
		if isBeside && r.beginsWithField(peer) {
			return false
		}
		_, isBelow := r.plainTextBelow(peer)
		found = found || isBelow && !isBeside && r.beginsWithField(peer)
	}
	return found
}

// leadsToField reports whether the entry of a field follows cell, in lines that are spaced like the label m and cell.
func (r Reader) leadsToField(m page.LabelMatch, cell line) bool {
	reach := pitch(labelCell(m), cell) + r.Page.Layout.Heights[m.Row.Page]/2
	for {
		next, ok := r.cellUnder(cell.row, cell.box())
		if !ok || pitch(cell, next) > reach {
			return false
		}
		if cell = next; r.beginsWithField(cell) {
			return true
		}
	}
}

// mayBeText reports whether m labels a text, and cell has words after its colon and is the entry of no other field.
func (r Reader) mayBeText(m page.LabelMatch, cell line) bool {
	return m.Field >= 0 && r.takesWords(m) && !endsWithColon(cell) && !hasCheckbox(cell.row, cell.at) && !r.beginsWithField(cell)
}

// takesFigure reports whether the field of the label m is a number, an amount or a date.
func (r Reader) takesFigure(m page.LabelMatch) bool {
	return m.Field >= 0 && (holdsFigures(r.Page.Fields[m.Field]) || r.Page.Fields[m.Field].Type == doc.Date)
}

// beginsWithField reports whether l begins with the whole label of a field.
func (r Reader) beginsWithField(l line) bool {
	return slices.ContainsFunc(r.Page.LabelsOnRow(l.row), func(o page.LabelMatch) bool { return o.At.From == l.at.From && o.Edge })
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
