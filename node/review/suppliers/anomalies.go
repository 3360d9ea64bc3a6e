package suppliers

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// The invoice fields that are compared with the supplier's history.
const (
	numberField = "invoice_number"
	netField    = "net_total"
	taxField    = "tax_total"
	grossField  = "gross_total"
	dueField    = "due_total"
)

// Anomalies compares the invoice r with the finished invoices of its supplier, and returns a reason for review for
// each habit that r breaks. The cost does not depend on the number of suppliers or invoices.
func (b *Service) Anomalies(r doc.Record) []doc.ReviewReason {
	if r.Result == nil || r.Result.Type != doc.TypeBooked {
		return nil
	}
	own := traitsOf(r)
	var usual habits
	var unchanged bool
	b.read(b.known.Load(), func(d *directory) {
		finishedAs := d.history.byDoc[r.ID]
		for _, p := range d.sameSupplier(d.profileOf(observe(r))) {
			usual.merge(p.habits, own.year)
			if p == finishedAs {
				usual.count(p.invoices[r.ID].traits, -1)
			}
		}
		// Reprocessing does not reopen a finished invoice, which may have been paid, unless it is now read differently.
		if finishedAs != nil {
			unchanged = finishedAs.invoices[r.ID].traits == own
		}
	})
	if unchanged || !own.compared || usual.invoices == 0 || isEInvoice(r.Result) {
		return nil
	}
	return usual.anomalies(own, r.Result)
}

// isEInvoice reports whether the amounts of an invoice come from structured data, and so cannot have been misread.
func isEInvoice(res *doc.Result) bool {
	f := res.Field(res.FactField("gross"))
	return f != nil && f.Source == doc.FromXML
}

// anomalies returns the reasons for review that follow from comparing an invoice, which has the traits t, with h.
func (h habits) anomalies(t traits, res *doc.Result) []doc.ReviewReason {
	var out []doc.ReviewReason
	add := func(code doc.ReasonCode, field string) {
		out = append(out, doc.ReviewReason{Code: code, Field: field, Value: clip(fieldValue(res, field))})
	}
	switch {
	case !t.taxed && h.taxed == h.invoices:
		add(doc.ReasonMissingTax, taxField)
	case t.taxed && !t.balanced && h.balanced == h.invoices:
		add(doc.ReasonUnusualAmounts, netField)
	}
	if h.isUnusualDue(t) && !isDueExplained(res) {
		if strings.HasPrefix(fieldValue(res, grossField), "-") {
			add(doc.ReasonUnusualAmounts, grossField)
		} else {
			add(doc.ReasonUnusualAmounts, dueField)
		}
	}
	if h.isUnusualNumber(t) {
		add(doc.ReasonUnusualNumber, numberField)
	}
	return out
}

// isDueExplained reports whether the amount due follows from the total as on the supplier's confirmed invoices. It then
// equals the total in one month and differs in the next.
func isDueExplained(res *doc.Result) bool {
	f := res.Field(dueField)
	return f != nil && accept.Has(*f, accept.UsualAmountDue)
}

// sameSupplier returns the profiles of the finished invoices from the supplier that p describes. A namesake with
// another VAT ID is another supplier. A bank account identifies the supplier only if nothing else does.
func (d *directory) sameSupplier(p *profile) []*profile {
	var out []*profile
	seen := map[string]bool{"": true}
	add := func(id string) {
		if !seen[id] {
			seen[id], out = true, append(out, d.profilesOf(id)...)
		}
	}
	add(d.owner(p))
	for _, key := range p.keys {
		if len(out) > 0 {
			break
		}
		for _, other := range d.profiles(key) {
			if id := d.owner(other); matches(key, p.supplier, other.supplier) && !d.hasOtherVAT(id, p) {
				add(id)
			}
		}
	}
	return out
}

// hasOtherVAT reports whether the supplier with the given ID is known by VAT IDs, and p has a different one.
func (d *directory) hasOtherVAT(id string, p *profile) bool {
	e := d.combine(id, d.profilesOf(id))
	return e != nil && differentVAT(e.Identity, p.supplier.Identity)
}
