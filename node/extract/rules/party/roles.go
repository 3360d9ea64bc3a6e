package party

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

var roles = []doc.Party{doc.PartySeller, doc.PartyBuyer, doc.PartyOther}

// roleLabels returns the labels that head an address. The Field of each label is an index into roles.
var roleLabels = sync.OnceValue(func() (out []page.Label) {
	for i, words := range [][]string{locale.Words("sellers"), locale.Words("buyers"), locale.Words("other addresses")} {
		for k, s := range words {
			out = append(out, page.Label{Field: i, Form: value.Squash(s), Rank: k, Of: len(words)})
		}
	}
	return out
})

var roleLabelIndex = sync.OnceValue(func() *page.LabelIndex { return page.IndexLabels(roleLabels()) })

// roleOfLabel returns the role that the address label s denotes, or PartyNone if s is not an address label.
func roleOfLabel(s string) doc.Party {
	if labels := roleLabelIndex().Exact[value.Squash(s)]; labels != nil {
		return roles[labels[len(labels)-1].Field]
	}
	return doc.PartyNone
}

// isRoleLabel reports whether s is an address label, in one language or two: "Vendu à / Sold to".
func isRoleLabel(s string) bool {
	if own, _, isTranslated := strings.Cut(s, "("); isTranslated && locale.HasNonLatin(own) && strings.HasSuffix(strings.TrimRight(s, ": "), ")") {
		s = own
	}
	return !slices.ContainsFunc(strings.Split(s, "/"), func(half string) bool { return roleOfLabel(half) == doc.PartyNone })
}

// roleInLabel is like roleOfLabel, but also finds the address label within a longer label: beside a word for "name", or
// as the translation in brackets or after a slash.
func roleInLabel(s string) doc.Party {
	texts := append(strings.FieldsFunc(s, func(c rune) bool { return strings.ContainsRune("()/", c) }),
		strings.Join(slices.DeleteFunc(strings.Fields(s), func(w string) bool { return isNameLabel(value.Squash(w)) }), " "))
	for _, text := range texts {
		if role := roleOfLabel(text); role != doc.PartyNone && value.HasLetters(text, leastLeading) {
			return role
		}
	}
	return roleOfLabel(s)
}

// roleOf returns the role that the address label in s denotes on this document, or PartyNone.
func (r *Reader) roleOf(s string) doc.Party {
	return r.roleOnDocument(s, r.labelRoles.Get(s, roleInLabel))
}

// roleOnDocument converts role, the meaning of label on an invoice, to its meaning on this document. In this package,
// PartySeller is the issuer of a document and PartyBuyer is its recipient. On an order, "Vendor" therefore denotes
// PartyBuyer and "Bill to" only another address, whereas "From" and "To" keep their meaning.
func (r *Reader) roleOnDocument(label string, role doc.Party) doc.Party {
	switch {
	case role == doc.PartyNone || !r.isIssuedByBuyer() || !value.HasLetters(label, leastLeading) || locale.Is("correspondents", label):
		return role
	case role == doc.PartySeller:
		return doc.PartyBuyer
	}
	return doc.PartyOther
}

// isIssuedByBuyer reports whether documents of the type are addressed to a seller, as orders are. The first label of
// the field for the addressee shows that.
func (r *Reader) isIssuedByBuyer() bool {
	i := r.page.FieldWithRole(doc.RoleCustomer)
	return i >= 0 && r.page.FieldWithRole(doc.RoleSellerName) < 0 &&
		len(r.page.Fields[i].Labels) > 0 && roleOfLabel(r.page.Fields[i].Labels[0]) == doc.PartySeller
}

// cutRoleLabel splits "label: name" into the label's role and the name. Without an address label it returns
// PartyNone and s.
func cutRoleLabel(s string) (role doc.Party, name string) {
	if before, after, _ := strings.Cut(s, ":"); strings.TrimSpace(after) != "" && roleOfLabel(before) != doc.PartyNone {
		return roleOfLabel(before), strings.TrimSpace(after)
	}
	return doc.PartyNone, s
}

// Limits for a label that does not end in a colon.
const (
	leadingWords = 3
	leastLeading = 5 // letters; "to" and "from" are too ambiguous
)

// cutBareRoleLabel splits off an address label that has no colon: "Bill to Ash Ltd" yields PartyBuyer and "Ash Ltd".
// role is the party that the label denotes. The name must start with a capital letter. If s has no such label, it
// returns PartyNone and s.
func cutBareRoleLabel(s string) (role doc.Party, name string) {
	words := strings.Fields(s)
	for n := min(leadingWords, len(words)-1); n > 0; n-- {
		label := strings.Join(words[:n], " ")
		if role := roleOfLabel(label); role != doc.PartyNone && value.HasLetters(label, leastLeading) && value.MayBeCapital([]rune(words[n])[0]) {
			return role, strings.Join(words[n:], " ")
		}
	}
	return doc.PartyNone, s
}

// slipRows is the maximum number of rows between the heading of a payment slip and the address on the slip.
const slipRows = 4

// findRoleLabels returns the labels that show whose address follows, such as "Bill to". Only labels at the start
// of a cell count. On a payment slip, which the buyer sends back, "to" denotes the seller.
func (r *Reader) findRoleLabels() []page.LabelMatch {
	var labels []page.LabelMatch
	for _, m := range roleLabelIndex().Matches(r.page.Layout.Rows) {
		if m.Sim < 1 {
			m = labelBeforeColon(m)
		}
		if m.Sim < 1 || !m.Edge || m.At.From != pieceAt(m.Row, m.At).cell().At.From {
			continue
		}
		m.Field = slices.Index(roles, r.roleOnDocument(m.Form, roles[m.Field]))
		if m.Form == "to" && slices.ContainsFunc(r.cells(), func(c piece) bool {
			return isWithinRowsAbove(c.Row, m.Row, slipRows) && beginsWithKeyword(c.Text, "payment slips")
		}) {
			m.Field = slices.Index(roles, doc.PartySeller)
		}
		labels = append(labels, m)
	}
	return labels
}

// labelBeforeColon returns the exact address label with which the inexact match m begins, if a colon ends that label, and
// otherwise m. "Vendor: Acme" resembles the label "Vendor name".
func labelBeforeColon(m page.LabelMatch) page.LabelMatch {
	for to := m.At.From + 1; to < m.At.To; to++ {
		at := layout.Span{From: m.At.From, To: to}
		if labels := roleLabelIndex().Exact[value.Squash(m.Row.TextOf(at))]; labels != nil && strings.HasSuffix(m.Row.TextOf(at), ":") {
			return page.LabelMatch{Label: labels[len(labels)-1], Row: m.Row, At: at, Sim: 1, Edge: true}
		}
	}
	return m
}

// assignRoles decides which address is the seller's and which is the buyer's: by the nearest label, then by the
// organisation's own companies, then by position.
func (r *Reader) assignRoles(ps *parties) {
	distance, labels, addresses := map[*party]int{}, map[int][]page.LabelMatch{}, map[int][]*party{} // the last two by page
	for _, m := range ps.marks {
		labels[m.Row.Page] = append(labels[m.Row.Page], m)
	}
	for _, p := range ps.list {
		addresses[p.page] = append(addresses[p.page], p)
	}
	labelled, hasLabelled := r.labelledSellerName()
	for _, p := range ps.list {
		if hasLabelled && p.role == doc.PartyNone && p.name.Row == labelled.Row && p.name.At.Overlaps(labelled.At) {
			p.role = doc.PartySeller
		} else if p.role == doc.PartyNone {
			p.role, distance[p] = r.nearestLabelRole(p, labels[p.page], addresses[p.page])
		} else if !p.hasPlace() {
			distance[p] = math.MaxInt
		}
		if p.role == doc.PartySeller && (ps.seller == nil || distance[p] < distance[ps.seller]) {
			ps.seller = p
		}
		if p.role == doc.PartyBuyer && (ps.buyer == nil || distance[p] < distance[ps.buyer]) {
			ps.buyer = p
		}
	}
	for _, p := range ps.list {
		p.addressed = p.addressed && !p.payee && !p.isOnlyCareOf(ps.buyer)
	}
	r.assignOwnCompanyRoles(ps)
	r.guessRoles(ps)
	ps.preferPhysicalSellerAddress()
}

// isOnlyCareOf reports whether the attention line of p is a "c/o" line that does not make p the recipient's address,
// because p has a seller label, or buyer is another address. buyer may be nil.
func (p *party) isOnlyCareOf(buyer *party) bool {
	return (p.role == doc.PartySeller || p.role == doc.PartyNone && buyer != nil && !p.sameAddress(buyer) && p.box[1] < buyer.box[1]) &&
		slices.ContainsFunc(p.lines, func(l piece) bool { return beginsWithKeyword(l.Text, "care of") })
}

// labelWithin is the maximum distance of a label above its address, in character heights.
const labelWithin = 9

// nearestLabelRole finds out whose address p is from the nearest label, such as "Bill to", above it or to its
// left. role is "seller", "buyer" or "other", or "" if no label applies. distance is how far away that label is,
// in pixels. labels and addresses hold all address labels and all addresses of the document. A label on the left
// is ignored if it has its own text in the same cell, or another address directly under it.
func (r *Reader) nearestLabelRole(p *party, labels []page.LabelMatch, addresses []*party) (role doc.Party, distance int) {
	distance = math.MaxInt
	h := r.page.Layout.Heights[p.page]
	for _, m := range labels {
		b := m.Row.BoxOf(m.At)
		dx, dy := max(0, p.box[0]-b[2]), max(0, p.box[1]-b[3])
		if b[1] > p.box[3] || b[0] > p.box[2] || dy > labelWithin*h {
			continue
		}
		cell := pieceAt(m.Row, m.At).cell()
		ownText := value.HasLetters(m.Row.TextOf(layout.Span{From: m.At.To, To: cell.At.To}), 3) && p.box[0] >= cell.box()[2]
		heads := func(q *party) bool { return inColumn(q.box, b) && q.box[1] > b[1] && q.box[1]-b[3] < 2*h }
		if d := dy + dx/3; d < distance && (dx == 0 || !ownText && !slices.ContainsFunc(addresses, heads)) {
			distance, role = d, roles[m.Field]
		}
	}
	return role, distance
}

// guessRoles picks the seller's and the buyer's address from the page layout where no label identifies them. The
// buyer is an address with an attention line, or else the first remaining address outside the footer. The seller
// is the first of these that exists:
//   - a single-line address outside the footer
//   - an address whose name matches a web or e-mail domain
//   - an address with contact details
//   - an address above a buyer label
//   - an address whose name matches the logo
//   - an address in the footer
//   - an address under a large name at the very top
//   - the payee's address, if the page has only one other address and no labelled buyer
func (r *Reader) guessRoles(ps *parties) {
	first := func(want func(*party) bool) *party {
		for _, p := range ps.list {
			if p.role == doc.PartyNone && p != ps.seller && p != ps.buyer && want(p) {
				return p
			}
		}
		return nil
	}
	for _, want := range []func(*party) bool{
		func(p *party) bool { return p.oneLine && !p.footer },
		func(p *party) bool { return p.headed && !p.footer },
		r.nameInDomain,
		func(p *party) bool { return p.note && !p.footer },
		func(p *party) bool { return ps.buyer == nil && ps.isAboveBuyerLabel(p) },
		r.matchesLogo,
		func(p *party) bool { return p.footer },
		func(p *party) bool {
			return p.page == 0 && p.box[1] < r.yAtPercent(0, letterheadTo) && p.hasProminentName()
		},
		func(p *party) bool { return p.payee && ps.buyer == nil && len(ps.list) == 2 },
	} {
		if ps.seller == nil {
			ps.seller = first(func(p *party) bool { return !p.addressed && want(p) })
		}
	}
	ps.buyer = cmp.Or(ps.buyer, first(func(p *party) bool { return p.addressed && !p.sameAddress(ps.seller) }))
	head := first(func(p *party) bool { return !p.footer })
	if ps.seller == nil && ps.buyer == nil && first(func(p *party) bool { return !p.footer && !p.sameAddress(head) }) != nil {
		ps.seller = head // of two unidentified addresses, the letterhead comes first
	}
	ps.buyer = cmp.Or(ps.buyer, first(func(p *party) bool {
		return !p.footer && !p.oneLine && !p.payee && !p.sameAddress(ps.seller) &&
			(ps.seller == nil || !masterdata.RelatedNames(p.name.Text, ps.seller.name.Text))
	}))
	ps.seller = cmp.Or(ps.seller, first(func(p *party) bool { return !p.sameAddress(ps.buyer) }))
}

// logoRows is the number of rows at the top of the first page that may hold a logo.
const logoRows = 3

// matchesLogo reports whether the company name in the address p matches the document's logo. The logo is any large
// text at the top of the first page, above the address. It matches if it is part of the name.
func (r *Reader) matchesLogo(p *party) bool {
	rows := r.page.Layout.Rows
	return p.name.Row != nil && !p.footer && slices.ContainsFunc(rows[:min(logoRows, p.name.Row.Index)], func(rw *layout.Row) bool {
		return rw.Page == 0 && r.isLarge(rw.Box.H()) && value.HasLetters(rw.Text, minPlaceLen) && containsNormalised(p.name.Text, rw.Text)
	})
}

// hasProminentName reports whether the name is printed larger than the street, which is not the case for a
// recipient.
func (p *party) hasProminentName() bool { return p.name.Row != nil && p.street.hasSmallerType(p.name) }

// isAboveBuyerLabel reports whether the address p is higher on its page than a buyer label, such as "Bill to".
// That suggests that p is the seller's, and that the buyer's address under the label could not be parsed.
func (ps *parties) isAboveBuyerLabel(p *party) bool {
	return slices.ContainsFunc(ps.marks, func(m page.LabelMatch) bool {
		return roles[m.Field] == doc.PartyBuyer && len(m.Form) > len("to") && m.Row.Page == p.page && m.Row.Index > p.row
	})
}

// shortStreet matches the word for "street", which may be abbreviated in one of two copies of an address.
var shortStreet = locale.NewPattern(`(?i){street}`)

// sameAddress reports whether p and o are the same address printed twice.
func (p *party) sameAddress(o *party) bool {
	return o != nil && equalNormalised(p.postcode, o.postcode) && equalNormalised(p.town, o.town) &&
		(eitherContainsOther(shortStreet.ReplaceAllString(p.street.Text, "str"), shortStreet.ReplaceAllString(o.street.Text, "str")) || masterdata.RelatedNames(p.name.Text, o.name.Text))
}

// preferPhysicalSellerAddress replaces a seller address that is a PO box or registered office with the seller's
// street address. It also fills in a missing country from any other copy of the address.
func (ps *parties) preferPhysicalSellerAddress() {
	if ps.seller == nil {
		return
	}
	elsewhere := func(p *party) bool { return p.registered || beginsWithKeyword(p.street.Text, "post boxes") }
	for _, p := range ps.list {
		if elsewhere(ps.seller) && !elsewhere(p) && p != ps.buyer && masterdata.RelatedNames(p.name.Text, ps.seller.name.Text) {
			ps.seller = p
		}
	}
	for _, p := range ps.list {
		if ps.seller.country == "" && p.country != "" && p.sameAddress(ps.seller) {
			ps.seller.country, ps.seller.land = p.country, p.land
		}
	}
}
