package split

import (
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// This file recognises the page of another organisation.

// Limits on the name in a letterhead.
const (
	bannerRows     = 3 // rows at the top of a page that may have the name
	minNameLetters = 4
	maxNameWords   = 7
)

// letterhead is what a page shows of the organisation that issued it.
type letterhead struct {
	// issuer is the name that extraction chooses, which on an unknown page may be any heading. isIdentified reports
	// whether a legal form or other evidence than an address shows that issuer is an organisation.
	issuer       string
	isIdentified bool
	street       string // the squashed street of the issuer's address
	account      string // the squashed VAT ID or bank account

	banner   string // the first name at the top of the page
	isLarge  bool   // banner is in large type
	hasTitle bool   // the page has a heading in large type besides banner
}

// partiesType is invoiceType with only the parties and the bank account. Amounts and tables take longest to extract.
var partiesType = sync.OnceValue(func() doc.Type {
	t := invoiceType()
	t.Fields = slices.DeleteFunc(slices.Clone(t.Fields), func(f doc.FieldSpec) bool {
		return f.Role().Party() == doc.PartyNone && f.Type != doc.IBAN
	})
	return doc.Type{Name: t.Name, Title: t.Title, Keywords: t.Keywords, Fields: t.Fields, Needed: t.Needed, Kind: t.Kind}
})

// readLetterhead returns the letterhead of a page. It is slow, so call it only for the pages that need it.
func readLetterhead(page *detect.Page) letterhead {
	result := doc.Result{Fields: fields.Pick(doc.Reading{Pages: page.Text.Pages}, partiesType())}
	h := letterhead{account: readDetails(result).issuer}
	if f := result.Field("seller_name"); f != nil {
		h.issuer = f.Value
		h.isIdentified = f.Accepted || isNameLike(f.Value) && masterdata.HasLegalForm(f.Value)
	}
	if f := result.Field("seller_street"); f != nil && isNameLike(h.issuer) && result.Field("seller_postcode") != nil {
		h.street = value.Squash(f.Value)
	}
	for _, row := range page.Text.Rows[:min(bannerRows, len(page.Text.Rows))] {
		for _, cell := range row.Cells {
			if text := row.TextOf(cell); h.banner == "" && isNameLike(text) && float64(row.Box[1]) < letterheadEnd*float64(page.Text.Pages[0].Height) {
				h.banner = text
			}
		}
	}
	for _, l := range page.Headings.Lines {
		h.isLarge = h.isLarge || l.IsLarge() && l.Text == h.banner
		h.hasTitle = h.hasTitle || l.IsLarge() && l.Text != h.banner
	}
	return h
}

// isHeadedAsEnclosure reports whether a page is headed as terms, a timesheet, a payment slip or the like.
func isHeadedAsEnclosure(page *detect.Page) bool {
	top := page.Text.Rows[:min(bannerRows, len(page.Text.Rows))]
	return page.IsAppendix() || slices.ContainsFunc(top, func(row *layout.Row) bool { return namesEnclosure(row.Text) }) ||
		slices.ContainsFunc(page.Headings.Lines, func(l *heading.Line) bool { return namesEnclosure(l.Text) })
}

// findTitleAtTop returns the first heading in large type among the first rows of a page, or "".
func findTitleAtTop(page *detect.Page) string {
	top := page.Text.Rows[:min(bannerRows, len(page.Text.Rows))]
	for _, l := range page.Headings.Lines {
		if l.IsLarge() && slices.ContainsFunc(top, func(row *layout.Row) bool { return strings.Contains(row.Text, l.Text) }) {
			return l.Text
		}
	}
	return ""
}

// namesEnclosure reports whether line is the heading of a page that suppliers enclose with their documents.
func namesEnclosure(line string) bool {
	return len(strings.Fields(line)) <= maxNameWords && (locale.Has("enclosures", line) || locale.Has("payment slips", line))
}

// isNameLike reports whether text is written like a name, and not like a label, a numbered clause or a sentence.
func isNameLike(text string) bool {
	words := strings.Fields(text)
	if len(words) > maxNameWords || !value.HasLetters(text, minNameLetters) || strings.Contains(text, ":") || !value.HasLetters(words[0], 1) {
		return false
	}
	return masterdata.HasLegalForm(text) || !value.HasDigit(text) && !slices.ContainsFunc(words, func(w string) bool {
		first, _ := utf8.DecodeRuneInString(w)
		return unicode.IsLower(first) && value.HasLetters(w, minNameLetters) // shorter words link the parts of a name
	})
}

// isOf reports whether name is, or is a short form of, a name in h.
func (h letterhead) isOf(name string) bool {
	return masterdata.RelatedNames(name, h.issuer) || masterdata.RelatedNames(name, h.banner)
}

// mentions reports whether the text of id has the given name, with or without its legal form.
func (id identity) mentions(name string) bool {
	key := masterdata.NameKey(name)
	return len(key) >= minNameLetters && strings.Contains(masterdata.NameKey(id.text), key)
}

// isOfOtherOrganisation reports whether another organisation issued page than the document id, whose letterhead is own.
func (id identity) isOfOtherOrganisation(page printedPage, own letterhead) bool {
	h, namesIssuer := page.letterhead(), page.id.mentions(own.issuer)
	name, isIdentified := h.issuer, h.isIdentified || h.street != "" && !id.prints(h.street)
	isPaymentSlip := namesIssuer && id.total() > 0 && page.id.printsAmount(id.total()) // a slip may have a bank's letterhead
	if isPaymentSlip || id.prints(h.account) || own.isOf(h.banner) && (h.isLarge || !isIdentified) {
		return false
	}
	if !isIdentified || h.isLarge && masterdata.HasLegalForm(h.banner) { // an order names its supplier below the letterhead
		name, isIdentified = h.banner, masterdata.HasLegalForm(h.banner)
	}
	switch {
	case name == "" || own.isOf(name):
		return false
	case id.mentions(name): // a supplier's own page may begin with the name of the buyer or a bank, but not in large type
		return isIdentified && name == h.banner && h.isLarge && !page.isEnclosure && own.issuer != ""
	case page.isEnclosure:
		return isIdentified && !namesIssuer && !page.id.prints(id.number)
	case isIdentified:
		return true
	case page.id.prints(id.number):
		return false
	}
	// Without an address or a legal form, the name may as well be a heading.
	if locale.Has("company words", name) || locale.Has("trades", name) {
		return h.hasTitle || h.isLarge && !namesIssuer
	}
	return h.isLarge && h.hasTitle && !namesIssuer
}
