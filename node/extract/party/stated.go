package party

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/party/stated"
)

// findStatedNames returns the names whose role a label in another script or an honorific states.
func (r *Reader) findStatedNames() stated.Names {
	return stated.Finder{
		Page: r.page, Labels: roleLabelIndex(), IsCompany: isLegalName,
		Role: func(m page.LabelMatch) doc.Party { return r.roleOnDocument(m.Form, roles[m.Field]) },
		Trim: func(text layout.Piece) (layout.Piece, bool) {
			name := piece(text).trimToName()
			return layout.Piece(name), name.Text != "" && !startsWithRoleLabel(name.Text) && r.looksLikeName(name)
		},
		Lines: func(from layout.Piece, direction int) (out []layout.Piece) {
			for _, l := range r.followColumn(piece(from).cell(), direction, nameLines-1) {
				out = append(out, layout.Piece(l))
			}
			return out
		},
	}.Find()
}

// applyStatedBuyer gives the role of the buyer to the address of the stated buyer, or to its name if it has no address.
func (r *Reader) applyStatedBuyer(ps *parties) {
	name, ok := ps.stated.Of(doc.PartyBuyer)
	if !ok {
		return
	}
	k := slices.IndexFunc(ps.list, func(p *party) bool { return p.name.Row == name.Row && p.name.At.Overlaps(name.At) })
	if ps.buyer = r.partyAt(piece(name), place{}); k >= 0 {
		ps.buyer = ps.list[k]
	}
	ps.buyer.role, ps.buyer.name, ps.buyer.labelled = doc.PartyBuyer, piece(name), true
}

// IsBuyerDetail reports whether c, such as a tax number, is printed nearer to the stated buyer than to the seller.
func (r *Reader) IsBuyerDetail(c page.Scored) bool {
	return c.Page == 0 && r.parties().stated.RoleNear(c.Box, r.page.Layout.Heights[0]) == doc.PartyBuyer
}
