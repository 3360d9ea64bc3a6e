package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// assignRoles says which address is the seller's and which the buyer's: by the
// label above it, else by where it stands.
func (r *Reader) assignRoles(p *parties) {
	var ls []page.Label
	for i, role := range roles {
		for k, s := range roleLabels(role) {
			ls = append(ls, page.Label{Field: i, Form: value.Squash(s), Rank: k, Of: len(roleLabels(role))})
		}
	}
	var marks []page.LabelMatch
	for _, m := range page.IndexLabels(ls).Matches(r.page.Layout.Rows) {
		if m.Sim == 1 && m.Edge && m.At.From == m.Row.Cells[m.Row.Tokens[m.At.From].Cell].From {
			if m.Form == "to" && r.onSlip(m.Row) {
				m.Field = slices.Index(roles, "seller")
			}
			marks = append(marks, m)
		}
	}
	p.marks = marks
	far := map[*party]int{}
	nearer := func(x, than *party) bool { return than == nil || far[x] < far[than] }
	for i := range p.list {
		x := &p.list[i]
		if x.role, far[x] = r.roleOf(*x, p.list, marks); x.led != "" {
			x.role, far[x] = x.led, 0
		}
		if x.role == "seller" && nearer(x, p.seller) {
			p.seller = x
		}
		if x.role == "buyer" && nearer(x, p.Buyer) {
			p.Buyer = x
		}
	}
	r.setOurs(p)
	r.guessRoles(p, marks)
}

// slipHead heads the part of an invoice that goes back with the payment.
var slipHead = locale.NewPattern(`(?i)(?:^|\t){payment slips}`)

// onSlip says whether a row stands under the head of such a part: what is sent "to" somebody there
// comes from the buyer.
func (r *Reader) onSlip(rw *layout.Row) bool {
	return slices.ContainsFunc(r.page.Layout.Rows[max(0, rw.Index-slipRows):rw.Index], func(o *layout.Row) bool { return o.Page == rw.Page && slipHead.MatchString(o.Text) })
}

const slipRows = 4 // from the head to the address

// roleOf gives the role of the nearest label that stands over the address, or
// left of it, and how far it is.
func (r *Reader) roleOf(p party, all []party, marks []page.LabelMatch) (role string, best int) {
	best = 1 << 30
	h := r.page.Layout.Heights[p.page]
	for _, m := range marks {
		b := m.Row.BoxOf(m.At)
		if m.Row.Page != p.page || b[1] > p.box[3] || b[0] > p.box[2] {
			continue
		}
		dy := max(0, p.box[1]-b[3])
		if dy > 9*h {
			continue
		}
		dx := max(0, p.box[0]-b[2]) // a label to the left is farther than one above
		if dx > 0 && hasOwnText(m, p) {
			continue
		}
		if dx > 0 && slices.ContainsFunc(all, func(q party) bool { return heads(m, q, h) }) {
			continue
		}
		if d := dy + dx/3; d < best {
			best, role = d, roles[m.Field]
		}
	}
	return role, best
}

// hasOwnText says whether the text that a label speaks of follows in its cell, and p stands beside that.
func hasOwnText(m page.LabelMatch, p party) bool {
	cell := m.Row.Cells[m.Row.Tokens[m.At.From].Cell]
	return m.At.To < cell.To && value.HasLetters(m.Row.TextOf(layout.Span{From: m.At.To, To: cell.To}), 3) && p.box[0] >= m.Row.BoxOf(cell)[2]
}

// heads says whether a label stands right over an address, whose alone it is then.
func heads(m page.LabelMatch, p party, h int) bool {
	b := m.Row.BoxOf(m.At)
	return p.page == m.Row.Page && p.box[0] < b[2] && b[0] < p.box[2] && p.box[1] > b[1] && p.box[1]-b[3] < 2*h
}

// guessRoles fills in what labels did not say. A line in the window of the
// envelope, the foot of the page, an address whose name is that of a web or mail
// address, one with a telephone beside it, and one over a label of the buyer's are the seller's; one
// that says who there shall get the letter, and what is left at the top, is the buyer's.
func (r *Reader) guessRoles(p *parties, marks []page.LabelMatch) {
	first := func(want func(*party) bool) *party {
		for i := range p.list {
			if x := &p.list[i]; x.role == "" && x != p.seller && x != p.Buyer && want(x) {
				return x
			}
		}
		return nil
	}
	for _, want := range []func(*party) bool{
		func(x *party) bool { return x.oneLine && !x.footer },
		func(x *party) bool { return x.headed && !x.footer },
		r.ownSite,
		func(x *party) bool { return x.note && !x.footer },
		func(x *party) bool { return p.Buyer == nil && overBuyer(x, marks) },
		func(x *party) bool { return x.footer },
	} {
		if p.seller == nil {
			p.seller = first(func(x *party) bool { return !x.addressed && want(x) })
		}
	}
	if p.Buyer == nil {
		p.Buyer = first(func(x *party) bool { return x.addressed && !x.same(p.seller) })
	}
	if p.seller == nil && p.Buyer == nil { // of two that nothing is said of, the letterhead comes first
		head := first(func(x *party) bool { return !x.footer })
		if first(func(x *party) bool { return !x.footer && !x.same(head) }) != nil {
			p.seller = head
		}
	}
	if p.Buyer == nil {
		p.Buyer = first(func(x *party) bool {
			return !x.footer && !x.oneLine && !x.same(p.seller) && (p.seller == nil || !alikeParts(x.Name.Text, p.seller.Name.Text))
		})
	}
	if p.seller == nil {
		p.seller = first(func(x *party) bool { return !x.same(p.Buyer) })
	}
	p.locateSeller()
}

// same says whether two addresses are one, printed twice.
func (p *party) same(o *party) bool {
	return o != nil && value.Compact(p.code) == value.Compact(o.code) && value.Squash(p.place.city) == value.Squash(o.place.city) &&
		(alikeParts(shortStreet.ReplaceAllString(p.street.Text, "str"), shortStreet.ReplaceAllString(o.street.Text, "str")) || alikeParts(p.Name.Text, o.Name.Text))
}

// shortStreet is the word that is cut short on one of two prints of an address.
var shortStreet = locale.NewPattern(`(?i){street}`)

// locateSeller takes the address where the seller is, instead of that where its letters go or where
// it is registered, and the country from wherever the address is printed with one.
func (p *parties) locateSeller() {
	if p.seller == nil {
		return
	}
	elsewhere := func(x *party) bool { return x.registered || locale.Begins("post boxes", x.street.Text) }
	if elsewhere(p.seller) {
		for i := range p.list {
			if x := &p.list[i]; !elsewhere(x) && x != p.Buyer && alikeParts(x.Name.Text, p.seller.Name.Text) {
				p.seller = x
				break
			}
		}
	}
	for i := range p.list {
		if x := &p.list[i]; p.seller.place.country == "" && x.same(p.seller) && x.place.country != "" {
			p.seller.place.country, p.seller.country = x.place.country, x.country
		}
	}
}

// alikeParts says whether two names or streets are one, though one may be longer.
func alikeParts(a, b string) bool {
	x, y := value.Squash(a), value.Squash(b)
	return min(len(x), len(y)) > 3 && (strings.Contains(x, y) || strings.Contains(y, x))
}

// overBuyer says whether a label of the buyer's stands lower on the page than x: what is
// under it was not read as an address then.
func overBuyer(x *party, marks []page.LabelMatch) bool {
	return slices.ContainsFunc(marks, func(m page.LabelMatch) bool {
		return roles[m.Field] == "buyer" && len(m.Form) > len("to") && m.Row.Page == x.page && m.Row.Index > x.row
	})
}
