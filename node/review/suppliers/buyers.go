package suppliers

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/store/setting"
)

// When a reviewer accepts an invoice that is addressed to another company, the answer also holds for later invoices
// with the same buyer. The answers are part of the history of finished invoices, so undo, rejection and erasure
// withdraw them. An answer names the organisation's company for which the buyer counts in exports.

// buyerAnswer is a reviewer's acknowledgement of the buyer on a finished invoice.
type buyerAnswer struct {
	addressee
	document doc.ID
	company  string // see doc.Acknowledgement.Company
	by       string
	at       time.Time
}

// addressee is the buyer of an invoice, with the field that shows it to be another company.
type addressee struct{ field, name, vat string }

// addresseeOf returns the buyer of an invoice whose finding concerns the given field.
func addresseeOf(res *doc.Result, field string) addressee {
	return addressee{field, clip(fieldValue(res, fieldBuyerName)), clip(fieldValue(res, fieldBuyerVAT))}
}

// key returns the key under which the history indexes answers about a.
func (a addressee) key() string {
	if a.field == fieldBuyerVAT {
		return vatKey + masterdata.VATKey(a.vat)
	}
	return namedKey + value.Squash(a.name)
}

// ownCompany returns the name of the organisation's company that a names together with another VAT ID, or "". An
// answer about such a buyer holds for all suppliers.
func (a addressee) ownCompany(companies []masterdata.Company) string {
	at := slices.IndexFunc(companies, func(c masterdata.Company) bool { return a.field == fieldBuyerVAT && namesCompany(a.name, c) })
	if at < 0 {
		return ""
	}
	return companies[at].Name
}

// CompanyFor returns the name of the organisation's company for which the buyer of r counts if it is remembered: the
// company that the invoice names or shows a number of, or else the only company. Otherwise it returns "". The customer
// on an outgoing invoice counts for no company.
func (b *Service) CompanyFor(r doc.Record) string {
	f, companies := b.foreignBuyer(r), b.Companies()
	if f == nil {
		return ""
	}
	seller := r.Result.Facts()
	isSeller := func(c masterdata.Company) bool { return c.MatchesName(seller.Vendor) || c.HasNumber(seller.TaxID) }
	switch named := addresseeOf(r.Result, f.Name).ownCompany(companies); {
	case named != "":
		return named
	case slices.ContainsFunc(companies, isSeller):
		return ""
	case len(companies) == 1:
		return companies[0].Name
	case extractedForOwn(r.Result, companies):
		return r.Result.Company
	}
	return ""
}

// buyerAnswerOf returns the answer on the finished invoice r that later invoices inherit, or nil.
func buyerAnswerOf(r doc.Record) *buyerAnswer {
	if r.Safeguards == nil {
		return nil
	}
	for _, a := range slices.Backward(r.Safeguards.Acknowledged) {
		if a.Code != doc.ReasonOtherCompany || !a.Remember || a.Value == "" {
			continue
		}
		for _, field := range []string{fieldBuyerVAT, fieldBuyerName} {
			if fieldValue(r.Result, field) == a.Value { // otherwise the buyer has since been corrected
				return &buyerAnswer{addresseeOf(r.Result, field), r.ID, a.Company, a.By, a.At}
			}
		}
	}
	return nil
}

// setBuyerAnswer replaces the answer of the invoice id. old and next may be nil. The caller must hold h.mu.
func (h *history) setBuyerAnswer(id doc.ID, old, next *buyerAnswer) {
	if old != nil {
		key := old.key()
		if h.buyers[key] = slices.DeleteFunc(h.buyers[key], func(a *buyerAnswer) bool { return a.document == id }); len(h.buyers[key]) == 0 {
			delete(h.buyers, key)
		}
	}
	if next != nil {
		h.buyers[next.key()] = append(h.buyers[next.key()], next)
	}
}

// forgottenAnswers identifies the answers that a user has removed, by document and time. A later answer on the same
// document counts again.
type forgottenAnswers map[doc.ID]time.Time

// storedForgotten returns the removed answers in the control state.
func (b *Service) storedForgotten() setting.Setting[forgottenAnswers] {
	return setting.New[forgottenAnswers](b.cfg.State, stateKind, keyForgottenBuyers)
}

// currentAnswers returns the answers that no user has removed and whose company still exists, newest first.
func (d *directory) currentAnswers(all []*buyerAnswer) []*buyerAnswer {
	all = slices.DeleteFunc(slices.Clone(all), func(a *buyerAnswer) bool {
		at, forgotten := d.forgotten[a.document]
		isItsCompany := func(c masterdata.Company) bool { return c.Name == a.company }
		return forgotten && at.Equal(a.at) || a.company != "" && !slices.ContainsFunc(d.companies, isItsCompany)
	})
	slices.SortFunc(all, func(a, b *buyerAnswer) int { return cmp.Or(b.at.Compare(a.at), cmp.Compare(a.document, b.document)) })
	return all
}

// rememberedAnswer returns the answer on another invoice that settles the finding about the buyer of r, or nil.
// field is the field that the finding concerns.
func (b *Service) rememberedAnswer(r doc.Record, field string) (found *buyerAnswer) {
	buyer := addresseeOf(r.Result, field)
	b.read(b.known.Load(), func(d *directory) {
		answers := d.currentAnswers(d.history.buyers[buyer.key()])
		if len(answers) == 0 {
			return
		}
		company, supplier := buyer.ownCompany(d.companies), d.sameSupplier(d.profileOf(observe(r)))
		for _, a := range answers {
			if a.document == r.ID || a.vat != "" && buyer.vat != "" && !masterdata.SameNumber(a.vat, buyer.vat) {
				continue
			}
			if company != "" && company == a.ownCompany(d.companies) || slices.Contains(supplier, d.history.byDoc[a.document]) {
				found = a
				return
			}
		}
	})
	return found
}

// inheritBuyerAnswer records on r the remembered answer that settles the finding about its buyer, in place of any
// that r inherited before. Exports treat r like an invoice whose finding a reviewer acknowledged.
func (b *Service) inheritBuyerAnswer(r *doc.Record) {
	var s doc.Safeguards
	if r.Safeguards != nil {
		s = *r.Safeguards
	}
	s.Acknowledged = slices.DeleteFunc(slices.Clone(s.Acknowledged), func(a doc.Acknowledgement) bool { return a.RememberedFrom != "" })
	if f := b.foreignBuyer(*r); f != nil {
		answered := slices.ContainsFunc(s.Acknowledged, func(a doc.Acknowledgement) bool {
			return a.Code == doc.ReasonOtherCompany && a.Value == f.Value
		})
		if a := b.rememberedAnswer(*r, f.Name); a != nil && !answered {
			s.Acknowledged = append(s.Acknowledged, doc.Acknowledgement{
				Code: doc.ReasonOtherCompany, Value: f.Value, By: a.by, At: a.at, Company: a.company, RememberedFrom: a.document,
			})
		}
	}
	if r.Safeguards != nil || len(s.Acknowledged) > 0 {
		r.Safeguards = &s
	}
}

// buyerGroup is a remembered buyer with all answers that accept it.
type buyerGroup struct {
	doc.RememberedBuyer
	answers []*buyerAnswer
}

// buyerGroups returns the remembered buyers, the most recently accepted first.
func (b *Service) buyerGroups() (groups []*buyerGroup) {
	type groupKey struct{ buyer, vat, company, supplier string }
	byKey := map[groupKey]*buyerGroup{}
	b.read(b.known.Load(), func(d *directory) {
		for _, a := range d.currentAnswers(slices.Concat(slices.Collect(maps.Values(d.history.buyers))...)) {
			p := d.history.byDoc[a.document]
			key := groupKey{buyer: a.key(), company: a.ownCompany(d.companies)}
			buyer := doc.RememberedBuyer{Document: a.document, Name: a.name, VATID: a.vat, Company: a.company, By: a.by, At: a.at}
			if key.company == "" {
				if p.id == "" {
					continue // no later invoice can have the same supplier
				}
				key.supplier, key.vat = d.owner(p), masterdata.VATKey(a.vat)
				buyer.Supplier, buyer.SupplierName = key.supplier, cmp.Or(p.name, p.vat)
			}
			if byKey[key] == nil {
				byKey[key] = &buyerGroup{RememberedBuyer: buyer}
				groups = append(groups, byKey[key])
			}
			byKey[key].answers = append(byKey[key].answers, a)
		}
	})
	return groups
}

// RememberedBuyers returns the buyers that reviewers have accepted for later invoices, the most recent first.
func (b *Service) RememberedBuyers() []doc.RememberedBuyer {
	out := []doc.RememberedBuyer{}
	for _, g := range b.buyerGroups() {
		out = append(out, g.RememberedBuyer)
	}
	return out
}

// ForgetBuyer removes the remembered buyer that a reviewer accepted on the given document, so that the next invoice
// to this buyer waits for review. Finished invoices are unchanged. Errors: NotFound, Conflict, Unavailable.
func (b *Service) ForgetBuyer(ctx context.Context, document doc.ID) error {
	for _, g := range b.buyerGroups() {
		if !slices.ContainsFunc(g.answers, func(a *buyerAnswer) bool { return a.document == document }) {
			continue
		}
		err := b.storedForgotten().Update(ctx, func(old forgottenAnswers, _ uint64, decodeErr error) (forgottenAnswers, error) {
			next := forgottenAnswers{}
			maps.Copy(next, old)
			for _, a := range g.answers {
				next[a.document] = a.at
			}
			return next, decodeErr
		})
		if err != nil {
			return err
		}
		return b.reloadSuppliers(ctx)
	}
	return doc.Errorf(doc.NotFound, "no buyer is remembered from document %s: it may have been removed already", document)
}
