package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file distinguishes labels from the same words within a value.

// Marks that follow a label. A number sign may also be part of a value: "200 West Street # 12".
const (
	colonMarks = ":：_"
	numberMark = "#"
)

// isPartOfValue reports whether m only has the words of a label, and belongs to the value that begins at the token from,
// as in "Street: 14 Tanner Street". Within a text, a label needs a colon, a gap before it, or a value of its own.
func (r Reader) isPartOfValue(m page.LabelMatch, from int) bool {
	row := m.Row
	switch {
	case m.At.From == from:
		return r.beginsValueOfLabel(m)
	case hasMark(m, colonMarks) || isSetApart(m):
		return false
	}
	next := row.CellOf(m.At.To - 1).To
	hasOwnValue := hasMark(m, numberMark) || next < len(row.Tokens) && !strings.Contains(row.TextOf(row.CellOf(next))+" ", ": ") &&
		!slices.ContainsFunc(r.Page.LabelsOnRow(row), func(o page.LabelMatch) bool { return o.At.From == next })
	return !hasOwnValue || r.hasOtherLabel(m, func(o page.LabelMatch) bool {
		return isClearLabel(o) && (!hasMark(m, numberMark) || !hasMark(o, numberMark))
	})
}

// beginsValueOfLabel reports whether m is the start of the value after a colon, as in "Position: Company Secretary".
func (r Reader) beginsValueOfLabel(m page.LabelMatch) bool {
	row, from := m.Row, m.At.From
	if from == 0 || !strings.HasSuffix(row.Tokens[from-1].Text, ":") || hasMark(m, colonMarks+numberMark) {
		return false
	}
	if m.Edge {
		return r.hasOtherLabel(m, func(o page.LabelMatch) bool { return hasMark(o, colonMarks) })
	}
	rest := row.TextOf(layout.Span{From: from, To: row.CellOf(from).To})
	isAnswer := types.IsCustom(r.Page.Type) && !value.HasDigit(rest) && !strings.Contains(rest, ":") && r.labelsText(m) &&
		slices.ContainsFunc(r.Page.LabelsOnRow(row), func(o page.LabelMatch) bool { return o.At.To == from && r.labelsText(o) })
	return isAnswer || r.hasOtherLabel(m, isClearLabel)
}

func (r Reader) labelsText(m page.LabelMatch) bool {
	return m.Field >= 0 && (r.Page.Fields[m.Field].Type == doc.Text || r.Page.Fields[m.Field].Type == doc.Name)
}

// isWithinValue reports whether m belongs to the value of an earlier label with a colon, and so has no value itself.
func (r Reader) isWithinValue(m page.LabelMatch) bool {
	return slices.ContainsFunc(r.Page.LabelsOnRow(m.Row), func(o page.LabelMatch) bool {
		return o.At.To <= m.At.From && o.At.To >= m.Row.CellOf(m.At.From).From && r.labelsText(o) && hasMark(o, colonMarks) &&
			(m.Edge || o.At.To == m.At.From) && r.isPartOfValue(m, o.At.To)
	})
}

// MayContinue reports whether the text f ends before a label that may be part of f, as in "Notes: Old street: 4 Elm
// Road": no gap precedes the label, and it either has no colon or also begins a cell elsewhere.
func (r Reader) MayContinue(f doc.Field) bool {
	if f.Type != doc.Text && f.Type != doc.Name || f.Box == nil {
		return false
	}
	return slices.ContainsFunc(r.Page.Matches, func(m page.LabelMatch) bool {
		if m.At.From == 0 || r.Page.Layout.Pages[m.Row.Page].Number != f.Page {
			return false
		}
		last := m.Row.Tokens[m.At.From-1]
		if !f.Box.Overlaps(last.Box) || !strings.HasSuffix(f.Raw, last.Text) || isSetApart(m) {
			return false
		}
		return hasMark(m, numberMark) && !hasMark(m, colonMarks) ||
			r.hasOtherLabel(m, func(o page.LabelMatch) bool { return isClearLabel(o) && isSetApart(o) })
	})
}

// hasOtherLabel reports whether the page of m has another label of the same field for which matches returns true.
func (r Reader) hasOtherLabel(m page.LabelMatch, matches func(page.LabelMatch) bool) bool {
	first, last := r.Page.RowsOfPage(m.Row.Page)
	return m.Field >= 0 && slices.ContainsFunc(r.Page.Layout.Rows[first:last+1], func(row *layout.Row) bool {
		return slices.ContainsFunc(r.Page.LabelsOnRow(row), func(o page.LabelMatch) bool {
			return o.Field == m.Field && (row != m.Row || o.At != m.At) && matches(o)
		})
	})
}

// isClearLabel reports whether m has a mark or fills its cell.
func isClearLabel(m page.LabelMatch) bool {
	return hasMark(m, colonMarks+numberMark) || m.Row.CellOf(m.At.From) == m.At
}

// isSetApart reports whether m begins a cell, or follows a gap, a fill-in line or a checkbox.
func isSetApart(m page.LabelMatch) bool {
	if m.At.From == m.Row.CellOf(m.At.From).From {
		return true
	}
	before, first := m.Row.Tokens[m.At.From-1], m.Row.Tokens[m.At.From]
	return first.Box[0]-before.Box[2] >= first.Box.H() || strings.HasSuffix(before.Text, "_") || followsCheckbox(m)
}

// hasMark reports whether one of marks follows the label m and any note in brackets.
func hasMark(m page.LabelMatch, marks string) bool {
	tokens, end := m.Row.Tokens, skipBrackets(m.Row, m.At.To)
	endsInMark := func(t layout.Token) bool { return strings.TrimRight(t.Text, marks) != t.Text }
	return endsInMark(tokens[m.At.To-1]) || endsInMark(tokens[end-1]) || end < len(tokens) && strings.IndexAny(tokens[end].Text, marks) == 0
}
