// Package choices collects the candidate values of each field from the specialised finders and ranks them by
// rule-based scores, best first.
package choices

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/forms"
	"github.com/recto-edge/recto/node/extract/items"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/prose"
	"github.com/recto-edge/recto/node/extract/sums"
	"github.com/recto-edge/recto/node/extract/taxes"
)

// Reader finds the candidate values of fields on one page and caches them. It is not safe for concurrent use.
type Reader struct {
	Page *page.Page

	Party *party.Reader
	Taxes *taxes.Reader
	Items *items.Reader
	prose *prose.Reader
	Sums  *sums.Reader

	memo     map[int][]page.Scored     // see Of
	supports map[int]map[int64]float64 // see Support
}

// New returns a Reader for a page, with the finders that it delegates to.
func New(p *page.Page) *Reader {
	t := taxes.New(p)
	i := items.New(p, t)
	return &Reader{Page: p, Party: party.New(p), Taxes: t, Items: i, prose: prose.New(p), Sums: sums.New(p, t, i),
		memo: map[int][]page.Scored{}, supports: map[int]map[int64]float64{}}
}

// Of returns the ranked candidates of field i. The caller must not modify them.
func (r *Reader) Of(i int) []page.Scored {
	list, ok := r.memo[i]
	if !ok {
		list = r.candidatesFor(i, r.Page.Fields[i])
		r.memo[i] = list
	}
	return list
}

// candidatesFor ranks the candidates of one field with the finder that its type and hint select. The default is to
// rank by labels.
func (r *Reader) candidatesFor(i int, spec doc.FieldSpec) []page.Scored {
	if spec.Type == doc.Table || spec.Type == doc.Currency && len(spec.Labels) == 0 || spec.Hint == "code" {
		return nil // found elsewhere: a table, the document's currency, a barcode
	}
	role, part, isParty := strings.Cut(spec.Hint, " ")
	switch {
	case isParty && (role == "seller" || role == "buyer"):
		return r.Party.Part(i, spec, role, part)
	case forms.Handles(spec):
		return forms.Reader{Page: r.Page}.Find(i, spec)
	case spec.Hint == "prose":
		return r.prose.Find(i, spec)
	case spec.Hint == "customer":
		return r.customerCandidates(i, spec)
	case spec.Hint == "bank code":
		return r.Page.BankCodes(i, spec)
	case spec.Type == doc.IBAN:
		return r.Page.Accounts(i)
	case spec.Hint == "payable":
		return r.rankDueDates(i, spec)
	case spec.Hint == "payment":
		return r.Page.BestOfEach(append(r.Page.Rank(i), r.rankPaymentMethods(spec)...))
	case spec.Hint == "document kind":
		return r.documentKindCandidates(i, spec)
	case spec.Hint == "top" && (spec.Type == doc.Name || spec.Type == doc.Address):
		return r.letterheadCandidates(i, spec)
	}
	return r.Page.Rank(i)
}

// letterheadCandidates returns the names or addresses at the top of the page that the rules find. For a trained
// ranker (Page.Wide) it adds every line that could be one.
func (r *Reader) letterheadCandidates(i int, spec doc.FieldSpec) []page.Scored {
	find := r.Party.HeadNames
	if spec.Type == doc.Address {
		find = r.Party.HeadAddress
	}
	out := r.Page.BestOfEach(append(r.Page.Rank(i), find(spec)...))
	if r.Page.Wide {
		out = r.Page.BestOfEach(append(out, r.Party.HeadRuns(spec)...))
	}
	return out
}

// customerCandidates returns the candidates for the customer: names next to labels, a party that a contract
// defines (Ash Motors (the “Advertiser”)), or else the addressee.
func (r *Reader) customerCandidates(i int, spec doc.FieldSpec) []page.Scored {
	out, terms := r.Page.Rank(i), spec
	terms.Labels = slices.DeleteFunc(slices.Clone(spec.Labels), func(l string) bool { return !page.IsTerm(l) })
	for _, a := range r.prose.FindLabels(i, terms) {
		out = append(out, r.prose.NameAt(spec, a)...)
	}
	if len(out) == 0 {
		out = r.Party.Addressee(spec)
	}
	return r.Page.BestOfEach(out)
}
