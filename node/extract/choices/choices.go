// Package choices gathers for each field what may be its value, from whoever finds such values,
// best first by the rules.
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

// Reader reads the candidates of fields off one page. What it has worked out it keeps; it is not safe for concurrent use.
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

// New makes the reader of a page, with those that it asks.
func New(p *page.Page) *Reader {
	t := taxes.New(p)
	i := items.New(p, t)
	return &Reader{Page: p, Party: party.New(p), Taxes: t, Items: i, prose: prose.New(p), Sums: sums.New(p, t, i),
		memo: map[int][]page.Scored{}, supports: map[int]map[int64]float64{}}
}

// Of gives the candidates of field i; the caller does not change them.
func (r *Reader) Of(i int) []page.Scored {
	list, ok := r.memo[i]
	if !ok {
		list = r.candidatesFor(i, r.Page.Fields[i])
		r.memo[i] = list
	}
	return list
}

// candidatesFor ranks the candidates of one field: by labels, and for fields
// with a place on the page by layout.
func (r *Reader) candidatesFor(i int, spec doc.FieldSpec) []page.Scored {
	if spec.Type == doc.Table || spec.Type == doc.Currency && len(spec.Labels) == 0 || spec.Hint == "code" {
		return nil // found elsewhere: a table, the document's currency, a barcode
	}
	role, part, isParty := strings.Cut(spec.Hint, " ")
	switch {
	case isParty && (role == "seller" || role == "buyer"):
		return r.Party.Part(i, spec, role, part)
	case forms.Reads(spec):
		return forms.Reader{Page: r.Page}.Find(i, spec)
	case spec.Hint == "prose":
		return r.prose.Find(i, spec)
	case spec.Hint == "customer":
		return r.customer(i, spec)
	case spec.Hint == "bank code":
		return r.Page.BankCodes(i, spec)
	case spec.Type == doc.IBAN:
		return r.Page.Accounts(i)
	case spec.Hint == "payable":
		return r.payable(i, spec)
	case spec.Hint == "payment":
		return r.Page.BestOfEach(append(r.Page.Rank(i), r.payments(spec)...))
	case spec.Hint == "document kind":
		return r.kind(i, spec)
	case spec.Hint == "top" && (spec.Type == doc.Name || spec.Type == doc.Address):
		return r.atTop(i, spec)
	}
	return r.Page.Rank(i)
}

// atTop gives the names or addresses at the head of the page: those that the rules find, and for a scorer that learned all
// lines that may be one.
func (r *Reader) atTop(i int, spec doc.FieldSpec) []page.Scored {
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

// customer gives the candidates for whom a document is made out to: beside labels, as the term that
// an agreement defines ("Ash Motors (the “Advertiser”)"), or else as the addressee.
func (r *Reader) customer(i int, spec doc.FieldSpec) []page.Scored {
	out, terms := r.Page.Rank(i), spec
	terms.Labels = slices.DeleteFunc(slices.Clone(spec.Labels), func(l string) bool { return !page.IsTerm(l) })
	for _, a := range r.prose.Announcements(i, terms) {
		out = append(out, r.prose.NameAt(spec, a)...)
	}
	if len(out) == 0 {
		out = r.Party.Addressee(spec)
	}
	return r.Page.BestOfEach(out)
}
