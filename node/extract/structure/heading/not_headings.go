package heading

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file recognises prominent text that is no heading: addresses, towns, branches and references to other documents.

// placeNames holds the squashed names of the countries, of their large towns, and of the regions that follow a town in
// an address. The value is true for a region.
var placeNames = sync.OnceValue(func() map[string]bool {
	out := map[string]bool{}
	for _, e := range locale.All() {
		for _, name := range slices.Concat([]string{e.Name}, e.Names, e.Suggests) {
			if name != strings.ToLower(name) && !strings.HasPrefix(name, "/") { // not a common word
				out[value.Squash(name)] = false
			}
		}
	}
	for _, e := range locale.All() {
		for _, region := range e.Place.Regions {
			if slices.Contains(e.Place.Lines, "town region postcode") {
				out[value.Squash(region)] = true
			}
		}
	}
	return out
})

// postcodeLine matches the last line of an address in its two most common forms.
var postcodeLine = pattern.New(`^(?:[A-Z]{1,2}[- ] ?)?\d{3} ?\d{1,2},? \p{Lu}[\pL .'-]+\d{0,2}$|^\p{Lu}[\pL .'-]+,? [A-Z]{2},? \d{5}(?:-\d{4})?$`)

// isPostcodeLine reports whether text consists of a town and its postcode.
func isPostcodeLine(text string) bool { return postcodeLine.MatchString(text) }

// isAddress reports whether l is a line of an address, a place or the name of a branch.
func (l *Line) isAddress() bool {
	const maxWords = 3
	if l.numbered && !locale.Has("post boxes", l.Text) || warns(l.Text) || locale.Has("title warnings", l.withoutNumberMarks()) {
		return false
	}
	has := func(list locale.Kind) bool { return locale.Has(list, l.Text) }
	if value.HasDigit(l.Text) && slices.ContainsFunc([]locale.Kind{"post boxes", "streets before", "streets behind", "buildings"}, has) {
		return true
	}
	words := slices.DeleteFunc(wordsOf(l.Row, l.At), func(w word) bool { return w.isNumber })
	if len(words) == 0 || len(words) > maxWords {
		return false
	}
	first, last := words[0], words[len(words)-1]
	_, isPlace := placeNames()[l.Key()]
	_, endsInPlace := placeNames()[last.text]
	followsTown := placeNames()[last.text] && vocabulary()[last.text].role == unknownWord
	return isPlace || followsTown || endsInPlace && len(words) == 2 && !value.HasLetters(first.text, minWordLetters) || // "CZ Praha 3"
		locale.Is("branches", l.Row.Tokens[first.token].Text) || locale.Is("branches", l.Row.Tokens[last.token].Text)
}

// citedDocuments are the word lists for the documents whose numbers an invoice cites.
var citedDocuments = []locale.Kind{"delivery papers", "delivery titles", "purchase orders", "order titles", "order confirmations", "offers"}

// Cites reports whether a cell of row is the label of an order's, a quote's or a delivery's number on an invoice, and not
// a title. The page must have an amount and the labels of an invoice number and an invoice date. The cell must be one of a row
// of labels, or stand below the invoice number in type that is not much larger.
func (p *Page) Cites(row *layout.Row, cell layout.Span) bool {
	text := row.TextOf(cell)
	if !slices.ContainsFunc(citedDocuments, func(list locale.Kind) bool { return locale.Has(list, text) }) || !announcesNumber(text) {
		return false
	}
	find := func(matches func(string) bool) int {
		return slices.IndexFunc(p.rows, func(r *layout.Row) bool {
			return slices.ContainsFunc(r.Cells, func(c layout.Span) bool { return NamesInvoice(r.TextOf(c)) && matches(r.TextOf(c)) })
		})
	}
	number, date := find(announcesNumber), find(func(s string) bool { return locale.Has("date words", s) })
	if number < 0 || date < 0 || !slices.ContainsFunc(p.rows, func(r *layout.Row) bool { return HasAmount(r.Text) }) {
		return false
	}
	return p.ruler.isTableHead(row) && !value.HasDigit(row.Text) ||
		p.rows[number].Index < row.Index && p.ruler.size(row.Tokens[cell.From:cell.To]) < muchLarger
}

// announcesNumber reports whether text has a word such as "No." or the sign #.
func announcesNumber(text string) bool {
	return strings.Contains(text, "#") || locale.Has("numbers", text)
}
