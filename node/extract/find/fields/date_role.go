package fields

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// This file decides the role of each date. Ranking (rank.go) and acceptance (confirm_date.go) compare only roles.

// dateRole is the function of a date on its page. A later role is more likely that of the document's own date.
type dateRole int

const (
	dateInTable      dateRole = iota + 1 // in a row of items or payments
	dateCited                            // of another document
	dateOfOtherEvent                     // the due date, or that of an order, a delivery or a stay
	dateInPeriod
	dateOfSignature
	dateInSentence
	dateInBody       // below the header without a known label, as a time stamp is
	dateUnexplained  // in the header, beside text that is no label of a date
	dateUnknownLabel // in the header, at words that say nothing known
	dateAtFoot       // below the header, after a place name or the word "date"
	dateUnlabelled   // no words nearby
	dateInUsualPlace // where letters are dated
	dateWithTime     // with a time of day, on a receipt
	dateSubstitute   // the tax point or the date of payment; an invoice may have no other date
	dateLabelled     // at a label of the document's date, or beside its number
	dateNamed        // at a label that names the invoice: "Invoice date", "Bill date"
)

// support returns how strongly d indicates the document's own date. A date without support is never confirmed, and
// competes with no date that has some.
func (d dateRole) support() int {
	if d < dateAtFoot {
		return 0
	}
	return int(max(d, dateUnlabelled))
}

// isOutsideHeader reports whether a date with the role d yields to any date in the header of an invoice.
func (d dateRole) isOutsideHeader() bool {
	return d >= dateOfSignature && d <= dateInBody || d == dateAtFoot
}

// datePattern matches text shaped like a date, even if it is invalid or incomplete. Such text still competes, so
// that another date is not confirmed in its place.
var datePattern = pattern.New(`\b\d{1,2}([./-])\d{1,2}[./-](?:\d{4}|\d{2,3})\b`)

// dateRoles returns the best role of each date in the document, and of any text that looks like a date but could not
// be parsed. field is the index of the document's date field. The caller must not modify the result.
func (r *reader) dateRoles(field int) map[string]dateRole {
	if out, ok := r.dates[field]; ok {
		return out
	}
	out := map[string]dateRole{}
	for _, c := range r.page.Candidates {
		if c.Type == doc.Date {
			out[c.Value] = max(out[c.Value], r.roleOfDate(field, c))
		}
	}
	for _, row := range r.page.Layout.Rows {
		for _, m := range datePattern.FindAllStringIndex(row.Text, -1) {
			at := row.SpanAt(m[0], m[1])
			inNumber := m[0] > 1 && row.Text[m[0]-1] == '/' && value.IsDigit(rune(row.Text[m[0]-2])) // "61/30-03-17"
			if inNumber || page.OverlapsAny(at, r.page.CandidatesOnRow(row.Index, doc.Date)) {
				continue
			}
			c := page.Candidate{Type: doc.Date, Page: row.Page, Row: row.Index, At: at, Box: row.BoxOf(at), Raw: row.Text[m[0]:m[1]]}
			role := r.roleOfDate(field, c)
			if value.HasLunarYear(c.Raw) { // yields to the Gregorian date that has a label too
				role = min(role, dateSubstitute)
			}
			out[c.Raw] = max(out[c.Raw], role)
		}
	}
	if r.dates == nil {
		r.dates = map[int]map[string]dateRole{}
	}
	r.dates[field] = out
	return out
}

// roleOfDate returns the role of one occurrence of a date.
func (r *reader) roleOfDate(field int, c page.Candidate) dateRole {
	row, l := r.page.Layout.Rows[c.Row], r.readDateLabel(field, c)
	switch {
	case r.isInTable(c, l):
		return dateInTable
	case c.Range > 0:
		return dateInPeriod
	case r.refersBack(c) || l.isGeneric() && r.datesOtherReference(*l.own):
		return dateCited
	}
	role := r.roleByLabel(c, l)
	if !r.isInvoice() || role == dateOfOtherEvent {
		return role
	}
	isSpecific := role >= dateSubstitute && !l.isGeneric() && (l.own != nil || l.isShort())
	switch inHeader := r.isHeaderRow(row); {
	case !isSpecific && r.followsOtherNumber(c, l):
		return dateCited
	case r.isInSentence(c, l):
		return dateInSentence
	case isSpecific:
		return role
	case (!inHeader || value.TimeOfDay.MatchString(row.Text)) && r.isBesideSignature(c):
		return dateOfSignature
	case inHeader:
		return role
	case role >= dateInUsualPlace && r.page.AmountsOn(row) == 0 && (l.own != nil || c.At.From > r.cellOf(c).From):
		return dateAtFoot
	}
	return dateInBody
}

// roleByLabel returns the role that the date c has by its label l and the rest of its line.
func (r *reader) roleByLabel(c page.Candidate, l dateLabel) dateRole {
	f, isInvoice, isBeside := r.page.FeaturesOf(c), r.isInvoice(), l.Row.Index == c.Row
	otherEvent, hasTime := isInvoice && l.namesOtherEvent(), f.Clock && value.TimeOfDay.MatchString(r.text(c))
	_, letters := value.Counts(l.Text)
	switch {
	case (l.own != nil || isInvoice) && locale.Is("tax points", l.Text), otherEvent && (l.own != nil && !l.isGeneric() || l.namesIssue() && !l.namesOtherDate):
		return dateSubstitute
	case isInvoice && l.namesInvoiceDate() && r.mayHeadInvoice():
		return dateNamed
	case otherEvent:
		return dateOfOtherEvent
	case l.own != nil, f.BesideID && !l.namesOtherDate: // "Rechnung      Zahlbar bis 15.12.2026"
		return dateLabelled
	case l.namesOtherDate, otherDay.MatchString(l.Text), locale.Has("prizes", r.text(c)):
		return dateOfOtherEvent
	case l.namesIdentifier && (isInvoice || isBeside || !f.Clock): // the title "Receipt" is also the label of its number
		return dateUnexplained
	case isInvoice && l.namesIssue():
		return dateLabelled
	case hasTime && isInvoice: // a browser or a signature may have added the time stamp
		return dateUnlabelled
	case hasTime:
		return dateWithTime
	case !isBeside && letters > 2: // the text above is an unknown label
	case r.page.IsOnDateLine(c):
		return dateInUsualPlace
	case isBeside && r.continuesSentence(l.Row):
		return dateInSentence
	case letters <= 2 || locale.Is("before days", l.Text) || locale.Is("weekdays", l.Text),
		endsInNumber.MatchString(l.Text) && !page.OverlapsAny(l.At, r.page.CandidatesOnRow(l.Row.Index, doc.Date)):
		return dateUnlabelled
	}
	if l.isShort() && c.At.To == r.cellOf(c).To && !slices.ContainsFunc(r.page.LabelsOnRow(l.Row), func(m page.LabelMatch) bool {
		return !isDay(r.page.Fields[m.Field]) && m.At.Overlaps(l.At)
	}) {
		return dateUnknownLabel
	}
	return dateUnexplained
}

// endsInNumber matches text that ends in a number, to which its words belong: "Bon 4711".
var endsInNumber = pattern.New(`\d{2,}\W*$`)

// mayHeadInvoice reports whether the title, if there is one, leaves the labels of an invoice to the document itself. On a
// credit note they may belong to the credited invoice.
func (r *reader) mayHeadInvoice() bool {
	title := r.choices.Headings().Title
	return title == nil || title.Kind < heading.CreditNote
}

// isInTable reports whether the date c, with the label l, is a cell in a table of items or payments. A row of values
// below the labels of header fields is not such a table, even if it has an amount.
func (r *reader) isInTable(c page.Candidate, l dateLabel) bool {
	row := r.page.Layout.Rows[c.Row]
	hasAmount := r.page.AmountsOn(row) > 0
	if !r.isInvoice() || l.own == nil || l.Row == row {
		return r.isDatedEntry(row) && r.findHeader().datedEntries > 1
	}
	isBelowHeader := !r.isHeaderRow(l.Row) && !r.hasOwnNumber(row.Text) // a payment slip repeats the header
	return r.isItemHead(l.Row) || hasAmount && (r.hasDateBelow(c) || isBelowHeader || l.isGeneric() && !r.hasHeaderLabel(l.Row))
}

// hasDateBelow reports whether the next row continues the column of the date c with another date.
func (r *reader) hasDateBelow(c page.Candidate) bool {
	return slices.ContainsFunc(r.page.Layout.Below(r.page.Layout.Rows[c.Row], 1), func(next *layout.Row) bool {
		return slices.ContainsFunc(r.page.CandidatesOnRow(next.Index, doc.Date), func(o page.Candidate) bool { return layout.InColumn(o.Box, c.Box) })
	})
}

// followsOtherNumber reports whether the date c, with the label l, follows the number of another invoice: "Replaces
// invoice 4711 dated".
func (r *reader) followsOtherNumber(c page.Candidate, l dateLabel) bool {
	before := r.page.Layout.Rows[c.Row].TextOf(layout.Span{To: c.At.From})
	inLabel := l.Row.Index == c.Row && hasEnoughDigits(l.Text)
	return (inLabel && isInvoiceTitle(l.Text) || (inLabel || l.own == nil) && r.page.FeaturesOf(c).BesideID) &&
		hasEnoughDigits(before) && !r.hasOwnNumber(before)
}

// hasOwnNumber reports whether text has the number that the rules rank first for the document, or the rules find none.
func (r *reader) hasOwnNumber(text string) bool {
	h := r.findHeader()
	if i := slices.IndexFunc(r.page.Fields, isNumber); i >= 0 && h.number == nil {
		h.number = new(string)
		if list := r.rankByLabel(i, slices.Clone(r.choices.Candidates(i))); len(list) > 0 {
			*h.number = value.Squash(list[0].Value)
		}
	}
	return h.number == nil || strings.Contains(value.Squash(text), *h.number)
}

// isInSentence reports whether the date c, with the label l, is part of running text. A sentence that states the date of
// issue together with the document's own number counts as a label.
func (r *reader) isInSentence(c page.Candidate, l dateLabel) bool {
	const minLowerCaseWords = 3
	row, cell, before, after := r.page.Layout.Rows[c.Row], r.cellOf(c), 0, 0
	for k := cell.From; k < cell.To; k++ {
		inLabel := l.own != nil && l.Row == row && l.own.At.From <= k && k < l.own.At.To
		switch text := row.Tokens[k].Text; {
		case inLabel || !beginsInLowerCase(text) || !value.HasLetters(text, 2):
		case k < c.At.From:
			before++
		case k >= c.At.To && !value.HasDigit(row.TextOf(layout.Span{From: k, To: cell.To})): // not "at 14:30"
			after++
		}
	}
	switch {
	case before+after < minLowerCaseWords && min(before, after) == 0, l.Row != row, strings.HasSuffix(l.Text, ":"), r.page.IsOnDateLine(c):
		return false
	case l.own != nil && (!beginsInLowerCase(row.Tokens[l.own.At.From].Text) || l.own.At.From == cell.From && !r.continuesSentence(row)):
		return false
	}
	return !hasEnoughDigits(l.Text) || !r.hasOwnNumber(l.Text)
}

func beginsInLowerCase(text string) bool {
	first, _ := utf8.DecodeRuneInString(text)
	return unicode.IsLower(first)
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

// isBesideSignature reports whether a word for signing or approving stands within a few lines of the date c.
func (r *reader) isBesideSignature(c page.Candidate) bool {
	const rowsAbove, rowsBelow = 3, 1
	rows, reach := r.page.Layout.Rows, 2*rowsAbove*r.page.Layout.Heights[c.Page]
	return slices.ContainsFunc(rows[max(0, c.Row-rowsAbove):min(len(rows), c.Row+rowsBelow+1)], func(row *layout.Row) bool {
		return row.Page == c.Page && value.Abs(row.Box[1]-c.Box[1]) <= reach && locale.Has("signatures", row.Text)
	})
}
