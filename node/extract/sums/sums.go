// Package sums chooses amounts that prove each other: of the candidates of a type's money fields it
// takes those with which the checks of the type hold, such as net plus tax is gross.
//
// What is printed nowhere but follows from the others is derived: net amounts, taxes, discounts
// and charges, what was paid before. Settle takes these steps one after the other: each may change
// the order of a field's candidates, and note that the field is proven.
package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/items"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// Reader reads sums off one page. What it has worked out it keeps; it is not safe for concurrent use.
type Reader struct {
	page *page.Page

	taxes *taxes.Reader
	items *items.Reader
	facts *Facts // see Facts

	// What Settle works on: see check.Sums. A field that the type does not have is one without candidates.
	checks                       check.Sums
	fields                       []field
	net, tax, gross              *field
	total, paid, due             *field
	base, taken, added, adjusted *field

	Payment Payment // as Settle found it
}

// New makes the reader of a page.
func New(p *page.Page, t *taxes.Reader, i *items.Reader) *Reader {
	return &Reader{page: p, taxes: t, items: i}
}

// Proof is what the sums of a document say.
type Proof struct {
	Proven  map[int]bool // fields, by index
	Changes map[int]bool // rows of discounts and charges, which are no line items
}

// Settle puts those amounts first among the candidates of each field that prove each other, and adds
// what follows from them.
func (r *Reader) Settle(t doc.Type, ranked [][]page.Scored) Proof {
	r.begin(t, ranked)
	r.dropOffers()
	r.raiseTotal()
	r.settleDeduction()
	r.settleSums()
	r.totalsInColumns()
	r.dropItems()
	r.settleTaxes()
	r.deriveTaxes()
	r.deriveUntaxed()
	r.deriveRest()
	r.derivePrepaid()
	r.deriveCredit()
	r.derivePaid()
	dropTaken(r.paid, r.net, r.tax) // they may have been proven since
	if r.tax.minor() != 0 {
		dropTaken(r.due, r.tax)
	}
	open, changes := r.deriveAdjustments()
	r.equate(open)
	proven := map[int]bool{}
	for i, f := range r.fields {
		ranked[i], proven[i] = f.list, f.proven
	}
	return Proof{proven, changes}
}

func (r *Reader) begin(t doc.Type, ranked [][]page.Scored) {
	s := check.SumsOf(t)
	r.checks, r.fields, r.Payment = s, make([]field, len(ranked)), Unpaid
	for i := range ranked {
		r.fields[i].list = ranked[i]
	}
	r.net, r.tax, r.gross = r.field(s.Net), r.field(s.Tax), r.field(s.Gross)
	r.total, r.paid, r.due = r.field(s.Total), r.field(s.Paid), r.field(s.Due)
	r.base, r.taken, r.added, r.adjusted = r.field(s.Base), r.field(s.Taken), r.field(s.Added), r.field(s.Adjusted)
}

// field gives field i; one without candidates for -1.
func (r *Reader) field(i int) *field {
	if i < 0 {
		return &field{}
	}
	return &r.fields[i]
}

func (r *Reader) hinted(hint string) *field { return r.field(r.page.FieldHinted(hint)) }

const (
	// ProvenScore is the score from which on an amount may prove others.
	ProvenScore = 0.5

	summedScore  = 0.7 // of an amount that a sum puts first: enough to prove others, and less than a clear caption gives
	refutedScore = 0.3 // of one that a sum speaks against: still an answer, and too little to prove others
	sumDepth     = 5   // candidates of each field that are tried
)

// field is a field while its amounts are settled.
type field struct {
	list   []page.Scored // its candidates, best first
	proven bool
}

// best gives the first candidate; one without a value or a score where there is none.
func (f *field) best() page.Scored {
	if len(f.list) == 0 {
		return page.Scored{}
	}
	return f.list[0]
}

func (f *field) minor() int64         { return f.best().Minor() }
func (f *field) answered() bool       { return f.best().Score >= page.MinScore }
func (f *field) sure() bool           { return f.best().Score >= ProvenScore }
func (f *field) tried() []page.Scored { return f.list[:min(len(f.list), sumDepth)] }
func (f *field) push(c page.Scored)   { f.list = append([]page.Scored{c}, f.list...) }

func (f *field) drop(wrong func(page.Scored) bool) {
	f.list = slices.DeleteFunc(slices.Clone(f.list), wrong)
}

// lift puts candidate k first, with a score of at least so much.
func (f *field) lift(k int, score float64) {
	f.list = slices.Concat(f.list[k:k+1], f.list[:k], f.list[k+1:])
	f.list[0].Score = max(f.list[0].Score, score)
}

// negate turns the sign of the first candidate.
func (f *field) negate() { f.list[0].Value = value.Negate(f.list[0].Value) }

// promote puts the amount n first among the candidates of a field, if it stands on the document.
func (r *Reader) promote(f *field, n int64) bool {
	if k := slices.IndexFunc(f.list, func(c page.Scored) bool { return c.Value == value.FromMinor(n) }); k >= 0 {
		f.lift(k, summedScore)
		return true
	}
	c := r.page.LastAmount(n)
	if c != nil {
		r.putParts(f, *c)
	}
	return c != nil
}

// put puts the sum of some parts first among the candidates of a field: as it is printed, if it is.
func (r *Reader) put(f *field, parts ...page.Candidate) {
	if !r.promote(f, taxes.Sum(parts)) {
		r.putParts(f, parts...)
	}
}

// putParts puts the sum of some parts first among the candidates of a field, in their place.
func (r *Reader) putParts(f *field, parts ...page.Candidate) {
	c, method := parts[0], "sum"
	for _, p := range parts[1:] {
		c.Raw, c.Conf, method = c.Raw+" + "+p.Raw, min(c.Conf, p.Conf), page.Derived
		if p.Page == c.Page {
			c.Box = c.Box.Union(p.Box)
		}
	}
	c.Value = value.FromMinor(taxes.Sum(parts))
	f.push(page.Scored{Candidate: c, Features: r.page.FeaturesOf(c), Score: summedScore, Method: method})
}

// nothing gives the amount of nothing that follows from some words.
func (r *Reader) nothing(rw *layout.Row, from, to int) page.Scored {
	c := r.page.LineValue(doc.Money, rw, rw.SpanAt(from, to), rw.Text[from:to], ProvenScore)
	c.Value, c.Method, c.Decimals = "0.00", page.Derived, 2
	return c
}

// inferred gives an amount as the answer of another field, which follows from it.
func inferred(c page.Scored) page.Scored {
	c.Score, c.Method = ProvenScore, page.Derived
	return c
}

// unsigned gives an amount without the minus that is printed for what is taken off, or not.
func unsigned(c page.Candidate) page.Candidate {
	c.Value = strings.TrimPrefix(c.Value, "-")
	return c
}

// together says whether two amounts are one piece of the page.
func together(a, b page.Candidate) bool { return a.Row == b.Row && a.At == b.At }

// text gives the row of an amount.
func (r *Reader) text(c page.Candidate) string { return r.page.Layout.Rows[c.Row].Text }

// label gives what stands before an amount on its row.
func (r *Reader) label(c page.Candidate) string {
	return r.page.Layout.Rows[c.Row].TextOf(layout.Span{To: c.At.From})
}
