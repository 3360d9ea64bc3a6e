package fields

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/rules/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// dateEvidence grades how strongly the context of a date indicates that it is the document's own date. Higher
// values are stronger.
type dateEvidence int

const (
	dateUnrelated    dateEvidence = iota // nearby words indicate another date, or are not a label
	dateUnlabelled                       // no words nearby
	dateInUsualPlace                     // where letters are dated, or beside the document number
	dateWithTime                         // with a time of day, as on receipts
	dateTaxPoint                         // at a tax point label; an invoice may have no other date
	dateLabelled                         // at a label specific to this field
)

// evidenceByDate rates how likely each date in the document is to be the value of a date field. field is an index
// into the document type's fields. The map's keys are the dates, plus any text that looks like a date but could
// not be parsed. A date that occurs several times gets its best rating. Dates in line items are skipped.
func (r *reader) evidenceByDate(field int) map[string]dateEvidence {
	out, items := map[string]dateEvidence{}, r.itemDays()
	for _, c := range r.page.Candidates {
		if c.Type == doc.Date && !items[c.Row] {
			out[c.Value] = max(out[c.Value], r.gradeDate(field, c))
		}
	}
	for _, rw := range r.page.Layout.Rows {
		for _, m := range datePattern.FindAllStringIndex(rw.Text, -1) {
			at := rw.SpanAt(m[0], m[1])
			if c := (page.Candidate{Type: doc.Date, Page: rw.Page, Row: rw.Index, At: at, Box: rw.BoxOf(at), Raw: rw.Text[m[0]:m[1]]}); !page.OverlapsAny(at, r.page.CandidatesOnRow(rw.Index, doc.Date)) {
				grade := r.gradeDate(field, c)
				if value.HasLunarYear(c.Raw) { // yields to the Gregorian date that has a label too
					grade = min(grade, dateTaxPoint)
				}
				out[c.Raw] = max(out[c.Raw], grade)
			}
		}
	}
	return out
}

// datePattern matches text shaped like a date, even if it is invalid or incomplete. Such text still competes, so
// that another date is not confirmed in its place.
var datePattern = pattern.New(`\b\d{1,2}([./-])\d{1,2}[./-](?:\d{4}|\d{2,3})\b`)

// gradeDate rates, from its label and position, how likely the date c is to be the value of the field at the given
// index.
func (r *reader) gradeDate(field int, c page.Candidate) dateEvidence {
	if c.Range > 0 || r.refersBack(c) {
		return dateUnrelated // a billing period, or the date of another invoice
	}
	rw, at := r.dateLabelSpan(c)
	own, others, otherDateLabel := false, false, false
	labelText := rw.TextOf(at)
	for _, m := range r.page.LabelsOnRow(rw) {
		if m.At.Overlaps(at) {
			own = own || m.Field == field && len(m.Form) > maxPrepositionLen && r.isUnqualifiedLabel(rw, at, m)
			ft := r.page.Fields[m.Field].Type
			otherDateLabel = otherDateLabel || m.Field != field && ft == doc.Date
			others = others || m.Field != field && ft == doc.Identifier && !value.HasDigit(labelText) // "Invoice no. 12/02/2026"
		}
	}
	_, letters := value.Counts(labelText)
	f := r.page.FeaturesOf(c)
	otherDateLabel = otherDateLabel || r.isInvoice() && r.page.IsExcludedLabel(labelText)
	others = others && (r.isInvoice() || rw.Index == c.Row || !f.Clock) // the title "Receipt" is also the label of its number
	switch {
	case own && rw.Index != c.Row && r.datesOtherReference(field, rw, at):
		return dateUnrelated
	case (own || r.isInvoice()) && locale.Is("tax points", labelText):
		return dateTaxPoint
	case own, f.BesideID && !otherDateLabel: // "Rechnung      Zahlbar bis 15.12.2026"
		return dateLabelled
	case others || otherDateLabel || otherDay.MatchString(labelText) || locale.Has("prizes", r.text(c)):
		return dateUnrelated
	case r.isInvoice() && r.isIssueLabel(rw, at):
		return dateLabelled
	case f.Clock && value.TimeOfDay.MatchString(r.text(c)):
		return dateWithTime
	case rw.Index != c.Row && letters > 2:
		return dateUnrelated // the text above indicates another date
	case r.page.IsOnDateLine(c):
		return dateInUsualPlace
	case rw.Index == c.Row && r.continuesSentence(rw):
		return dateUnrelated
	case letters <= 2 || locale.Is("before days", labelText) || locale.Is("weekdays", labelText) || endsInNumber.MatchString(labelText) && !page.OverlapsAny(at, r.page.CandidatesOnRow(rw.Index, doc.Date)): // the words belong to the number
		return dateUnlabelled
	}
	return dateUnrelated
}

// minSentenceWords is the minimum number of words on a line whose sentence continues on the next line.
const minSentenceWords = 6

// continuesSentence reports whether rw continues a sentence from the row above.
func (r *reader) continuesSentence(rw *layout.Row) bool {
	if rw.Index == 0 {
		return false
	}
	above, h := r.page.Layout.Rows[rw.Index-1], r.page.Layout.Heights[rw.Page]
	text := strings.TrimSpace(above.Text)
	return above.Page == rw.Page && len(above.Cells) == 1 && rw.Box[1]-above.Box[3] < h && value.Abs(rw.Box[0]-above.Box[0]) < h &&
		len(strings.Fields(text)) >= minSentenceWords && !strings.ContainsAny(text[len(text)-1:], ".:!?")
}

// maxGenericDateLabel is the maximum length of a generic date label such as "date", "datum" or "fecha".
const maxGenericDateLabel = 5

// isUnqualifiedLabel reports whether a date label refers to the date of the document itself. span is the text in
// row that contains the label. A specific label, such as "Invoice date", always does. A generic label, such as
// "Date", does not if other words in span name something else, as in "Fecha de pedido" or "Delivery note 12
// dated".
func (r *reader) isUnqualifiedLabel(row *layout.Row, span layout.Span, label page.LabelMatch) bool {
	if utf8.RuneCountInString(label.Form) > maxGenericDateLabel {
		return true
	}
	before, rest := row.TextOf(layout.Span{From: span.From, To: max(span.From, label.At.From)}), ""
	for k := span.From; k < span.To; k++ { // collect the words other than the label, in any language
		word := row.Tokens[k].Text
		if (k < label.At.From || k >= label.At.To) && !slices.Contains(r.page.Fields[label.Field].Labels, value.Squash(word)) {
			rest += " " + word
		}
	}
	issuing := locale.Has("invoices", rest) || locale.Has("issued", rest) // these words denote the document's own date, or add the time
	if labelText := row.TextOf(label.At); documentInitials.MatchString(rest) && labelText != strings.ToUpper(labelText) && !issuing {
		return false
	}
	_, letters := value.Counts(rest)
	return label.Edge && (value.HasDigit(before) || !value.HasLetters(before, maxPrepositionLen+1)) || letters <= maxPrepositionLen || issuing // "Bill 4711 Date: …"
}

// documentInitials matches an abbreviation beside a date label that names another document: "PO date", "Data DDT".
var documentInitials = pattern.New(`^\W*(?:[A-Z]\.?){2,3}\W*$`)

// maxPrepositionLen is the maximum length of a word that can introduce any date: "Rechnung 4711 vom", "order of".
const maxPrepositionLen = 3

// dateLabelSpan returns the row and token range of the text that labels the date c. It uses the words before the
// date in the same cell. If there are none, it uses the previous cell, and failing that the text above.
func (r *reader) dateLabelSpan(c page.Candidate) (*layout.Row, layout.Span) {
	rw := r.page.Layout.Rows[c.Row]
	k := rw.Tokens[c.At.From].Cell
	before, above := layout.Span{From: rw.Cells[k].From, To: c.At.From}, r.labelAbove(rw, rw.Cells[k])
	if text := rw.TextOf(before); value.HasAlnum(text) { // the label of ": 14.03.2026" is in the previous cell
		if above != nil && numberBeforeDate.MatchString(text) {
			return above.Row, above.At
		}
		return rw, before
	}
	if k > 0 && !value.HasDigit(rw.TextOf(rw.Cells[k-1])) && !r.labelAboveApplies(above, rw, k) {
		return rw, rw.Cells[k-1]
	}
	if above != nil {
		return above.Row, above.At
	}
	return rw, layout.Span{From: c.At.From, To: c.At.From}
}

// labelAboveApplies decides which text labels a date that has text both above it and to its left. The date is in
// row, in the cell with the given index. The result is true if the text above is the label. For that, the text to
// the left must not be a date label; it may be a title or an address, for example. The row must also not be a
// table row.
func (r *reader) labelAboveApplies(above *layout.Piece, row *layout.Row, cell int) bool {
	isDateLabel := func(on *layout.Row, at layout.Span) bool {
		return slices.ContainsFunc(r.page.LabelsOnRow(on), func(m page.LabelMatch) bool {
			return m.Sim == 1 && m.At.From >= at.From && m.At.To == at.To && r.page.Fields[m.Field].Type == doc.Date
		})
	}
	return above != nil && r.page.AmountsOn(row) == 0 && isDateLabel(above.Row, above.At) && !isDateLabel(row, row.Cells[cell-1]) &&
		value.Abs(above.Row.BoxOf(above.At)[0]-row.BoxOf(row.Cells[cell])[0]) < r.page.Layout.Heights[row.Page]
}

// numberBeforeDate matches a number that precedes a date under a shared label: "Invoice no. / date" above "4711 /
// 14.03.2026".
var numberBeforeDate = pattern.New(`^\S*\d\S*\s*/\s*$`)

// Limits on the text that can label a date from above.
const (
	maxLabelRowsAbove = 3 // rows searched for a label
	stampWords        = 2 // words of a stamp right above a lone date: "RECEIVED"
)

// labelAbove returns the text that labels cell c from above: a known label, a table heading or the words of a
// stamp. It returns nil if there is none.
func (r *reader) labelAbove(row *layout.Row, c layout.Span) *layout.Piece {
	b := row.BoxOf(c)
	for i := row.Index - 1; i >= max(0, row.Index-maxLabelRowsAbove) && r.page.Layout.Rows[i].Page == row.Page; i-- {
		above := r.page.Layout.Rows[i]
		for _, o := range above.Cells {
			x, text := above.BoxOf(o), above.TextOf(o)
			if !layout.InColumn(x, b) || value.HasDigit(text) {
				continue
			}
			stamp := r.isInvoice() && o.To-o.From <= stampWords && b[1]-x[3] < r.page.Layout.Heights[row.Page] && !isInvoiceTitle(text)
			near := i == row.Index-1 && (len(row.Cells) > 1 || stamp)
			if near || slices.ContainsFunc(r.page.LabelsOnRow(above), func(m page.LabelMatch) bool { return m.At.From >= o.From && m.At.To == o.To }) {
				return &layout.Piece{Row: above, At: o, Text: text}
			}
		}
	}
	return nil
}

// isInvoiceTitle reports whether text contains a word for "invoice" or "credit note".
func isInvoiceTitle(text string) bool {
	return locale.Has("invoices", text) || locale.Has("credit notes", text)
}

// confirmDate cross-checks that the extracted date f is the date of the document itself. fs holds all extracted
// fields. confirmed is true if the surrounding text supports f and no other date is supported as well. doubtful is
// true if the surrounding text or a competing date contradicts f. Both results can be false.
func (r *reader) confirmDate(t doc.Type, fs []doc.Field, f doc.Field) (confirmed, doubtful bool) {
	i := r.fieldIndex(f.Name)
	if i < 0 {
		return false, false
	}
	if _, short := value.ParseYearFirst(f.Raw); short && r.page.Hints.YearUncertain {
		return false, true
	}
	all := r.evidenceByDate(i)
	own := all[f.Value]
	if r.hasUnknownLabelOnly(i, all, f.Value) {
		return r.isReadClearly(f.Value), false
	}
	if own == dateTaxPoint && slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Value != f.Value && r.hasUnknownLabel(i, c) }) {
		return false, true // the other date may be the date of issue
	}
	for date, s := range all {
		if date != f.Value && s >= own && !(s <= dateInUsualPlace && len(date) == len(f.Value) && date > f.Value && isDueDate(t, fs, date)) {
			return false, own <= dateInUsualPlace || s > own
		}
	}
	return own > dateUnrelated && r.isReadClearly(f.Value) && (own >= dateWithTime || f.Confidence >= minDateConfidence), own == dateUnrelated
}

// endsInNumber matches text that ends in a number, as before the date on a receipt: "Bon 4711".
var endsInNumber = pattern.New(`\d{2,}\W*$`)

// boxedDate matches a date whose year, month and day stand in separate boxes of a form.
var boxedDate = pattern.New(`^20\d\d \d\d? \d\d?$`)

// isUnambiguousDate reports whether raw can only be a date: it names the month, or uses the same separator twice.
// "1 -2.99" is a quantity and a price.
func isUnambiguousDate(raw string) bool {
	raw = strings.TrimRight(raw, "./- ")
	marks := []int{strings.Count(raw, "."), strings.Count(raw, "/"), strings.Count(raw, "-")}
	slices.Sort(marks)
	return value.HasLetters(raw, 3) || boxedDate.MatchString(raw) || slices.Equal(marks, []int{0, 0, 2})
}

// isDueDate reports whether date is the due date among the extracted fields fs.
func isDueDate(t doc.Type, fs []doc.Field, date string) bool {
	return slices.ContainsFunc(fs, func(f doc.Field) bool {
		spec, _ := t.Field(f.Name)
		return spec.Role() == doc.RoleDueDate && f.Value == date
	})
}
