package masterdata

import (
	"cmp"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// Sender is the supplier that matches the identifiers in a document.
type Sender struct {
	*Supplier      // nil if no known supplier matches
	By        int  // index of the strongest match among the identifiers passed to Site.Sender
	Proven    bool // the match needs no review; otherwise it is a suggestion
}

// evidence records which identifiers in a document match one supplier.
type evidence struct {
	// the supplier's position in the supplier list
	at              int32
	by              int           // index of the strongest matching Identifier
	kinds           map[Kind]bool // the kinds of identifier that match
	hasUniqueNumber bool          // a VAT number or labelled company number matches
}

// isConclusive reports whether enough identifiers match to accept the supplier as a document's sender. A VAT
// number or labelled company number is enough by itself. So are any two of bank account, telephone number, domain
// and company number. The name is enough together with one of those four or with the postcode.
func (e *evidence) isConclusive() bool {
	keys := 0
	for _, k := range []Kind{ByAccount, ByPhone, ByDomain, ByNumber} {
		if e.kinds[k] {
			keys++
		}
	}
	return e.hasUniqueNumber || keys > 1 || e.kinds[ByName] && (keys > 0 || e.kinds[ByPostcode])
}

// weight returns the strength of the evidence, for ranking suppliers.
func (e *evidence) weight() int {
	n := len(e.kinds)
	if e.hasUniqueNumber {
		n += uniqueNumberWeight
	}
	return n
}

const uniqueNumberWeight = 3

// kindsByStrength lists the kinds of identifier, strongest evidence first.
var kindsByStrength = []Kind{ByVAT, ByNumber, ByAccount, ByDomain, ByPhone, ByName, ByPostcode}

// Sender returns the supplier that best matches the identifiers found in a document. It ignores the organisation's
// own identifiers, shared numbers and the buyer's address. If two suppliers match equally well, it returns no supplier.
func (s *MasterData) Sender(identifiers []Identifier) Sender {
	if s == nil || len(s.suppliers) == 0 && s.base == nil {
		return Sender{}
	}
	found := map[int32]*evidence{}
	var vats, postcodes []string // normalised values in the document, other than the buyer's
	for i, m := range identifiers {
		if m.Buyer || s.CompanyByIdentifier(m) != nil || m.isNumber() && s.IsSharedNumber(m.Value) {
			continue
		}
		if m.Kind == ByVAT {
			vats = append(vats, VATKey(m.Value))
		} else if m.Kind == ByPostcode && m.key() != "" {
			postcodes = append(postcodes, m.key())
		}
		for _, at := range s.findSuppliers(m) {
			e := found[at]
			if e == nil {
				e = &evidence{at: at, by: i, kinds: map[Kind]bool{}}
				found[at] = e
			}
			e.kinds[m.Kind] = true
			e.hasUniqueNumber = e.hasUniqueNumber || m.Kind == ByVAT || m.Kind == ByNumber && m.Captioned
			if slices.Index(kindsByStrength, m.Kind) < slices.Index(kindsByStrength, identifiers[e.by].Kind) {
				e.by = i
			}
		}
	}
	for _, e := range found {
		if slices.Contains(postcodes, Identifier{Kind: ByPostcode, Value: s.supplierAt(e.at).Postcode}.key()) {
			e.kinds[ByPostcode] = true
		}
	}
	return s.bestMatch(slices.Collect(maps.Values(found)), vats)
}

// bestMatch picks the supplier that most likely sent a document. candidates holds the matching identifiers of each
// possible supplier. It returns a zero Sender if there are no candidates or the best two are tied. vats holds the
// VAT numbers in the document. The best supplier is also rejected if the document shows a different VAT number
// from the supplier's country instead of its own.
func (s *MasterData) bestMatch(candidates []*evidence, vats []string) Sender {
	if len(candidates) == 0 {
		return Sender{}
	}
	slices.SortFunc(candidates, func(a, b *evidence) int { return cmp.Or(b.weight()-a.weight(), int(a.at-b.at)) })
	best, supplier := candidates[0], s.supplierAt(candidates[0].at)
	var next *evidence
	for _, e := range candidates[1:] {
		if o := s.supplierAt(e.at); isSameSupplier(supplier, o) { // a duplicate entry in the supplier list
			supplier.mergeEntry(o)
		} else if next == nil {
			next = e
		}
	}
	out := Sender{Supplier: &supplier, By: best.by}
	if next != nil {
		switch lead := best.weight() - next.weight(); {
		case lead == 0: // several companies share the number or name
			return Sender{}
		case next.hasUniqueNumber && lead < 2 && !shareVAT(supplier, s.supplierAt(next.at)):
			return out // the document has numbers of both suppliers
		}
	}
	if !best.kinds[ByVAT] && supplier.hasConflictingVAT(vats) {
		return Sender{}
	}
	out.Proven = best.isConclusive()
	return out
}

// isSameSupplier reports whether two entries of the supplier list are the same company.
func isSameSupplier(a, b Supplier) bool {
	return SameName(a.Name, b.Name) && (shareVAT(a, b) || len(a.VAT)+len(b.VAT) == 0 && a.Postcode == b.Postcode)
}

// shareVAT reports whether two suppliers have a VAT number in common.
func shareVAT(a, b Supplier) bool {
	return slices.ContainsFunc(a.VAT, func(v string) bool { return slices.Contains(b.VAT, v) })
}

// hasConflictingVAT reports whether a document shows a VAT number that contradicts the supplier's. vats holds the
// document's VAT numbers. A number contradicts if it is from the same country as one of the supplier's numbers but
// differs from it. The document is then from a sister company, which may share the name, telephone number and
// domain.
func (s Supplier) hasConflictingVAT(vats []string) bool {
	return slices.ContainsFunc(s.VAT, func(own string) bool {
		return slices.ContainsFunc(vats, func(v string) bool { return v != VATKey(own) && value.VATCountry(v) == value.VATCountry(own) })
	})
}

// CompanyByIdentifier returns the organisation's own company that has the identifier m, or nil.
func (s *MasterData) CompanyByIdentifier(m Identifier) *Company {
	if s == nil {
		return nil
	}
	if own := s.own.find(m); len(own) > 0 {
		return &s.companies[own[0].at]
	}
	if m.isNumber() {
		return s.CompanyByNumber(m.Value)
	}
	return nil
}

// IsOwnCompany reports whether the supplier x is one of the organisation's own companies, matched by number, bank
// account, or name and postcode.
func (s *MasterData) IsOwnCompany(x Supplier) bool {
	return len(s.Companies()) > 0 && slices.ContainsFunc(x.identifiers(), func(m Identifier) bool {
		c := s.CompanyByIdentifier(m)
		return c != nil && (m.Kind == ByVAT || m.Kind == ByNumber || m.Kind == ByAccount || m.Kind == ByName && (x.Postcode == "" || c.Postcode == "" || x.Postcode == c.Postcode))
	})
}

// CompanyByName returns the organisation's own company whose name matches name, or nil.
func (s *MasterData) CompanyByName(name string) *Company {
	for i := range s.Companies() {
		if s.companies[i].MatchesName(name) {
			return &s.companies[i]
		}
	}
	return nil
}
