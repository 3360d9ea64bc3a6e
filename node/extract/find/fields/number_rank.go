package fields

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// maxTitleWords is the maximum number of words in a title such as "Faktura - daňový doklad".
const maxTitleWords = 5

// findNumberBesideTitle returns the number that stands alone on the line of an invoice's title, at any distance, or
// nil. Because of its different type size, the number may be in the row before or after the title.
func (r *reader) findNumberBesideTitle() []page.Scored {
	rows := r.page.Layout.Rows
	for k, rw := range rows {
		if rw.Page > 0 || !r.isAboveTotal(0, rw.Box) {
			break
		}
		title := rw.Cells[len(rw.Cells)-1]
		if text := rw.TextOf(title); title.To-title.From > maxTitleWords || value.HasDigit(text) || !locale.HasPrefix("invoices", text) {
			continue
		}
		box := rw.BoxOf(title)
		for _, near := range rows[max(0, k-1):min(len(rows), k+2)] {
			c := near.Cells[len(near.Cells)-1]
			b, text := near.BoxOf(c), near.TextOf(c)
			if near.Page == 0 && c.To-c.From == 1 && b[0] > box[2] && b[1] < box[3] && box[1] < b[3] && hasEnoughDigits(text) &&
				value.LooksLikeIdentifier(text) && !page.BeginsWithDate(text) && len(near.Cells) == 1 {
				return []page.Scored{r.page.LineValue(doc.Identifier, near, c, text, overTitleScore)}
			}
		}
	}
	return nil
}

// findNumberInHeading returns the number that follows the title of an order or a delivery note, in its cell or alone in
// the next cell, whatever its label. It returns nil if there is none.
func (r *reader) findNumberInHeading() []page.Scored {
	titles, companions := types.Titles(r.page.Type)
	if titles == nil {
		return nil
	}
	for _, l := range r.choices.Headings().Cells() {
		if !locale.Is("dispatch numbers", l.Row.Tokens[l.At.To-1].Text) && !l.FindExact(titles, companions) {
			continue
		}
		at := l.At
		if !value.HasDigit(l.Text) && at.To < len(l.Row.Tokens) {
			if at = l.Row.CellOf(at.To); at.To-at.From > 1 && !isNumberMark(l.Row.Tokens[at.From].Text) {
				continue
			}
		}
		k := at.From + slices.IndexFunc(l.Row.Tokens[at.From:at.To], func(t layout.Token) bool { return value.HasDigit(t.Text) })
		if k < at.From {
			continue
		}
		text := strings.TrimPrefix(l.Row.Tokens[k].Text, "#")
		isMarked := k > 0 && isNumberMark(l.Row.Tokens[k-1].Text)
		if (isMarked || hasEnoughDigits(text) && value.LooksLikeIdentifier(text) && !yearOrMonth.MatchString(text)) && !page.BeginsWithDate(text) {
			return []page.Scored{r.page.LineValue(doc.Identifier, l.Row, layout.Span{From: k, To: k + 1}, text, overTitleScore)}
		}
	}
	return nil
}

// findHashNumber returns the first number in the header of an invoice that follows "#", in a cell with no other text
// than the title, or nil. The sign marks a number even if that is short or looks like a date.
func (r *reader) findHashNumber() []page.Scored {
	for _, rw := range r.page.Layout.Rows {
		if !r.isInvoice() || rw.Page > 0 || !r.isAboveTotal(0, rw.Box) {
			break
		}
		for _, cell := range rw.Cells {
			label, number, _ := strings.Cut(rw.TextOf(cell), "#")
			label, number = strings.TrimSpace(label), strings.TrimSpace(number)
			isAlone := label == "" && len(rw.Cells) == 1 // another cell may be its label, or a line item
			if value.HasDigit(number) && !strings.Contains(number, " ") && (isAlone || locale.Is("invoices", label)) {
				at := layout.Span{From: cell.To - 1, To: cell.To}
				return []page.Scored{r.page.LineValue(doc.Identifier, rw, at, number, overTitleScore)}
			}
		}
	}
	return nil
}

// isWeaklyLabelled reports whether the best number in list, on an order or a delivery note, has no clear label.
func (r *reader) isWeaklyLabelled(spec doc.FieldSpec, list []page.Scored) bool {
	return len(list) > 0 && types.IsPlainBuiltIn(r.page.Type) && !list[0].Recalled &&
		r.labelledValues(r.fieldIndex(spec.Name))[list[0].Value].grade < labelImplied
}

// joinWrappedNumber appends to the number c its second line, if that stands alone directly below c.
func (r *reader) joinWrappedNumber(c *page.Scored) {
	for _, next := range r.page.Layout.Below(r.page.Layout.Rows[c.Row], 2) {
		for _, cell := range next.Cells {
			box, text := next.BoxOf(cell), next.TextOf(cell)
			if cell.To-cell.From == 1 && layout.InColumn(box, c.Box) && box[1]-c.Box[3] < box.H() && value.HasDigit(text) && !page.BeginsWithDate(text) {
				c.Raw, c.Value, c.Box = c.Raw+text, c.Value+text, c.Box.Union(box)
				return
			}
		}
	}
}

// isDispatchNumber reports whether f heads a delivery note, and has the form in which ERP systems number dispatches.
func (r *reader) isDispatchNumber(f doc.Field) bool {
	return locale.Is("dispatch numbers", f.Value) && slices.ContainsFunc(r.findNumberInHeading(), func(c page.Scored) bool { return c.Value == f.Value })
}

// paymentReferences returns the labelled candidates for the payment reference of an invoice, best first.
func (r *reader) paymentReferences() []page.Scored {
	i := r.fieldIndex("payment_reference")
	if i < 0 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.choices.Candidates(i)), func(c page.Scored) bool {
		return c.Relation == page.NoLabel || c.Score < page.MinScore || !hasEnoughDigits(c.Value)
	})
}

// referenceAsNumber returns the payment reference as a candidate for the invoice number, or nil. It applies to
// references that the issuer usually derives from the number, and which many invoices print in its place.
func (r *reader) referenceAsNumber() []page.Scored {
	for _, c := range r.paymentReferences() {
		if rw := r.page.Layout.Rows[c.Row]; locale.Has("number references", rw.Text) {
			return []page.Scored{r.page.LineValue(doc.Identifier, rw, c.At, c.Raw, overTitleScore)}
		}
	}
	return nil
}

// orderAsNumber returns the seller's order number as a candidate for the invoice number, or nil. Online shops often
// print no other number. The buyer's purchase order never serves.
func (r *reader) orderAsNumber() []page.Scored {
	i := r.fieldIndex(orderReferenceField)
	if i < 0 {
		return nil
	}
	for _, c := range r.choices.Candidates(i) {
		rw := r.page.Layout.Rows[c.Row]
		labelled := rw.Text + "\t" + r.page.Layout.TextAbove(rw, r.cellOf(c.Candidate))
		if c.Relation != page.NoLabel && c.Score >= page.MinScore && hasEnoughDigits(c.Value) && !locale.Has("purchase orders", labelled) {
			return []page.Scored{r.page.LineValue(doc.Identifier, rw, c.At, c.Value, overTitleScore)}
		}
	}
	return nil
}

// minReferenceDigits is the number of digits from which a match of two numbers is not a coincidence.
const minReferenceDigits = 5

// matchesPaymentReference reports whether the invoice number f is confirmed by the payment reference: the reference
// is printed separately and consists of the digits of f. f must be beside the title or a label, and no other number
// may have a label.
func (r *reader) matchesPaymentReference(f doc.Field) bool {
	digits := strings.Map(func(c rune) rune {
		if value.IsDigit(c) {
			return c
		}
		return -1
	}, f.Value)
	if len(digits) < minReferenceDigits || f.Box == nil || !slices.ContainsFunc(r.paymentReferences(), func(c page.Scored) bool { return c.Value == digits && c.Box != *f.Box }) {
		return false
	}
	if c, conflict := r.findAtLabel(r.fieldIndex(f.Name), f.Value, hasEnoughDigits); c != nil {
		return !conflict && isCompleteNumber(r.page.Layout.Rows[c.Row], c.At)
	}
	return slices.ContainsFunc(r.findNumberBesideTitle(), func(c page.Scored) bool { return c.Value == f.Value })
}
