package finding

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// advanceCodes are the UNTDID 1001 codes of e-invoices that request an advance payment.
var advanceCodes = map[string]string{"325": "pro forma invoice (type code 325)", "386": "prepayment invoice (type code 386)"}

const (
	headingSize  = 1.3 // times the usual text height
	headingWords = 8
)

var (
	invoiceHeading = locale.NewPattern(`(?i)^\W*(?:\pL+\W+){0,2}(?:{invoices}|{credit notes}|{corrected invoices})`)
	// advanceInvoice matches "Invoice (deposit)" and "Rechnung über Anzahlung".
	advanceInvoice = locale.NewPattern(`(?i)^\W*{invoices}\W+(?:\S+\s+){0,3}\W?{advances}`)
	advanceItem    = locale.NewPattern(`(?i)^[\W\d]*{advances}`)
	account        = regexp.MustCompile(`\b[A-Z]{2}\d{2}(?: ?[A-Z0-9]{4}){3}|\b\d{4,10} ?/ ?\d{4}\b|\b\d\d-\d\d-\d\d\b|\bIBAN\b`)
)

// advanceRequest returns the text in which the document requests an advance payment, or "" if it requests none.
func (d document) advanceRequest() string {
	if f := d.result.Field("type_code"); f != nil && f.Source == doc.FromXML && advanceCodes[f.Value] != "" && !d.nothingDue() {
		return advanceCodes[f.Value]
	}
	evidence := d.advanceEvidence()
	if evidence == "" || d.nothingDue() || d.paid() {
		return ""
	}
	return evidence
}

// advanceEvidence returns the heading, payment terms or line item by which the document requests an advance
// payment, or "". It does not check whether the advance has been paid already.
func (d document) advanceEvidence() string {
	title := d.advanceTitle()
	switch heading, _ := notice.DetectNonInvoice(d.Pages); {
	case title != "" && !locale.HasPrefix("payment requests", title):
		return title
	case title != "":
		if d.mentions("overdue") == "" || notice.DeniesBeingInvoice(d.Pages) { // otherwise it is a reminder
			return title
		}
		return ""
	case heading.Name == notice.Proforma:
		if d.mentions("no payment due") == "" && (d.mentions("payment terms") != "" || d.hasBankAccount()) {
			return heading.Raw
		}
		return ""
	case heading.Name == notice.OrderConfirmation:
		if terms := d.mentions("advance terms"); terms != "" && d.hasBankAccount() {
			return terms
		}
	case heading.Name != "":
		return ""
	}
	if demand := d.mentions("advance demands"); demand != "" {
		return demand
	}
	return d.soleAdvanceItem()
}

// advanceTitle returns the document's heading if the heading declares an advance invoice or a payment request, and
// "" otherwise. A mere mention of an advance invoice is ignored if another heading is larger or comes first, as on
// a final invoice.
func (d document) advanceTitle() string {
	best, largest := "", 0.0
	for _, r := range d.firstPage() {
		if height := d.Pages[0].Height; height > 0 && 4*r.Box[1] > 3*height {
			continue
		}
		for _, cell := range r.Cells {
			if cell.To-cell.From > headingWords {
				continue
			}
			text, size := r.TextOf(cell), d.size(r, r.BoxOf(cell))
			if size < headingSize {
				size = 1
			}
			switch {
			case len(r.Cells) == 1 && locale.Is("advance invoices", text) && !strings.HasSuffix(text, ":") && !d.deducts():
				return text // also as a subtitle
			case size <= largest:
			case isAdvanceTitle(r, cell, size > 1):
				best, largest = text, size
			case invoiceHeading.MatchString(text) || size > 1 && (notice.HasNonInvoiceHeading(text) || locale.HasPrefix("bills", text)):
				best, largest = "", size
			}
		}
	}
	return best
}

// isAdvanceTitle reports whether the given cell of row r is the heading of an advance invoice or a payment
// request. The caller sets large if the cell's font is larger than the body text.
func isAdvanceTitle(r *layout.Row, cell layout.Span, large bool) bool {
	text := r.TextOf(cell)
	if !large && (hasAmount(r) || cell.From > 0 && strings.HasSuffix(r.Tokens[cell.From-1].Text, ":")) {
		return false // a deduction, or the value of a label
	}
	return locale.HasPrefix("advance invoices", text) || locale.HasPrefix("payment requests", text) ||
		large && (advanceInvoice.MatchString(text) && !locale.Has("less", text) || locale.Is("advances", text))
}

// deducts reports whether the document deducts an earlier payment from its total.
func (d document) deducts() bool { return value.Hundredths(d.field("prepaid_total")) != 0 }

// hasBankAccount reports whether the document's text contains something shaped like an IBAN or a domestic bank
// account.
func (d document) hasBankAccount() bool {
	return slices.ContainsFunc(d.Rows, func(r *layout.Row) bool { return account.MatchString(r.Text) })
}

// soleAdvanceItem returns the description of the document's line item if there is exactly one and it is an advance
// payment. Otherwise it returns "".
func (d document) soleAdvanceItem() string {
	items := d.result.Field("line_items")
	if items == nil || len(items.Rows) != 1 || d.result.Facts().Credit {
		return ""
	}
	for _, f := range items.Rows[0] {
		if f.Name == "description" && advanceItem.MatchString(f.Value) {
			return f.Value
		}
	}
	return ""
}

// nothingDue reports whether the amount due is known and not positive.
func (d document) nothingDue() bool {
	due, ok := doc.Cents(d.field("due_total", "gross_total"))
	return ok && due <= 0
}

// paid reports whether the document shows that the payment has already been made. Either the document is a receipt
// for an advance payment, or it is marked as paid.
func (d document) paid() bool {
	language := locale.LanguageOf(d.RowTexts())
	return slices.ContainsFunc(d.firstPage(), func(r *layout.Row) bool {
		isStamp := locale.Is("paid stamps", r.Text) && language.Has("paid stamps", r.Text)
		return isStamp && !strings.HasSuffix(r.Text, ":") || slices.ContainsFunc(r.Cells, func(c layout.Span) bool {
			return c.To-c.From <= headingWords && !hasAmount(r) && locale.HasPrefix("advance receipts", r.TextOf(c))
		})
	})
}
