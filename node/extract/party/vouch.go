package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// A page names its sender several times: at the head, at the foot, as the holder of the account, in web and mail
// addresses. Each kind of place is a witness for a name, and a logo, a slogan or a guest has none.

const (
	vouchedAmong = 6 // names that are heard
	leastVouched = 4 // letters of a name beside its legal form
)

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
	witnesses
)

// Witnesses gives how many kinds of places on the page name somebody.
func (r *Reader) Witnesses(name string) int {
	own := coreOf(name)
	if len(own) < leastVouched {
		return 0
	}
	var said [witnesses]bool
	for _, domain := range r.sites() {
		said[inSite] = said[inSite] || strings.Contains(own, domain) || strings.Contains(domain, own)
		said[isSite] = said[isSite] || domain == own
	}
	for _, rw := range r.page.Layout.Rows {
		if strings.Contains(r.squashed(rw), own) && !r.inBuyer(rw, own) {
			said[r.placeOf(rw, own)] = true
			said[inRegister] = said[inRegister] || r.isLow(rw) && r.registerNear(rw.Index)
		}
	}
	n := 0
	for _, s := range said {
		if s {
			n++
		}
	}
	return n
}

// signed says whether a firm names itself so where it says who it is: its head and its web address have its brand.
func (r *Reader) signed(name string) bool {
	own := coreOf(name)
	return slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool {
		if !strings.Contains(r.squashed(rw), own) || r.placeOf(rw, own) == atHead || r.inBuyer(rw, own) {
			return false
		}
		return strings.Contains(value.Squash(bareSite.ReplaceAllString(linked.ReplaceAllString(rw.Text, " "), " ")), own)
	})
}

// placeOf says in what kind of place a row names somebody.
func (r *Reader) placeOf(rw *layout.Row, own string) witness {
	switch {
	case accountHolder.MatchString(rw.Text):
		return ofAccount
	case slices.ContainsFunc(r.Parties().list, func(p party) bool {
		return p.oneLine && !p.footer && p.Name.Row == rw && strings.Contains(value.Squash(p.Name.Text), own)
	}):
		return overWindow
	case rw.Page == 0 && rw.Box[3] < r.down(0, headTo):
		return atHead
	}
	return atFoot
}

// coreOf gives a name without what its legal form is, as it is compared; a short one with it.
func coreOf(name string) string {
	core := value.Squash(value.LegalForm.ReplaceAllString(name, " "))
	if whole := value.Squash(name); core != "" && len(core) < leastVouched && len(whole) > leastVouched {
		return whole
	}
	return core
}

func (r *Reader) squashed(rw *layout.Row) string {
	if r.forms == nil {
		r.forms = make([]string, len(r.page.Layout.Rows))
		for i, rw := range r.page.Layout.Rows {
			r.forms[i] = value.Squash(rw.Text)
		}
	}
	return r.forms[rw.Index]
}

// inBuyer says whether a row names somebody only in the address of the buyer.
func (r *Reader) inBuyer(rw *layout.Row, own string) bool {
	b := r.Parties().Buyer
	if b == nil || rw.Page != b.page || rw.Box[3] <= b.box[1] || rw.Box[1] >= b.box[3] {
		return false
	}
	return !slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
		box := rw.BoxOf(c)
		return (box[2] <= b.box[0] || box[0] >= b.box[2]) && strings.Contains(value.Squash(rw.TextOf(c)), own)
	})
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
	most, topLegal := r.Witnesses(top.Value), value.LegalForm.MatchString(top.Value)
	for k := 1; k < min(len(ranked), vouchedAmong) && ranked[k].Score >= weight.OutvotedFrom*top.Score; k++ {
		c := ranked[k]
		legal := value.LegalForm.MatchString(c.Value)
		if locale.Has("banks", c.Value) && !locale.Has("banks", top.Value) {
			continue // its name stands beside its account, and in full
		}
		if topLegal && !legal {
			continue // a brand has more places than the company behind it
		}
		fuller := best == 0 && c.Score >= weight.VouchedFrom*top.Score && legal && !topLegal
		if n := r.Witnesses(c.Value); n > most+1 || fuller && n > max(most, 1) {
			best, most = k, n
		}
	}
	return best, most
}

// rowsWith counts the rows that hold a name, as it is compared.
func (r *Reader) rowsWith(own string) int {
	n := 0
	for _, rw := range r.page.Layout.Rows {
		if strings.Contains(r.squashed(rw), own) {
			n++
		}
	}
	return n
}

// buys says whether a name is that of the buyer, or of the site, wherever it stands: a slip to be sent back names them as well.
func (r *Reader) buys(name string) bool {
	b := r.Parties().Buyer
	return r.page.Site.Named(name) != nil || b != nil && b.role == "buyer" && alikeParts(b.Name.Text, name)
}

// OtherCompany says whether the page names a company by its legal form, or the holder of an account, that is neither this one
// nor the buyer: the brand at the head is not who sends the bill then.
func (r *Reader) OtherCompany(spec doc.FieldSpec, name string) bool {
	if slices.ContainsFunc(r.accountHolders(spec), func(c page.Scored) bool { return !alikeParts(c.Value, name) }) {
		return true
	}
	return r.anyCell(func(rw *layout.Row, c layout.Span) bool {
		if text := rw.TextOf(c); len(text) > longestName || !value.LegalForm.MatchString(text) {
			return false
		}
		other, _ := companyIn(rw, c)
		return len(coreOf(other)) >= leastVouched && !alikeParts(other, name) && !locale.Has("banks", other) && !r.inBuyer(rw, coreOf(other)) && !r.buys(other)
	})
}
