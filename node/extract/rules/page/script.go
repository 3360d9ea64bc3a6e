package page

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file holds the conventions of documents in other scripts than Latin.

// isNonLatin reports whether several rows have letters for which locale.IsNonLatin is true.
func (o originEvidence) isNonLatin() bool {
	first := slices.IndexFunc(o, originRow.isNonLatin)
	return first >= 0 && slices.ContainsFunc(o[first+1:], originRow.isNonLatin)
}

func (r originRow) isNonLatin() bool { return locale.HasNonLatin(r.Text) }

// inferCalendar returns the code of the country whose calendars and date formats apply to the document, or "". The
// text in the country's own script identifies it, and otherwise the currency does.
func (o originEvidence) inferCalendar(currency string) (country string) {
	for _, r := range o {
		if !r.isNonLatin() {
			continue
		}
		shown, _ := r.countries()
		for _, e := range shown {
			if (e.YearFirst || len(e.Calendars) > 0) && (country == "" || e.CurrencyCode() == currency) {
				country = e.Code
			}
		}
	}
	for _, e := range locale.All() {
		if country == "" && len(e.Calendars) > 0 && e.CurrencyCode() == currency {
			country = e.Code
		}
	}
	return country
}

// statutoryNumbers returns the cells that have the form that the document's country prescribes for invoice numbers, if
// spec is the number of an invoice.
func (r *Page) statutoryNumbers(spec doc.FieldSpec) (out []Scored) {
	const score = 0.45 // less than with a label
	e := locale.Country(r.Hints.Calendar)
	if e == nil || e.InvoiceNumber == "" || !r.NonLatin || spec.Type != doc.Identifier || !spec.Required || !r.Type.IsInvoice() {
		return nil
	}
	form := pattern.New(`^(?:` + e.InvoiceNumber + `)$`)
	for _, rw := range r.Layout.Rows {
		for _, cell := range rw.Cells {
			if text := rw.TextOf(cell); form.MatchString(text) {
				out = append(out, r.LineValue(spec.Type, rw, cell, text, score))
			}
		}
	}
	return out
}

// markWholeAmounts treats amounts in a currency without cents as amounts with cents, on which the cross-checks rely. An
// amount counts if it has a currency, a thousands separator or a label, or stands in a column with such an amount.
// markWholeAmounts modifies all in place and returns it.
func (r *Page) markWholeAmounts(all []Candidate) []Candidate {
	if !r.NonLatin || !locale.IsWhole(r.Hints.Currency) {
		return all
	}
	isWhole := func(c Candidate) bool { return c.Type == doc.Money && c.Decimals == 0 }
	endsCell := func(c Candidate) bool { return c.At.From > 0 && r.Layout.Rows[c.Row].CellOf(c.At.From).To == c.At.To }
	columns := map[[2]int]bool{} // by page and right edge, in text heights
	column := func(c Candidate, offset int) [2]int {
		return [2]int{c.Page, c.Box[2]/max(1, r.Layout.Heights[c.Page]) + offset}
	}
	for i, c := range all {
		isLabelled := func(m LabelMatch) bool { return r.Fields[m.Field].Type == doc.Money && m.At.To == c.At.From }
		if isWhole(c) && (c.Currency != "" || strings.ContainsAny(c.Raw, ".,") || endsCell(c) && slices.ContainsFunc(r.rowLabels[c.Row], isLabelled)) {
			all[i].Decimals, columns[column(c, 0)] = 2, true
		}
	}
	for i, c := range all {
		if isWhole(c) && c.At.From > 0 && r.Layout.Rows[c.Row].CellOf(c.At.From) == c.At && (columns[column(c, 0)] || columns[column(c, 1)]) {
			all[i].Decimals = 2
		}
	}
	return all
}

// formerCurrency returns the former currency of the country that the document shows, and its successor, if invoices
// state amounts in both. former has no code otherwise.
func (o originEvidence) formerCurrency() (former locale.Currency, successor string) {
	for _, r := range o {
		if !r.isNonLatin() {
			continue
		}
		shown, _ := r.countries()
		for _, e := range shown {
			if k := slices.IndexFunc(e.Currencies, func(c locale.Currency) bool { return c.Until > 0 }); k >= 0 {
				return e.Currencies[k], e.CurrencyCode()
			}
		}
	}
	return former, ""
}

// withChangeover returns h with the currency that was legal tender in the document's year, if its country changed its
// currency and the document prints both or neither. The other currency is then only for information.
func (r *Page) withChangeover(h value.Hints) value.Hints {
	former, successor := r.origin.formerCurrency()
	prints := func(code string) bool {
		return slices.ContainsFunc(r.origin, func(rw originRow) bool { return rw.hasSignOf(code) })
	}
	if former.Code == "" || h.Year == 0 || h.Currency != former.Code && h.Currency != successor || prints(former.Code) != prints(successor) {
		return h
	}
	if h.Currency, r.informative = successor, former.Code; h.Year <= former.Until {
		h.Currency, r.informative = former.Code, successor
	}
	r.totalCurrencies = nil
	return h
}

func (r originRow) hasSignOf(currency string) bool {
	return slices.ContainsFunc(r.signs, func(s currencyMark) bool { return s.Value == currency })
}

// dropInformativeAmounts removes the amounts that a document repeats in a second currency during a changeover.
func (r *Page) dropInformativeAmounts(all []Candidate) []Candidate {
	if r.informative == "" {
		return all
	}
	return slices.DeleteFunc(all, func(c Candidate) bool {
		rw := r.origin[c.Row]
		return c.Type == doc.Money && (c.Currency == r.informative || rw.hasSignOf(r.informative) && !rw.hasSignOf(r.Hints.Currency))
	})
}

// Limits for matching a label in another script despite OCR errors, in characters.
const (
	minFuzzyNonLatin      = 6
	nonLatinLettersPerErr = 12
)

// isNonLatinForm reports whether the normalised text form begins with a letter of another script than Latin.
func isNonLatinForm(form string) bool {
	first, _ := utf8.DecodeRuneInString(form)
	return locale.IsNonLatin(first)
}

// lookupNonLatin is like lookup for a text in another script that is no exact label. An East Asian label must be exact,
// because one character reverses its meaning: 税込 includes the tax, and 税抜 does not.
func (x *LabelIndex) lookupNonLatin(s string) (found []Label, sim float64) {
	length := utf8.RuneCountInString(s)
	if length < minFuzzyNonLatin || strings.ContainsFunc(s, locale.IsEastAsian) || value.HasDigit(s) {
		return nil, 0
	}
	best := 1 + length/nonLatinLettersPerErr
	for _, l := range x.nonLatin {
		if value.Abs(len(l.Form)-len(s)) > best*utf8.UTFMax || l.Form[0] != s[0] {
			continue
		}
		if d := value.Distance(s, l.Form, best); d < best {
			best, found = d, []Label{l}
		} else if d == best {
			found = append(found, l)
		}
	}
	return found, 1 - float64(best)/float64(length)
}

// maxTranslationWords is the maximum number of tokens in the translation of a label.
const maxTranslationWords = 7

// withTranslations extends each label in another script over its translation in Latin letters, as in "Số (No.):". It
// removes the matches within the translation, which is often less exact than the label.
func withTranslations(r *layout.Row, all []LabelMatch) []LabelMatch {
	if len(all) == 0 || !locale.HasNonLatin(r.Text) {
		return all
	}
	var translations []layout.Span
	for i, m := range all {
		if end := translationEnd(r, m.At); end > m.At.To && m.Sim == 1 {
			all[i].At.To, all[i].Edge = end, true
			translations = append(translations, layout.Span{From: m.At.To, To: end})
		}
	}
	return slices.DeleteFunc(all, func(m LabelMatch) bool { return slices.ContainsFunc(translations, m.At.Within) })
}

// translationEnd returns the index of the token after the translation that follows the label at, or 0. A translation is
// in brackets, follows a slash or ends with a colon.
func translationEnd(r *layout.Row, at layout.Span) int {
	cell, last := r.CellOf(at.To-1), r.Tokens[at.To-1].Text
	if at.To == cell.To || strings.ContainsAny(last, ":)") || !locale.HasNonLatin(r.TextOf(at)) {
		return 0
	}
	opening := r.Tokens[at.To].Text[0]
	for k := at.To; k < min(cell.To, at.To+maxTranslationWords); k++ {
		text := r.Tokens[k].Text
		if value.HasDigit(text) || locale.HasNonLatin(text) {
			return 0
		}
		if strings.HasSuffix(text, ":") && k > at.To || opening == '(' && strings.Contains(text, ")") || opening == '/' && k+1 == cell.To {
			return k + 1
		}
	}
	return 0
}
