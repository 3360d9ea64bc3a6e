package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// A page names its sender several times: at the head, at the foot, as the holder of the account, in web and mail
// addresses. Each kind of place is a witness for a name, and a logo, a slogan or a guest has none.

// vouchedAmong is how many names are heard.
const vouchedAmong = 6

// kinds of places that name somebody.
type witness int

const (
	atHead     witness = iota
	atFoot             // or anywhere else below the head
	ofAccount          // as its holder
	overWindow         // in an address on one line, as it stands over the window of an envelope
	inRegister         // beside words of a register, in the lower part of a page
	inSite             // in a web or mail address, of which the name is a part or the other way round
	isSite             // that is the name, which nobody else has
)

// witnesses gives how many kinds of places on the page name somebody.
func (r *Reader) witnesses(name string) int {
	own := coreOf(name)
	if len(own) < leastName {
		return 0
	}
	said := map[witness]bool{}
	for _, domain := range r.sites() {
		if alikeParts(own, domain) {
			said[inSite] = true
		}
		if domain == own {
			said[isSite] = true
		}
	}
	for _, rw := range r.rowsWith(own) {
		if r.inBuyer(rw, own) {
			continue
		}
		if said[r.placeOf(rw, own)] = true; r.inImprint(rw) {
			said[inRegister] = true
		}
	}
	return len(said)
}

// placeOf says in what kind of place a row names somebody.
func (r *Reader) placeOf(rw *layout.Row, own string) witness {
	switch {
	case accountHolder.MatchString(rw.Text):
		return ofAccount
	case slices.ContainsFunc(r.parties().list, func(p *party) bool { return p.oneLine && !p.footer && p.name.Row == rw && holds(p.name.Text, own) }):
		return overWindow
	case rw.Page == 0 && rw.Box[3] < r.down(0, headTo):
		return atHead
	}
	return atFoot
}

// rowsWith gives the rows that hold a name, as it is compared.
func (r *Reader) rowsWith(own string) []*layout.Row {
	var out []*layout.Row
	for i, rw := range r.page.Layout.Rows {
		if i == len(r.forms) {
			r.forms = append(r.forms, value.Squash(rw.Text))
		}
		if strings.Contains(r.forms[i], own) {
			out = append(out, rw)
		}
	}
	return out
}

// inBuyer says whether a row names somebody only in the address of the buyer.
func (r *Reader) inBuyer(rw *layout.Row, name string) bool {
	b := r.parties().buyer
	return b != nil && rw.Page == b.page && inRow(rw.Box, b.box) &&
		!slices.ContainsFunc(rw.Cells, func(c layout.Span) bool { return !inColumn(rw.BoxOf(c), b.box) && holds(rw.TextOf(c), name) })
}

// Vouched puts the name first that most kinds of places on the page vouch for, where another one of the likeliest has
// fewer, and gives it in full.
func (r *Reader) Vouched(ranked []page.Scored) []page.Scored {
	if len(ranked) == 0 {
		return ranked
	}
	best, most := r.mostVouched(ranked)
	first := r.mended(ranked[best], most, ranked)
	if first.Value == ranked[0].Value {
		return ranked
	}
	first.Score = max(first.Score, ranked[0].Score)
	return append([]page.Scored{first}, slices.DeleteFunc(slices.Clone(ranked), func(c page.Scored) bool { return c.Value == first.Value })...)
}

// mostVouched gives which of the likeliest names has clearly more witnesses than the first, and how many; the first where none has.
func (r *Reader) mostVouched(ranked []page.Scored) (best, most int) {
	top := ranked[0]
	most, topLegal := r.witnesses(top.Value), hasForm(top.Value)
	for k := 1; k < min(len(ranked), vouchedAmong) && ranked[k].Score >= weight.OutvotedFrom*top.Score; k++ {
		c, legal := ranked[k], hasForm(ranked[k].Value)
		// A bank's name stands beside its account, and in full; a brand has more places than the company behind it.
		if has(c.Value, "banks") && !has(top.Value, "banks") || topLegal && !legal {
			continue
		}
		fuller := best == 0 && c.Score >= weight.VouchedFrom*top.Score && legal && !topLegal
		if n := r.witnesses(c.Value); n > most+1 || fuller && n > max(most, 1) {
			best, most = k, n
		}
	}
	return best, most
}
