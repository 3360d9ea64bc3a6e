package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// mended gives the name that was chosen as the rest of the page has it. Each step leaves alone what it knows nothing of.
func (r *Reader) mended(name page.Scored, witnesses int, others []page.Scored) page.Scored {
	// Who is meant.
	name = r.besideBuyer(name)
	name = r.businessOf(name)
	name = r.tradesAs(name)
	if witnesses < 2 {
		name = r.overAddress(name)
	}
	// The legal form.
	name = r.companyOf(name, others)
	name = r.withForm(name)
	// Where the name begins and ends.
	name = r.withoutAddress(name)
	name = r.wholeSign(name)
	name = r.lineAbove(name)
	name = r.asSite(name)
	return r.withoutLogo(name)
}

// companyOf gives the company of which a name is a part, unless that is whom it bills: "Contoso Ltd" for "Contoso Billing".
func (r *Reader) companyOf(name page.Scored, others []page.Scored) page.Scored {
	if value.LegalForm.MatchString(name.Value) {
		return name
	}
	b, own := r.Parties().Buyer, coreOf(name.Value)
	for _, c := range others {
		core := coreOf(c.Value)
		if len(core) <= leastVouched || !strings.HasPrefix(own, core) || !value.LegalForm.MatchString(c.Value) {
			continue
		}
		if b == nil || b.role != "buyer" || !r.inBuyer(r.page.Layout.Rows[c.Row], core) {
			return c
		}
	}
	return name
}

// instead gives the place of a name to another one, which is as likely.
func (r *Reader) instead(of page.Scored, rw *layout.Row, at layout.Span, name string) page.Scored {
	c := r.page.LineValue(of.Type, rw, at, name, of.Score)
	c.Method, c.Score, c.Rule = of.Method, of.Score, of.Rule
	return c
}

// businessOf gives the name of a business over the line that says who owns it: "Malerbetrieb Kettler", "Inh. Bernd Kettler".
func (r *Reader) businessOf(name page.Scored) page.Scored {
	if !locale.Begins("owners", name.Value) {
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

// withForm adds to a name the legal form that stands on the line under it elsewhere on the page, in a narrow column.
func (r *Reader) withForm(name page.Scored) page.Scored {
	if value.LegalForm.MatchString(name.Value) {
		return name
	}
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

// besideBuyer cuts off a name what stands on its line under a caption of buyers.
func (r *Reader) besideBuyer(name page.Scored) page.Scored {
	rw := r.page.Layout.Rows[name.Row]
	for _, c := range rw.Cells {
		if c.From <= name.At.From || c.From >= name.At.To || !r.underBuyers(rw, c) {
			continue
		}
		text, at := TrimName(lineAt(rw, layout.Span{From: name.At.From, To: c.From}))
		return r.instead(name, rw, at, text)
	}
	return name
}

// captionWithin is how many rows under a caption of buyers they are named at most.
const captionWithin = 3

// underBuyers says whether a cell begins under a caption of buyers.
func (r *Reader) underBuyers(rw *layout.Row, c layout.Span) bool {
	left, h := rw.BoxOf(c)[0], r.page.Layout.Heights[rw.Page]
	return slices.ContainsFunc(r.Parties().marks, func(m page.LabelMatch) bool {
		return roles[m.Field] == "buyer" && m.Row.Page == rw.Page && m.Row.Index < rw.Index && m.Row.Index >= rw.Index-captionWithin &&
			value.Abs(m.Row.BoxOf(m.At)[0]-left) <= 2*h
	})
}
