package sums

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// stampFiller matches the words before "paid" that keep a stamp about this invoice.
var stampFiller = locale.NewPattern(`(?i){before stamps}|{invoices}|{payment methods}`)

// classifyStamp rates how strongly the "paid" stamp in a cell of rw shows that the invoice is paid. A plain "Paid" yields
// Stamped. "Freight paid", "Deposit invoice paid" and a label with a blank or a denial yield only Hinted. Unknown or
// foreign words yield Inferred, which needs review.
func (r *Reader) classifyStamp(rw *layout.Row, cell layout.Span) Payment {
	text := rw.TextOf(cell)
	switch before := paidStamp.FindStringSubmatch(text)[1]; {
	case locale.Has("not all paid", before), locale.Has("carriage", before), isDenied(rw, cell):
		return Hinted
	case locale.Has("invoices", before) && hasQualifier(before):
		return Hinted
	case !r.language.Has("paid stamps", text):
		return Inferred
	case before == "", stampFiller.MatchString(before):
		return Stamped
	}
	return Inferred
}

// hasQualifier reports whether the words before "paid" include one that may name another invoice.
func hasQualifier(before string) bool {
	words := strings.FieldsFunc(stampFiller.ReplaceAllString(before, " "), func(r rune) bool { return !unicode.IsLetter(r) })
	return slices.ContainsFunc(words, func(word string) bool { return !locale.Is("paid words", word) })
}

// isDenied reports whether a cell of rw is a label with an empty box, or with a dash or a denial as its value.
func isDenied(rw *layout.Row, cell layout.Span) bool {
	next := slices.Index(rw.Cells, cell) + 1
	if strings.ContainsAny(rw.Text, "☐□") || next == len(rw.Cells) {
		return strings.ContainsAny(rw.Text, "☐□")
	}
	answer := rw.TextOf(rw.Cells[next])
	return strings.Trim(answer, "-–—_., ") == "" || locale.Is("denials", answer)
}

// sentenceStart returns the line above a cell of rw if the cell is the end of a sentence that wraps, or else "".
func (r *Reader) sentenceStart(rw *layout.Row, cell layout.Span) string {
	const minWrappedWords = 6
	text, above := rw.TextOf(cell), r.page.Layout.TextAbove(rw, cell)
	first, _ := utf8.DecodeRuneInString(text)
	last, _ := utf8.DecodeLastRuneInString(above)
	if !unicode.IsLower(first) || !strings.HasSuffix(text, ".") || !unicode.IsLetter(last) || len(strings.Fields(above)) < minWrappedWords {
		return ""
	}
	return above
}

// isPlacedLikeStamp reports whether a cell that says "paid" stands alone like a stamp, and is not the label of an
// amount. The cell's row rw must be on the first page. The row must have no number, no other label and no currency
// symbol.
func (r *Reader) isPlacedLikeStamp(rw *layout.Row, cell layout.Span) bool {
	return rw.Page == 0 && !value.HasDigit(rw.Text) && len(value.FindCurrencies(rw.Text+" 0", r.page.Hints)) == 0 &&
		!slices.ContainsFunc(r.page.LabelsOnRow(rw), func(m page.LabelMatch) bool { return m.At.To <= cell.From || m.At.From >= cell.To })
}
