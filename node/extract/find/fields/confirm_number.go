package fields

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/legible"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// numberConfirmed reports whether the page confirms the extracted document number f, by its label, by the heading
// or by the payment reference.
func (r *reader) numberConfirmed(f doc.Field) bool {
	return !isVAT(f.Value) && r.isInHeader(f) && !r.maybeMisread(f) && !isWrapped(f.Value) &&
		(r.hasPlainLabel(f) || r.followsTitle(f) || r.matchesPaymentReference(f) || r.isDispatchNumber(f))
}

// isWrapped reports whether number ends with a separator, and so continues on the next line.
func isWrapped(number string) bool {
	return strings.HasSuffix(number, "-") || strings.HasSuffix(number, "/")
}

// followsTitle reports whether the number f completes the heading of an invoice, as in "Fee note 204711", and no other
// number has a label.
func (r *reader) followsTitle(f doc.Field) bool {
	const minDigits = 5 // fewer may be a year
	i := r.fieldIndex(f.Name)
	if digits, _ := value.Counts(f.Value); i < 0 || digits < minDigits || !r.isInvoice() {
		return false
	}
	title := r.choices.Headings().Title
	if title == nil || title.Kind > heading.Invoice || !title.IsLarge() {
		return false
	}
	at, ok := title.Number()
	return ok && at.To == title.At.To && title.Row.TextOf(at) == f.Value &&
		!slices.ContainsFunc(r.choices.Candidates(i), func(c page.Scored) bool {
			return c.Value != f.Value && c.Relation != page.NoLabel && c.Label >= exactLabelMatch && c.Strength >= specificLabelStrength
		})
}

// isInHeader reports whether the extracted document number f is printed anywhere above the document's total. It
// does not matter if f itself was read from a payment slip or a later page. The test rules out numbers of card
// slips, deposits and earlier documents, which have the same labels but are printed below the total.
func (r *reader) isInHeader(f doc.Field) bool {
	number := value.Compact(f.Value)
	return f.Box != nil && r.isAboveTotal(r.pageIndex(f.Page), *f.Box) || slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool {
		return slices.ContainsFunc(rw.Tokens, func(w layout.Token) bool { return value.Compact(w.Text) == number && r.isAboveTotal(rw.Page, w.Box) })
	})
}

// isAboveTotal reports whether box, on the page with the zero-based pageIndex, precedes the document's total. A
// total that opens the document and is repeated later is ignored.
func (r *reader) isAboveTotal(pageIndex int, box doc.Box) bool {
	return !slices.ContainsFunc(r.found, func(o doc.Field) bool {
		if r.specOf(o).Role() != doc.RoleTotal {
			return false
		}
		above, below, others := false, false, false
		for _, c := range r.page.Candidates {
			isSame, precedes := c.Value == o.Value, c.Page < pageIndex || c.Page == pageIndex && c.Box[1] < box[1]
			if c.Type == doc.Money {
				above, below, others = above || isSame && precedes, below || isSame && !precedes, others || !isSame && precedes && c.Decimals == 2
			}
		}
		return above && (others || !below) // many bills begin with their total
	})
}

// belongsToOtherInvoice reports whether the extracted value f comes from a second invoice in the same file. It
// searches backwards from the page of f. The result is true if a different invoice number appears on a later page
// than this invoice's own number does.
func (r *reader) belongsToOtherInvoice(f doc.Field) bool {
	i := slices.IndexFunc(r.page.Fields, isNumber)
	if i < 0 || !r.isInvoice() {
		return false
	}
	own, _ := r.findAtLabel(i, r.extractedField(i).Value, hasEnoughDigits)
	if own == nil {
		return false
	}
	last, number := -1, value.Compact(own.Value) // last page, up to that of f, with the invoice number
	for _, rw := range slices.Backward(r.page.Layout.Rows) {
		if rw.Page <= r.pageIndex(f.Page) && strings.Contains(value.Compact(rw.Text), number) {
			last = rw.Page
			break
		}
	}
	return slices.ContainsFunc(r.choices.Candidates(i), func(c page.Scored) bool {
		return c.Strength == own.Strength && c.Relation == own.Relation && hasEnoughDigits(c.Value) && last < c.Page && c.Page <= r.pageIndex(f.Page)
	})
}

// isVAT reports whether number is a VAT ID with a country prefix and valid check digits.
func isVAT(number string) bool {
	valid, known := value.CheckVAT(value.Compact(number))
	return valid && known && value.HasLetters(number[:min(2, len(number))], 2)
}

// hasEnoughDigits reports whether s has enough digits to be a document number.
func hasEnoughDigits(s string) bool {
	digits, _ := value.Counts(s)
	return digits >= minNumberDigits
}

// confusableRuns match the parts of a number where letters and digits mix, so that neither print nor OCR reliably
// distinguishes 0 from O or 1 from I.
var confusableRuns = []*pattern.Pattern{
	pattern.New(`(?i)[a-z]\d+[a-z]|\d[a-z]+\d`),            // 0B8, A1B
	pattern.New(`(?i)[a-z][oil]\d|\d[oi]$|\d[oi][^a-z\d]`), // RO12, 12O
	pattern.New(`(?i)(?:^|[^a-z\d])o+\d`),                  // O12, 2026-O12
	pattern.New(`(?i)(?:^|[^a-z\d])0+[a-z]`),               // 0RD-12
	pattern.New(`(?i)[a-z]0(?:$|[^a-z\d])`),                // P0-12
	pattern.New(`(?i)[a-z]{5,}`),                           // OCBPPIHO, unless it is a word
}

// minNumberOCRConfidence is the OCR confidence below which a number that is printed once may be misread.
const minNumberOCRConfidence = 0.9

// maybeMisread reports whether OCR may have misread the number f. A second occurrence removes the doubt, unless f has
// a letter O among its digits or may be in another script: OCR makes these errors every time.
func (r *reader) maybeMisread(f doc.Field) bool {
	if f.Source != doc.FromOCR {
		return false
	}
	doubtful := func(run string) bool {
		return strings.ContainsAny(run, "0oO1iIlL") && !value.InLexicon(value.Squash(run))
	}
	confusable := slices.ContainsFunc(confusableRuns, func(re *pattern.Pattern) bool { return slices.ContainsFunc(re.FindAllString(f.Value, -1), doubtful) })
	return letterOAmongDigits.MatchString(f.Value) || (confusable || r.isPoorlyRead(f)) && r.timesPrinted(f.Value) < 2 || r.followsGarbledLabel(f)
}

// letterOAmongDigits matches a letter O that has no other letter beside it, and is therefore probably a zero.
var letterOAmongDigits = pattern.New(`(?i)\do+(?:$|[^a-z])|[^a-z]o+\d`)

// wordsOnLineOf returns the words on the line of the extracted value f, up to the end of f.
func (r *reader) wordsOnLineOf(f doc.Field) []doc.Word {
	k := slices.IndexFunc(r.page.Layout.Pages, func(p doc.Page) bool { return p.Number == f.Page })
	if k < 0 || f.Box == nil {
		return nil
	}
	middle := (f.Box[1] + f.Box[3]) / 2
	return slices.DeleteFunc(slices.Clone(r.page.Layout.Pages[k].Words), func(w doc.Word) bool { return w.Box[0] >= f.Box[2] || w.Box[1] > middle || w.Box[3] < middle })
}

// isPoorlyRead reports whether the number f has letters, and OCR had a low confidence in one of its words.
func (r *reader) isPoorlyRead(f doc.Field) bool {
	return value.HasLetters(f.Value, 1) && slices.ContainsFunc(r.wordsOnLineOf(f), func(w doc.Word) bool {
		return w.Box.Overlaps(*f.Box) && w.Confidence < minNumberOCRConfidence
	})
}

// followsGarbledLabel reports whether the number f has letters, or has lost them, on a line with a word that OCR
// could not read. On a bilingual invoice, such letters may be Greek or Cyrillic ones that look like Latin letters.
func (r *reader) followsGarbledLabel(f doc.Field) bool {
	return strings.IndexAny(f.Raw, "-/") == 0 || value.HasLetters(f.Value, 1) && slices.ContainsFunc(r.wordsOnLineOf(f), func(w doc.Word) bool {
		return legible.IsGarbled(w) && !locale.Is("numbers", w.Text)
	})
}

// timesPrinted counts the occurrences of number, including those inside a longer word such as a payment reference
// or URL.
func (r *reader) timesPrinted(number string) int {
	n := 0
	for _, rw := range r.page.Layout.Rows {
		n += strings.Count(value.Compact(rw.TextOf(layout.Span{From: 0, To: len(rw.Tokens)})), value.Compact(number))
	}
	return n
}

// isCompleteNumber reports whether the document number in a span of row really ends there. It is false if digits,
// a single letter or a suffix code follow in the same cell.
func isCompleteNumber(row *layout.Row, span layout.Span) bool {
	if span.To == len(row.Tokens) || row.Tokens[span.To].Cell != row.Tokens[span.To-1].Cell {
		return true
	}
	next := span.To
	if !value.HasAlnum(row.Tokens[next].Text) && next+1 < len(row.Tokens) {
		next++ // skip a separating dash: "4711 - Page 1"
	}
	if page.BeginsWithDate(row.TextOf(layout.Span{From: next, To: len(row.Tokens)})) {
		return true
	}
	return !value.HasDigit(row.Tokens[next].Text) && value.HasLetters(row.Tokens[next].Text, 2) && !numberSuffix.MatchString(restOfCell(row, span))
}

// numberSuffix matches a branch or series code that follows a number and ends the cell: "0418 A", "12/2026 / KR".
var numberSuffix = pattern.New(`^(?:[/-] ?)?[A-Z]{1,3}\d?$`)

// restOfCell returns the text of row from the end of span to the end of its cell.
func restOfCell(row *layout.Row, span layout.Span) string {
	return row.TextOf(layout.Span{From: span.To, To: row.CellOf(span.To - 1).To})
}
