package party

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

var roles = []string{"seller", "buyer", "other"}

// roleLabels are what stands over an address; the field of each is the number of its role.
var roleLabels = sync.OnceValue(func() (out []page.Label) {
	for i, words := range [][]string{locale.Words("sellers"), locale.Words("buyers"), locale.Words("other addresses")} {
		for k, s := range words {
			out = append(out, page.Label{Field: i, Form: value.Squash(s), Rank: k, Of: len(words)})
		}
	}
	return out
})

// roleOfLabel gives whose address a label stands over; "" for any other text.
func roleOfLabel(s string) string {
	form := value.Squash(s)
	for _, l := range slices.Backward(roleLabels()) {
		if l.Form == form {
			return roles[l.Field]
		}
	}
	return ""
}

// isRoleLabel says whether a text is such a label, in one language or in two: "Vendu à / Sold to".
func isRoleLabel(s string) bool {
	return !slices.ContainsFunc(strings.Split(s, "/"), func(half string) bool { return roleOfLabel(half) == "" })
}

// underRole says whose a name is by the label before it, and cuts that off.
func underRole(s string) (role, name string) {
	if before, after, _ := strings.Cut(s, ":"); strings.TrimSpace(after) != "" && roleOfLabel(before) != "" {
		return roleOfLabel(before), strings.TrimSpace(after)
	}
	return "", s
}

// Bounds of a label that no colon ends.
const (
	leadingWords = 3
	leastLeading = 5 // letters: "to" and "from" lead to much else
)

// ledByRole is underRole for a label that only its print tells from the name behind it: "Bill to Ash Ltd".
func ledByRole(s string) (role, name string) {
	words := strings.Fields(s)
	for n := min(leadingWords, len(words)-1); n > 0; n-- {
		label := strings.Join(words[:n], " ")
		if role := roleOfLabel(label); role != "" && value.HasLetters(label, leastLeading) && unicode.IsUpper([]rune(words[n])[0]) {
			return role, strings.Join(words[n:], " ")
		}
	}
	return "", s
}

// slipRows is how many rows lie between the head of a payment slip and the address on it at most.
const slipRows = 4

// roleMarks finds the labels of addresses that begin a cell. On the part of an invoice that goes back with the payment, what is
// sent "to" somebody comes from the buyer.
func (r *Reader) roleMarks() []page.LabelMatch {
	var marks []page.LabelMatch
	for _, m := range page.IndexLabels(roleLabels()).Matches(r.page.Layout.Rows) {
		if m.Sim < 1 || !m.Edge || m.At.From != pieceAt(m.Row, m.At).cell().At.From {
			continue
		}
		if m.Form == "to" && slices.ContainsFunc(r.cells(), func(c piece) bool { return isOver(c.Row, m.Row, slipRows) && begins(c.Text, "payment slips") }) {
			m.Field = slices.Index(roles, "seller")
		}
		marks = append(marks, m)
	}
	return marks
}

// assignRoles says which address is the seller's and which the buyer's: by the
// nearest label, by what the site knows of itself, else by where it stands.
func (r *Reader) assignRoles(ps *parties) {
	far, marks, addresses := map[*party]int{}, map[int][]page.LabelMatch{}, map[int][]*party{} // the last two by page
	for _, m := range ps.marks {
		marks[m.Row.Page] = append(marks[m.Row.Page], m)
	}
	for _, p := range ps.list {
		addresses[p.page] = append(addresses[p.page], p)
	}
	for _, p := range ps.list {
		if p.role == "" {
			p.role, far[p] = r.roleOf(p, marks[p.page], addresses[p.page])
		} else if !p.hasPlace() {
			far[p] = math.MaxInt
		}
		if p.role == "seller" && (ps.seller == nil || far[p] < far[ps.seller]) {
			ps.seller = p
		}
		if p.role == "buyer" && (ps.buyer == nil || far[p] < far[ps.buyer]) {
			ps.buyer = p
		}
	}
	r.setOurs(ps)
	r.guessRoles(ps)
	ps.locateSeller()
}

// labelWithin is how many heights of letters over its address a label stands at most.
const labelWithin = 9

// roleOf gives the role of the nearest label on its page that stands over an address, or left of it, and how far it is. One to the
// left is not its own where its text follows in its cell, or another of the page's addresses stands right under it.
func (r *Reader) roleOf(p *party, marks []page.LabelMatch, addresses []*party) (role string, best int) {
	best = math.MaxInt
	h := r.page.Layout.Heights[p.page]
	for _, m := range marks {
		b := m.Row.BoxOf(m.At)
		dx, dy := max(0, p.box[0]-b[2]), max(0, p.box[1]-b[3])
		if b[1] > p.box[3] || b[0] > p.box[2] || dy > labelWithin*h {
			continue
		}
		cell := pieceAt(m.Row, m.At).cell()
		ownText := value.HasLetters(m.Row.TextOf(layout.Span{From: m.At.To, To: cell.At.To}), 3) && p.box[0] >= cell.box()[2]
		heads := func(q *party) bool { return inColumn(q.box, b) && q.box[1] > b[1] && q.box[1]-b[3] < 2*h }
		if d := dy + dx/3; d < best && (dx == 0 || !ownText && !slices.ContainsFunc(addresses, heads)) {
			best, role = d, roles[m.Field]
		}
	}
	return role, best
}

// guessRoles fills in what labels did not say. A line in the window of the
// envelope, the foot of the page, an address whose name is that of a web or mail
// address, one with a telephone beside it, one over a label of the buyer's, one whose name the logo has and one under a large name
// at the very top are the seller's; one that says who there shall get the letter, and what is left at the top, is the buyer's.
func (r *Reader) guessRoles(ps *parties) {
	first := func(want func(*party) bool) *party {
		for _, p := range ps.list {
			if p.role == "" && p != ps.seller && p != ps.buyer && want(p) {
				return p
			}
		}
		return nil
	}
	for _, want := range []func(*party) bool{
		func(p *party) bool { return p.oneLine && !p.footer },
		func(p *party) bool { return p.headed && !p.footer },
		r.ownSite,
		func(p *party) bool { return p.note && !p.footer },
		func(p *party) bool { return ps.buyer == nil && ps.overBuyer(p) },
		r.underLogo,
		func(p *party) bool { return p.footer },
		func(p *party) bool { return p.page == 0 && p.box[1] < r.down(0, letterheadTo) && p.standsOut() },
	} {
		if ps.seller == nil {
			ps.seller = first(func(p *party) bool { return !p.addressed && want(p) })
		}
	}
	ps.buyer = cmp.Or(ps.buyer, first(func(p *party) bool { return p.addressed && !p.same(ps.seller) }))
	head := first(func(p *party) bool { return !p.footer })
	if ps.seller == nil && ps.buyer == nil && first(func(p *party) bool { return !p.footer && !p.same(head) }) != nil {
		ps.seller = head // of two that nothing is said of, the letterhead comes first
	}
	ps.buyer = cmp.Or(ps.buyer, first(func(p *party) bool {
		return !p.footer && !p.oneLine && !p.same(ps.seller) && (ps.seller == nil || !alikeParts(p.name.Text, ps.seller.name.Text))
	}))
	ps.seller = cmp.Or(ps.seller, first(func(p *party) bool { return !p.same(ps.buyer) }))
}

// logoRows is among how many rows of the first page a logo stands.
const logoRows = 3

// underLogo says whether large letters at the top of the first page are a part of the name of an address farther down.
func (r *Reader) underLogo(p *party) bool {
	rows := r.page.Layout.Rows
	return p.name.Row != nil && !p.footer && slices.ContainsFunc(rows[:min(logoRows, p.name.Row.Index)], func(rw *layout.Row) bool {
		return rw.Page == 0 && r.isLarge(rw.Box.H()) && value.HasLetters(rw.Text, leastPlace) && holds(p.name.Text, rw.Text)
	})
}

// standsOut says whether the name of an address is in larger letters than its street, as that of who is written to is not.
func (p *party) standsOut() bool { return p.name.Row != nil && p.street.smaller(p.name) }

// overBuyer says whether a label of the buyer's stands lower on the page than p: what is
// under it was not read as an address then.
func (ps *parties) overBuyer(p *party) bool {
	return slices.ContainsFunc(ps.marks, func(m page.LabelMatch) bool {
		return roles[m.Field] == "buyer" && len(m.Form) > len("to") && m.Row.Page == p.page && m.Row.Index > p.row
	})
}

// shortStreet is the word that is cut short on one of two prints of an address.
var shortStreet = locale.NewPattern(`(?i){street}`)

// same says whether two addresses are one, printed twice.
func (p *party) same(o *party) bool {
	return o != nil && alike(p.postcode, o.postcode) && alike(p.town, o.town) &&
		(alikeParts(shortStreet.ReplaceAllString(p.street.Text, "str"), shortStreet.ReplaceAllString(o.street.Text, "str")) || alikeParts(p.name.Text, o.name.Text))
}

// locateSeller takes the address where the seller is, instead of that where its letters go or where
// it is registered, and the country from wherever the address is printed with one.
func (ps *parties) locateSeller() {
	if ps.seller == nil {
		return
	}
	elsewhere := func(p *party) bool { return p.registered || begins(p.street.Text, "post boxes") }
	for _, p := range ps.list {
		if elsewhere(ps.seller) && !elsewhere(p) && p != ps.buyer && alikeParts(p.name.Text, ps.seller.name.Text) {
			ps.seller = p
		}
	}
	for _, p := range ps.list {
		if ps.seller.country == "" && p.country != "" && p.same(ps.seller) {
			ps.seller.country, ps.seller.land = p.country, p.land
		}
	}
}
