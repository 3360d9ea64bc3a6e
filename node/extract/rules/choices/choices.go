// Package choices collects the candidate values of each field from the specialised finders and ranks them by
// rule-based scores, best first.
package choices

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/rules/forms"
	"github.com/recto-edge/recto/node/extract/rules/items"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
	"github.com/recto-edge/recto/node/extract/rules/prose"
	"github.com/recto-edge/recto/node/extract/rules/sums"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// Reader finds the candidate values of fields on one page and caches them. It is not safe for concurrent use.
type Reader struct {
	Page *page.Page

	Party *party.Reader
	Taxes *taxes.Reader
	Items *items.Reader
	prose *prose.Reader
	Sums  *sums.Reader

	headings *heading.Page   // see Headings
	pairs    []forms.Pair    // only for a user-defined type
	tables   forms.TableRows // only for a type that was imported from a schema

	memo     map[int][]page.Scored     // ranked candidates, keyed by field index; see Candidates
	supports map[int]map[int64]float64 // cached results of Support, keyed by field index
}

// New returns a Reader for a page, with the finders that it delegates to.
func New(p *page.Page) *Reader {
	t := taxes.New(p)
	i := items.New(p, t)
	var pairs []forms.Pair
	if types.IsCustom(p.Type) {
		pairs = forms.FindPairs(p.Layout, p.Fields)
	}
	var tables forms.TableRows
	if len(p.Type.Schema) > 0 {
		tables = forms.FindTableRows(p.Layout)
	}
	return &Reader{Page: p, pairs: pairs, tables: tables, Party: party.New(p), Taxes: t, Items: i, prose: prose.New(p), Sums: sums.New(p, t, i),
		memo: map[int][]page.Scored{}, supports: map[int]map[int64]float64{}}
}

// Candidates returns the candidate values for the field at the given index of the document type, best first. The result is
// cached, so the caller must not modify it.
func (r *Reader) Candidates(field int) []page.Scored {
	list, ok := r.memo[field]
	if !ok {
		list = r.candidatesFor(field, r.Page.Fields[field])
		if spec := r.Page.Fields[field]; spec.Type == doc.Money && !spec.Repeated {
			list = limitAmounts(list)
		}
		if len(r.pairs) > 0 {
			list = forms.Reader{Page: r.Page}.WithPairs(field, list, r.pairs)
		}
		if len(r.tables) > 0 && !r.Page.Fields[field].Repeated {
			list = slices.DeleteFunc(slices.Clone(list), r.tables.IsCell)
		}
		r.memo[field] = list
	}
	return list
}

// candidatesFor returns the ranked candidate values of a field, given its index and definition. The field's type
// and role select the search strategy; the default ranks values by the labels next to them.
func (r *Reader) candidatesFor(field int, spec doc.FieldSpec) []page.Scored {
	if spec.Type == doc.Table || spec.Type == doc.Currency && len(spec.Labels) == 0 || spec.Role() == doc.RoleBarcode {
		return nil // found elsewhere: a table, the document's currency, a barcode
	}
	switch role := spec.Role(); {
	case role.Party() != doc.PartyNone:
		return r.Party.PartCandidates(field, spec, role.Party(), role.Part())
	case forms.Handles(spec):
		return forms.Reader{Page: r.Page}.Find(field, spec)
	case role == doc.RoleProse:
		return r.prose.Find(field, spec)
	case role == doc.RoleCustomer:
		return r.customerCandidates(field, spec)
	case role == doc.RoleBankCode:
		return r.Page.BankCodes(field, spec)
	case spec.Type == doc.IBAN:
		return r.Page.Accounts(field)
	case role == doc.RoleDueDate:
		return r.rankDueDates(field, spec)
	case role == doc.RolePaymentMethod:
		return r.Page.BestPerValue(append(r.Page.Rank(field), r.rankPaymentMethods(spec)...))
	case role == doc.RoleDocumentKind:
		return r.documentKindCandidates(field, spec)
	case r.isCreditNoteNumber(spec):
		return r.creditNoteNumbers(field, spec)
	case role == doc.RoleLetterhead && (spec.Type == doc.Name || spec.Type == doc.Address):
		return r.letterheadCandidates(field, spec)
	}
	return r.Page.RankIf(field, forms.Reader{Page: r.Page}.IsOwnValue)
}

// letterheadCandidates returns the names or addresses at the top of the page, ranked as candidate values for a
// field. field is the field's index in the document type, and spec is its definition. If a trained model does the
// ranking (Page.Wide), every line that could be a name or address is included.
func (r *Reader) letterheadCandidates(field int, spec doc.FieldSpec) []page.Scored {
	find := r.Party.LetterheadNames
	if spec.Type == doc.Address {
		find = r.Party.LetterheadAddresses
	}
	out := r.Page.BestPerValue(append(r.Page.Rank(field), find(spec)...))
	if r.Page.Wide {
		out = r.Page.BestPerValue(append(out, r.Party.LetterheadCandidates(spec)...))
	}
	return out
}

// customerCandidates returns candidate values for the field that holds the customer's name. It looks for names
// next to labels, and for a party that a contract defines, as in: Ash Motors (the “Advertiser”). Failing that, it
// uses the addressee. field is the field's index in the document type, and spec is its definition.
func (r *Reader) customerCandidates(field int, spec doc.FieldSpec) []page.Scored {
	out, terms := r.Party.RankRecipientNames(field, r.Page.Rank(field)), spec
	terms.Labels = slices.DeleteFunc(slices.Clone(spec.Labels), func(l string) bool { return !page.IsDefinedTerm(l) })
	for _, a := range r.prose.FindLabels(field, terms) {
		out = append(out, r.prose.NameAt(spec, a)...)
	}
	if len(out) == 0 {
		out = r.Party.Addressee(spec)
	}
	if len(out) == 0 {
		out = r.Party.GuessSupplier(spec)
	}
	return r.Page.BestPerValue(out)
}
