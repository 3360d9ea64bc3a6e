package lesson

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// vendorIdentifiers returns the VAT IDs, IBANs, phone numbers and similar identifiers by which the document's
// vendor can be recognised. It omits your organisation's own identifiers and those in the buyer's address. A
// buyer's identifier can still slip through if it is in neither group; see mismatchScore.
func (r *Reader) vendorIdentifiers() []string {
	seen := map[string]bool{}
	for _, c := range r.Page.Candidates {
		kind := identifierKinds[c.Type]
		if kind == "" || r.Page.Site.CompanyByIdentifier(site.Identifier{Kind: kind, Value: c.Value}) != nil || r.Choices.Party.IsInBuyerAddress(r.Page.Layout.Rows[c.Row], c.At) {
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

// identifierKinds maps the field types that identify a vendor to their site.Kind.
var identifierKinds = map[doc.FieldType]site.Kind{doc.IBAN: site.ByAccount, doc.VATID: site.ByVAT, doc.Phone: site.ByPhone, doc.Email: site.ByDomain}

// matchVendor returns the known vendor that issued the document in r, or nil if there is no clear match. It picks
// the vendor that shares the most identifiers (VAT IDs, IBANs, phone numbers) with the document. Names in the
// letterhead count as identifiers too. name is the normalised vendor name that a reviewer confirmed, or "".
func (m *Memory) matchVendor(identifiers []string, r *Reader, name string) *VendorMemory {
	if m == nil || len(m.Vendors) == 0 {
		return nil
	}
	spread := map[string]int{} // number of vendors with each identifier
	for _, v := range m.Vendors {
		for k := range v.Marks {
			spread[k]++
		}
	}
	for _, l := range r.Choices.Party.LetterheadLines() {
		text, _ := party.TrimName(l)
		for _, k := range []string{"name " + value.Fold(value.RepairName(text)), "name " + value.Fold(text)} {
			if !slices.Contains(identifiers, k) {
				identifiers = append(slices.Clip(identifiers), k)
			}
		}
	}
	var best *VendorMemory
	var top, next float64
	for _, v := range m.Vendors {
		var s float64
		named := false
		for _, k := range identifiers {
			if v.Marks[k] > 0 {
				s, named = s+1/float64(spread[k]), named || strings.HasPrefix(k, "name ")
			}
		}
		if !named && s <= v.mismatchScore(identifiers, name) {
			continue
		}
		if s > top {
			best, top, next = v, s, top
		} else {
			next = max(next, s)
		}
	}
	if top < minVendorScore || top-next < minVendorScore/2 {
		return nil
	}
	return best
}

// minVendorScore is the score that a matching vendor needs, with a lead of half as much over the next. An
// identifier shared by two vendors scores 0.5 for each, which is not enough.
const minVendorScore = 0.6

// Penalties for evidence against a vendor, in units of one matching identifier.
const (
	otherVATPenalty     = 2 // different VAT ID: a company has only one
	otherContactPenalty = 1 // different phone number, e-mail address or account
	otherNamePenalty    = 2
	otherVendorPenalty  = 1000 // different VAT ID and name
)

// mismatchScore rates how unlikely a document is to come from the vendor v, although they share some identifiers.
// A shared identifier may belong to the buyer, or to a bank that collects for many vendors. The score rises if
// identifiers has a different VAT ID, IBAN, phone number or e-mail address from those of v. It also rises if name,
// the vendor name on the document, differs.
func (v *VendorMemory) mismatchScore(identifiers []string, name string) (n float64) {
	otherVAT := false
	for ft, weight := range map[doc.FieldType]float64{doc.VATID: otherVATPenalty, doc.IBAN: otherContactPenalty, doc.Phone: otherContactPenalty, doc.Email: otherContactPenalty} {
		own, others := false, false
		for k := range v.Marks {
			own = own || strings.HasPrefix(k, string(ft)+" ") && !slices.Contains(identifiers, k)
		}
		for _, k := range identifiers {
			others = others || strings.HasPrefix(k, string(ft)+" ") && v.Marks[k] == 0
		}
		if own && others {
			n += weight
			otherVAT = otherVAT || ft == doc.VATID
		}
	}
	switch {
	case name == "" || v.matchesName(name):
	case otherVAT:
		return otherVendorPenalty
	default:
		n += otherNamePenalty
	}
	return n
}

// matchesName reports whether name contains, is contained in or closely resembles a confirmed name of v. It also
// returns true if v has no confirmed name.
func (v *VendorMemory) matchesName(name string) bool {
	some := false
	for k := range v.Marks {
		if own, ok := strings.CutPrefix(k, "name "); ok {
			some = true
			a, b := value.Squash(own), value.Squash(name)
			if strings.Contains(a, b) || strings.Contains(b, a) || value.Distance(a, b, len(a)/4) <= len(a)/4 {
				return true
			}
		}
	}
	return !some
}
