package party

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// partyVAT ranks the VAT numbers: one that stands under a party's address in its
// column is that party's, else its label decides. Where the seller has one of its own, another
// one farther down the buyer's column is the buyer's.
func (r *Reader) partyVAT(i int, role string) []page.Scored {
	ranked := r.page.Rank(i)
	mine, other := r.parties().of(role)
	others := "" // the number that is the other party's
	for _, c := range ranked {
		if _, ok := r.stands(c, func(x page.Candidate) bool { return r.under(other, x.Row, x.Box) }); ok && others == "" {
			others = c.Value
		}
	}
	for k := range ranked {
		c := &ranked[k]
		below, farDown := r.stands(*c, func(x page.Candidate) bool { return role == "buyer" && others != "" && r.farUnder(mine, x) })
		switch {
		case has(r.page.Layout.Rows[c.Row].Text, "registers"): // a company's register stands on its own papers
			if role == "buyer" {
				c.Score = 0
			}
		case r.under(mine, c.Row, c.Box):
			c.Score += weight.TaxUnderParty
		case c.Value == others:
			c.Score -= weight.TaxOfOther
		case farDown:
			c.Candidate, c.Features, c.Score = below, r.page.FeaturesOf(below), c.Score+weight.TaxFarDown
		case role == "buyer" && (c.Relation == page.NoLabel || c.Strength < weight.TaxCaptioned):
			c.Score -= weight.TaxUnnamed
		}
		c.Score = page.Clamp(c.Score)
	}
	return r.page.BestOfEach(ranked)
}

// stands gives the first place of c's value that is as asked for.
func (r *Reader) stands(c page.Scored, where func(page.Candidate) bool) (page.Candidate, bool) {
	for _, x := range r.page.Places(c.Type, c.Value) {
		if where(x) {
			return x, true
		}
	}
	return page.Candidate{}, false
}

// farUnder says whether the cell of c begins where p does, anywhere under it but at the foot of the page, with no other address between.
func (r *Reader) farUnder(p *party, c page.Candidate) bool {
	if p == nil || p.entry || c.Page != p.page {
		return false
	}
	over := func(b doc.Box, bottom int) bool {
		return value.Abs(b[0]-p.box[0]) < 3*r.page.Layout.Heights[p.page] && b[1] > p.box[3] && b[1] < bottom
	}
	return over(pieceAt(r.page.Layout.Rows[c.Row], c.At).cell().box(), r.down(p.page, footerFrom)) &&
		!slices.ContainsFunc(r.parties().list, func(q *party) bool { return q.page == p.page && over(q.box, c.Box[1]) })
}

// How far from an address stands what tells more of its party.
const (
	rowsUnder      = 10
	rowsUnderBuyer = 4  // where it is taken from the marks of the sender for that
	heightsUnder   = 16 // of letters
	heightsBeside  = 6
)

// under says whether a box on a row stands in the address of p, or within a few rows under it, in its column.
// Where another address begins between the two, or beside p and over the box, it is that one's.
func (r *Reader) under(p *party, row int, b doc.Box) bool {
	if p == nil || p.entry || r.page.Layout.Rows[row].Page != p.page || row > p.row+rowsUnder {
		return false
	}
	if row < p.row {
		return b[1] >= p.box[1] && b[0] >= p.box[0] && b[0] < p.box[2]
	}
	h := r.page.Layout.Heights[p.page]
	nearer := func(q *party) bool {
		return q.page == p.page && (q.box[1] >= p.box[3] && q.box[1] <= b[1] && inColumn(b, q.box) || q.box[0] >= p.box[2] && inRow(q.box, p.box) && b[0] >= q.box[0]-h)
	}
	return b[1]-p.box[3] < heightsUnder*h && b[0] < p.box[2]+heightsBeside*h && b[2] > p.box[0] && !slices.ContainsFunc(r.parties().list, nearer)
}

// IsBuyers says whether a part of a row stands in the buyer's address, or under it in its column.
func (r *Reader) IsBuyers(rw *layout.Row, at layout.Span) bool {
	b := r.parties().buyer
	if b == nil || rw.Page != b.page || b.role != "buyer" && !b.addressed { // a receipt may name a shop and its head office
		return false
	}
	box := rw.BoxOf(at)
	return box.Overlaps(b.box) || rw.Index <= b.row+rowsUnderBuyer && r.under(b, rw.Index, box)
}
