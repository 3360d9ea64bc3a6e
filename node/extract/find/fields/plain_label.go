package fields

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file confirms a value that stands directly after or below its own label, and has no rival. The rule covers the
// document's number, and the other dates and references in the header of an invoice. The document's own date also
// competes with dates that have no label; see date_role.go.

// labelGrade rates how clearly a label identifies a value. Higher grades are clearer.
type labelGrade int

const (
	labelUnclear  labelGrade = iota // none, inexact, or a title above an address
	labelOfOther                    // "Account number"
	labelImplied                    // a title alone, "Number" alone, or a label in running text
	labelExplicit                   // "Invoice no.", "Due date"
)

// labelledValue is a candidate for a field, with the grade of its label.
type labelledValue struct {
	page.Scored
	grade    labelGrade
	field    int // the index of the field
	labelRow int // the index of the row that has the label
}

// minShortNumberConfidence is the OCR confidence that a number of one or two digits needs.
const minShortNumberConfidence = 0.98

// hasPlainLabel reports whether the extracted value f stands at a clear label of its field, is not cut short, and no other
// value has a label that is as clear.
func (r *reader) hasPlainLabel(f doc.Field) bool {
	labels := r.labelledValues(r.fieldIndex(f.Name))
	if !isNumber(r.specOf(f)) {
		own := labels[f.Value]
		return own.grade == labelExplicit && !r.hasRival(labels, own)
	}
	number, suffix, _ := strings.Cut(f.Value, " ") // see rankNumbers
	own, ok := labels[f.Value]
	if !ok && f.Source == doc.FromText && numberSuffix.MatchString(suffix) {
		own = labels[number]
	}
	if own.grade < labelImplied || r.hasRival(labels, own) || !r.isWholeNumber(own) {
		return false
	}
	if !hasEnoughDigits(own.Value) {
		return f.Source == doc.FromText || own.grade == labelExplicit && own.Conf >= minShortNumberConfidence
	}
	return own.Value != f.Value || isCompleteNumber(r.page.Layout.Rows[own.Row], own.At)
}

// hasRival reports whether the label of another value in labels casts doubt on own. A value below its label does not
// compete with a value beside a label of the same grade, nor does a short number with a long one.
func (r *reader) hasRival(labels map[string]labelledValue, own labelledValue) bool {
	for _, other := range labels {
		switch {
		case other.Value == own.Value:
		case !isNumber(r.page.Fields[own.field]):
			if other.grade >= labelImplied {
				return true
			}
		case r.refersBack(other.Candidate):
		case hasEnoughDigits(own.Value) && !hasEnoughDigits(other.Value) && (other.grade <= own.grade || !r.isWholeNumber(other)):
		case other.grade > own.grade, other.grade == own.grade && other.Relation <= own.Relation:
			return true
		}
	}
	return false
}

// labelledValues returns the best labelled occurrence of each candidate for the field at the given index.
func (r *reader) labelledValues(field int) map[string]labelledValue {
	spec, out, matches, grade := r.page.Fields[field], map[string]labelledValue{}, r.page.Matches, r.gradeHeaderLabel
	if isNumber(spec) {
		grade = r.gradeNumberLabel
	}
	if isNumber(spec) && r.isInvoice() {
		matches = slices.Concat(matches, r.findLoneNumberMarks(field))
	}
	for _, m := range matches {
		if m.Field != field {
			continue
		}
		for _, c := range r.page.CandidatesBeside(m, spec) {
			n := labelledValue{c, grade(m, c), field, m.Row.Index}
			if best, seen := out[c.Value]; !seen || n.grade > best.grade || n.grade == best.grade && n.Relation < best.Relation {
				out[c.Value] = n
			}
		}
	}
	return out
}

// isHeaderField reports whether spec is a date or a reference of an invoice that only its label identifies.
func (r *reader) isHeaderField(spec doc.FieldSpec) bool {
	return r.page.Type.Name == doc.TypeBooked && (spec.Role() == doc.RoleDueDate ||
		spec.Role() == doc.RoleNone && (spec.Type == doc.Date || spec.Type == doc.Identifier && spec.Pattern == ""))
}

// gradeHeaderLabel rates the label m as evidence that c, beside or below it, is the value of a header field. The label is
// explicit if it and the value have no other words around them, and the value is not one of a column.
func (r *reader) gradeHeaderLabel(m page.LabelMatch, c page.Scored) labelGrade {
	row, cell := r.page.Layout.Rows[c.Row], m.Row.CellOf(m.At.From)
	if c.Label < exactLabelMatch || c.Unfit || c.Between > 0 {
		return impliedIf(m.Sim == 1 && !c.Unfit && c.Relation == page.RightOf && r.cellOf(c.Candidate) == cell)
	}
	from := m.At.To
	if c.Relation == page.Below {
		from = r.cellOf(c.Candidate).From
		if m.At != cell || c.Row != m.Row.Index+1 || r.isItemHead(m.Row) || c.Type == doc.Date && r.hasDateBelow(c.Candidate) {
			return labelImplied
		}
	}
	between := row.TextOf(layout.Span{From: min(from, c.At.From), To: c.At.From})
	beginsCell := m.At.From == cell.From || value.HasDigit(m.Row.Tokens[m.At.From-1].Text)
	if !beginsCell || c.At.From < from || value.HasAlnum(between) && !isNumberMark(between) || !r.endsValue(c.Candidate) || c.Range > 0 ||
		locale.Is("reference words", strings.Fields(m.Row.TextOf(m.At))[0]) { // "Reference number" may be anybody's
		return labelImplied
	}
	return labelExplicit
}

// endsValue reports whether c ends its cell, or another label follows it.
func (r *reader) endsValue(c page.Candidate) bool {
	row := r.page.Layout.Rows[c.Row]
	return restOfCell(row, c.At) == "" || slices.ContainsFunc(r.page.LabelsOnRow(row), func(m page.LabelMatch) bool {
		return m.At.From == c.At.To && m.Edge
	})
}

// isPlausibleHeaderValue reports whether the date or reference f was read reliably. A due date must not precede the invoice date.
func (r *reader) isPlausibleHeaderValue(f doc.Field) bool {
	if f.Type != doc.Date {
		const wordLetters = 5
		hasJoinedWord := f.Source == doc.FromOCR && value.HasLetters(f.Value, wordLetters) // "ORDER NUMBERM11729"
		return value.HasDigit(f.Value) && !isWrapped(f.Value) && !hasJoinedWord && !r.maybeMisread(f) && r.hasClearWords(f)
	}
	_, short := value.ParseYearFirst(f.Raw)
	return r.isReadClearly(f.Value) && isUnambiguousDate(f.Raw) && !value.HasTwoDays(f.Raw) && !(short && r.page.Hints.YearUncertain) &&
		(r.specOf(f).Role() != doc.RoleDueDate || f.Value >= r.fieldWithRole(doc.RoleIssueDate).Value)
}
