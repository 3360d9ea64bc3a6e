package identity

import (
	"iter"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Probe holds the hashes with which to search stored identities for one invoice.
//
// A stored identity may cover the buyer's number in place of the supplier's, and cannot be computed again after an
// erasure. That number finds an invoice with the same date, total and number. It gives a weak match only together with
// the supplier's name, because the invoices of different suppliers share it.
type Probe struct {
	// Hashes holds the hashes that match on their own.
	Hashes Identity
	// The weak hashes of names and of buyerNumbers match only together.
	names, buyerNumbers Identity
}

// Merge returns the hashes of both probes.
func (p Probe) Merge(other Probe) Probe {
	return Probe{Union(p.Hashes, other.Hashes), Union(p.names, other.names), Union(p.buyerNumbers, other.buyerNumbers)}
}

// Probe returns the probe for the document r, whose identity is id. masterData may be nil.
func (h *Hasher) Probe(r doc.Record, id Identity, masterData *masterdata.MasterData) Probe {
	if !isInvoice(r) {
		return Probe{Hashes: id}
	}
	v := valuesOf(r.Result)
	var p Probe
	for _, number := range buyerNumbers(r.Result, masterData) {
		p.buyerNumbers = append(p.buyerNumbers, h.bySupplier(v, taxIDHash, number, 0)...)
	}
	p.names = h.bySupplier(v, nameHash, h.nameKey(v.Vendor), 0)
	if !masterData.IdentifiesSeller(v.TaxID, v.Vendor) {
		id = Union(id.Strong(), p.names)
	}
	p.Hashes = Union(id, p.buyerNumbers.Strong())
	return p
}

// buyerNumbers returns the forms of the numbers that an earlier extraction of an invoice may have mistaken for the
// seller's: those of the buyer, and the shared numbers.
func buyerNumbers(r *doc.Result, masterData *masterdata.MasterData) []string {
	buyers := masterData.Companies()
	if c := masterData.CompanyByName(r.Company); c != nil {
		buyers = []masterdata.Company{*c}
	}
	var forms []string
	for _, c := range buyers {
		for _, number := range slices.Concat(c.VAT, c.Numbers) {
			forms = append(forms, masterdata.NumberForms(number, c.Country)...)
		}
	}
	for _, number := range slices.Concat(r.Values("buyer_vat_id"), masterData.SharedNumbers()) {
		forms = append(forms, masterdata.NumberForms(number, value.VATCountry(r.Facts().TaxID))...)
	}
	slices.Sort(forms)
	return slices.Compact(forms)
}

// Weak yields the invoices that have the same supplier, number and year as the one with the given probe. It may yield
// an invoice repeatedly.
func (x *Index) Weak(p Probe) iter.Seq[int] {
	found, named := slices.Collect(x.find(p.Hashes, weak)), slices.Collect(x.find(p.names, weak))
	for invoice := range x.find(p.buyerNumbers, weak) {
		if slices.Contains(named, invoice) {
			found = append(found, invoice)
		}
	}
	return slices.Values(found)
}

// Filter finds the identities that any of several probes may match. The zero value has no probes.
type Filter struct{ hashes map[Hash]bool }

// Add enters a probe.
func (f *Filter) Add(p Probe) {
	if f.hashes == nil {
		f.hashes = map[Hash]bool{}
	}
	for _, h := range slices.Concat(p.Hashes, p.names, p.buyerNumbers) {
		f.hashes[h&^allFlags] = true
	}
}

// MayMatch reports whether an Index could find id for one of the probes.
func (f *Filter) MayMatch(id Identity) bool {
	return slices.ContainsFunc(id, func(h Hash) bool { return f.hashes[h&^allFlags] })
}
