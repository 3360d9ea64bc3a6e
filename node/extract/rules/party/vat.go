package party

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// partyVAT returns the candidates for the seller's or buyer's VAT number, best first. field is the index of the
// field to fill. A number printed under a party's address belongs to that party.
// Otherwise the number's label decides. Once the seller's number is known, a different number far below the
// buyer's address counts as the buyer's.
func (r *Reader) partyVAT(field int, role doc.Party) []page.Scored {
	ranked := r.page.Rank(field)
	own, other := r.parties().byRole(role)
	otherVAT := "" // the other party's number
	for _, c := range ranked {
		if _, ok := r.findOccurrence(c, func(x page.Candidate) bool { return r.isInOrBelowAddress(other, x.Row, x.Box) }); ok && otherVAT == "" {
			otherVAT = c.Value
		}
	}
	for k := range ranked {
		c := &ranked[k]
		below, farDown := r.findOccurrence(*c, func(x page.Candidate) bool {
			return role == doc.PartyBuyer && otherVAT != "" && r.isFarBelowParty(own, x)
		})
		switch {
		case hasKeyword(r.page.Layout.Rows[c.Row].Text, "registers"): // register details appear only on a company's own documents
			if role == doc.PartyBuyer {
				c.Score = 0
			}
		case r.isInOrBelowAddress(own, c.Row, c.Box):
			c.Score += weight.TaxUnderParty
		case c.Value == otherVAT:
			c.Score -= weight.TaxOfOther
		case farDown:
			c.Candidate, c.Features, c.Score = below, r.page.FeaturesOf(below), c.Score+weight.TaxFarDown
		case role == doc.PartyBuyer && (c.Relation == page.NoLabel || c.Strength < weight.TaxCaptioned):
			c.Score -= weight.TaxUnnamed
		}
		c.Score = page.Clamp(c.Score)
	}
	return r.page.BestPerValue(ranked)
}

// findOccurrence searches the places where the value of candidate c is printed in the document. It returns the
// first place for which match returns true, or false if there is none.
func (r *Reader) findOccurrence(c page.Scored, match func(page.Candidate) bool) (page.Candidate, bool) {
	for _, x := range r.page.Places(c.Type, c.Value) {
		if match(x) {
			return x, true
		}
	}
	return page.Candidate{}, false
}

// isFarBelowParty reports whether the candidate c is printed below the address p on the same page, at any
// distance. The candidate's cell must be left-aligned with the address and above the footer. No other address may
// lie between the two.
func (r *Reader) isFarBelowParty(p *party, c page.Candidate) bool {
	if p == nil || p.entry || c.Page != p.page {
		return false
	}
	over := func(b doc.Box, bottom int) bool {
		return value.Abs(b[0]-p.box[0]) < 3*r.page.Layout.Heights[p.page] && b[1] > p.box[3] && b[1] < bottom
	}
	return over(pieceAt(r.page.Layout.Rows[c.Row], c.At).cell().box(), r.yAtPercent(p.page, footerFrom)) &&
		!slices.ContainsFunc(r.parties().list, func(q *party) bool { return q.page == p.page && over(q.box, c.Box[1]) })
}

// Maximum distances between an address and further details of the same party.
const (
	rowsUnder      = 10
	rowsUnderBuyer = 4  // within which values are excluded from the sender's identifiers
	heightsUnder   = 16 // in character heights
	heightsBeside  = 6
)

// isInOrBelowAddress reports whether a text belongs to the address p by its position. row is the index of the
// text's row, and b is its bounding box. The text must be inside the address, or a few rows below it in the same
// column. It does not count if it is under another address, which starts either below p or beside p.
func (r *Reader) isInOrBelowAddress(p *party, row int, b doc.Box) bool {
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

// IsInBuyerAddress reports whether a span of a row is inside the buyer's address or just below it in the same column.
func (r *Reader) IsInBuyerAddress(rw *layout.Row, span layout.Span) bool {
	b := r.parties().buyer
	if b == nil || rw.Page != b.page || b.role != doc.PartyBuyer && !b.addressed { // a receipt may name a shop and its head office
		return false
	}
	box := rw.BoxOf(span)
	return box.Overlaps(b.box) || rw.Index <= b.row+rowsUnderBuyer && r.isInOrBelowAddress(b, rw.Index, box)
}
