package party

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// A page names its sender several times: at the head, at the foot, as the holder of the account, in web and mail
// addresses. Each kind of place is a witness for a name, and a logo, a slogan or a guest has none.

const (
	vouchedAmong = 6    // names that are heard
	vouchedFrom  = 0.25 // of the score of the first, for a company that is named in full where the first is not
	outvotedFrom = 0.1  // the same for anybody whom two more kinds of places name
	leastVouched = 4    // letters of a name beside its legal form
	headTo       = 30   // where the head of a page ends, in hundredths of its height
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

// bareSite is a web address that nothing announces.
var bareSite = regexp.MustCompile(`(?:^|\s)([a-z\d\-]{5,}\.[a-z]{2,3}(?:\.[a-z]{2})?)(?:[\s.,;)]|$)`)

// sites gives the names in web and mail addresses, as they are compared.
func (r *Reader) sites() []string {
	if r.domains == nil {
		r.domains = []string{}
		for _, rw := range r.page.Layout.Rows {
			for _, m := range append(linked.FindAllStringSubmatch(rw.Text, -1), bareSite.FindAllStringSubmatch(rw.Text, -1)...) {
				domain, _, _ := strings.Cut(strings.TrimPrefix(m[1], "www."), ".")
				if domain = value.Squash(domain); len(domain) > leastVouched {
					r.domains = append(r.domains, domain)
				}
			}
		}
	}
	return r.domains
}

// placeOf says in what kind of place a row names somebody.
func (r *Reader) placeOf(rw *layout.Row, own string) witness {
	_, height := r.page.Extent(r.page.Layout.Pages[rw.Page])
	switch {
	case accountHolder.MatchString(rw.Text):
		return ofAccount
	case slices.ContainsFunc(r.Parties().list, func(p party) bool {
		return p.oneLine && !p.footer && p.Name.Row == rw && strings.Contains(value.Squash(p.Name.Text), own)
	}):
		return overWindow
	case rw.Page == 0 && rw.Box[3] < headTo*height/100:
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

// billed says whether a name stands in an address that a caption says to be the buyer's.
func (r *Reader) billed(c page.Scored, own string) bool {
	b := r.Parties().Buyer
	return b != nil && b.role == "buyer" && r.inBuyer(r.page.Layout.Rows[c.Row], own)
}

// Vouched puts the name first that most kinds of places on the page vouch for, where another one of the likeliest has
// fewer, and gives it in full: with the legal form that stands behind it elsewhere.
func (r *Reader) Vouched(ranked []page.Scored) []page.Scored {
	if len(ranked) == 0 {
		return ranked
	}
	best, most := 0, r.Witnesses(ranked[0].Value)
	for k := 1; k < min(len(ranked), vouchedAmong); k++ {
		if ranked[k].Score < outvotedFrom*ranked[0].Score {
			break
		}
		if bankName.MatchString(ranked[k].Value) && !bankName.MatchString(ranked[0].Value) {
			continue // its name stands beside its account, and in full
		}
		if value.LegalForm.MatchString(ranked[0].Value) && !value.LegalForm.MatchString(ranked[k].Value) {
			continue // a brand has more places than the company behind it
		}
		legal := best == 0 && ranked[k].Score >= vouchedFrom*ranked[0].Score && value.LegalForm.MatchString(ranked[k].Value) && !value.LegalForm.MatchString(ranked[0].Value)
		if n := r.Witnesses(ranked[k].Value); n > most+1 || legal && n > max(most, 1) {
			best, most = k, n
		}
	}
	first := r.tradesAs(r.businessOf(r.besideBuyer(ranked[best])))
	if most < 2 && !value.LegalForm.MatchString(notLegal.ReplaceAllString(first.Value, "")) {
		if c, ok := r.overAddress(first.Type); ok && !alikeParts(c.Value, first.Value) {
			c.Method, c.Rule = first.Method, first.Rule
			first = c
		}
	}
	for _, c := range ranked { // "Contoso Billing" is a part of "Contoso Ltd", unless that is whom it bills
		if core := coreOf(c.Value); len(core) > leastVouched && strings.HasPrefix(coreOf(first.Value), core) && !r.billed(c, core) && value.LegalForm.MatchString(c.Value) && !value.LegalForm.MatchString(first.Value) {
			first = c
			break
		}
	}
	if !value.LegalForm.MatchString(first.Value) {
		first = r.withForm(first)
	}
	first = r.withoutLogo(r.asSite(r.lineAbove(r.wholeSign(r.withoutAddress(first)))))
	if first.Value == ranked[0].Value {
		return ranked
	}
	first.Score = max(first.Score, ranked[0].Score)
	out := []page.Scored{first}
	for _, c := range ranked {
		if c.Value != first.Value {
			out = append(out, c)
		}
	}
	return out
}

// instead gives the place of a name to another one, which is as likely.
func (r *Reader) instead(of page.Scored, rw *layout.Row, at layout.Span, name string) page.Scored {
	c := r.page.LineValue(of.Type, rw, at, name, of.Score)
	c.Method, c.Score, c.Rule = of.Method, of.Score, of.Rule
	return c
}

// ownedBy begins the line that says whose a business is.
var ownedBy = locale.NewPattern(`(?i)^{owners}`)

// businessOf gives the name of a business over the line that says who owns it: "Malerbetrieb Kettler", "Inh. Bernd Kettler".
func (r *Reader) businessOf(name page.Scored) page.Scored {
	if !ownedBy.MatchString(name.Value) {
		return name
	}
	rw := r.page.Layout.Rows[name.Row]
	for _, above := range r.column(rw, rw.Cells[rw.Tokens[name.At.From].Cell], -1, 1) {
		if value.HasLetters(above.Text, 3) && !value.HasDigit(above.Text) && !contact.MatchString(above.Text) {
			return r.instead(name, above.Row, above.At, above.Text)
		}
	}
	return name
}

// Words of a person's name, and of the sign under which he works.
const (
	personWords = 3
	tradeWords  = 4
)

// tradesAs gives the name on the sign of somebody who trades under a part of his own: "Studio Marloes" over "Marloes Tuinstra".
func (r *Reader) tradesAs(name page.Scored) page.Scored {
	own := strings.Fields(value.Fold(name.Value))
	if len(own) < 2 || len(own) > personWords || value.LegalForm.MatchString(name.Value) || value.HasDigit(name.Value) {
		return name
	}
	for _, l := range r.HeadLines() {
		if l.Row.Index >= name.Row {
			break
		}
		sign := strings.Fields(value.Fold(l.Text))
		shared := slices.ContainsFunc(sign, func(w string) bool { return len(w) >= leastVouched && slices.Contains(own, w) })
		more := slices.ContainsFunc(sign, func(w string) bool { return len(w) >= leastVouched && !slices.Contains(own, w) })
		if shared && more && len(sign) <= tradeWords && l.kind == plainLine && len(l.Row.Cells) == 1 && !value.HasDigit(l.Text) && 100*l.Row.Box.H() >= signSize*r.page.Layout.Heights[0] {
			return r.instead(name, l.Row, l.At, l.Text)
		}
	}
	return name
}

// withoutAddress cuts the address off a name that goes on with it on one line.
func (r *Reader) withoutAddress(name page.Scored) page.Scored {
	short := cutAddress(name.Value)
	if short == name.Value {
		return name
	}
	at := layout.Span{From: name.At.From, To: min(name.At.To, name.At.From+len(strings.Fields(short)))}
	return r.instead(name, r.page.Layout.Rows[name.Row], at, short)
}

// withoutLogo cuts off a character before a name that its web address has without it: a part of the logo was read as one.
func (r *Reader) withoutLogo(name page.Scored) page.Scored {
	mark, rest, _ := strings.Cut(name.Value, " ")
	if utf8.RuneCountInString(mark) != 1 || name.At.To-name.At.From < 2 || !slices.Contains(r.sites(), coreOf(rest)) {
		return name
	}
	return r.instead(name, r.page.Layout.Rows[name.Row], layout.Span{From: name.At.From + 1, To: name.At.To}, rest)
}

// withForm adds to a name the legal form that stands on the line under it elsewhere on the page, in a narrow column.
func (r *Reader) withForm(name page.Scored) page.Scored {
	for _, rw := range r.page.Layout.Rows {
		if !strings.Contains(r.squashed(rw), value.Squash(name.Value)) {
			continue
		}
		for _, c := range rw.Cells {
			if value.Squash(rw.TextOf(c)) != value.Squash(name.Value) {
				continue
			}
			for _, below := range r.column(rw, c, 1, 1) {
				if value.LegalForm.MatchString(below.Text) && coreOf(below.Text) == "" {
					whole := r.instead(name, rw, c, rw.TextOf(c)+" "+below.Text)
					whole.Box = whole.Box.Union(below.Row.BoxOf(below.At))
					return whole
				}
			}
		}
	}
	return name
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
	for _, rw := range r.page.Layout.Rows {
		for _, c := range rw.Cells {
			text := rw.TextOf(c)
			if len(text) > 80 || !value.LegalForm.MatchString(text) {
				continue
			}
			if other, _ := companyIn(rw, c); len(coreOf(other)) >= leastVouched && !alikeParts(other, name) && !bankName.MatchString(other) && !r.inBuyer(rw, coreOf(other)) && !r.buys(other) {
				return true
			}
		}
	}
	return false
}
