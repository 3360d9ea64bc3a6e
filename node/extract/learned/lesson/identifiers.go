package lesson

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// amountForm matches amounts that also have the form of a phone number: 1250.00, 1 250.00, or a row such as 2 62.50 125.00.
var amountForm = pattern.New(`^\(?[1-9][\d ]*\.\d\d( [\d ]+\.\d\d)*$`)

// vendorIdentifiers returns the VAT IDs, IBANs, phone numbers and similar identifiers by which the document's
// vendor can be recognised. It omits your organisation's own identifiers and those in the buyer's address. A
// buyer's identifier can still slip through if it is in neither group; matching allows for that.
func (r *Reader) vendorIdentifiers() []string {
	seen := map[string]bool{}
	for _, c := range r.Page.Candidates {
		kind := identifierKinds[c.Type]
		if kind == "" || r.Page.Site.CompanyByIdentifier(masterdata.Identifier{Kind: kind, Value: c.Value}) != nil || r.Choices.Party.IsInBuyerAddress(r.Page.Layout.Rows[c.Row], c.At) {
			continue
		}
		if c.Type == doc.Phone && amountForm.MatchString(strings.TrimSpace(c.Raw)) {
			continue
		}
		if d, l := value.Counts(c.Value); d >= 6 || c.Type == doc.Email && l >= 6 {
			seen[string(c.Type)+" "+value.Squash(c.Value)] = true
		}
	}
	for _, l := range r.Choices.Party.LetterheadLines() {
		if r.Choices.Party.IsInBuyerAddress(l.Row, l.At) {
			continue
		}
		for _, w := range strings.Fields(l.Text) { // registration numbers: 123456-X, 000123456789
			q := value.Squash(w)
			if d, n := value.Counts(q); d >= 5 && n <= 2 && !value.CentsForm.MatchString(w) && len(value.FindDates(w, value.Hints{})) == 0 {
				seen["number "+q] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(seen))
}

// sellerMarkFilter returns a function that reports whether an identifier in the form of template.MarkOf can identify
// the named supplier.
func sellerMarkFilter(masterData *masterdata.MasterData) func(mark, supplier string) bool {
	owners := map[string]masterdata.Company{} // a mark keeps only the end of a long identifier
	for _, c := range masterData.Companies() {
		for _, identifier := range slices.Concat(c.VAT, c.Numbers, c.Phones, c.Accounts) {
			owners[template.MarkOf(identifier)] = c
		}
	}
	return func(mark, supplier string) bool {
		if c, own := owners[mark]; own {
			return c.MatchesName(supplier)
		}
		return masterData.IdentifiesSeller(mark, supplier)
	}
}

// identifierKinds maps the field types that identify a vendor to their masterdata.Kind.
var identifierKinds = map[doc.FieldType]masterdata.Kind{doc.IBAN: masterdata.ByAccount, doc.VATID: masterdata.ByVAT, doc.Phone: masterdata.ByPhone, doc.Email: masterdata.ByDomain}
