package party

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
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
	name = r.companyOf(name, others)
	// Where the name begins and ends.
	if short := cutAddress(name.Value); short != name.Value {
		name = r.instead(name, r.pieceOf(name).part(short))
	}
	name = r.wholeSign(r.inOneColumn(name))
	name = r.lineAbove(name)
	name = r.inFull(name)
	return r.withoutLogo(name)
}

// pieceOf gives where a candidate stands, with its value.
func (r *Reader) pieceOf(c page.Scored) piece { return piece{r.page.Layout.Rows[c.Row], c.At, c.Value} }

// inPlaceOf gives the place of a name to another one, which is as likely, and instead gives it to a piece.
func inPlaceOf(of, c page.Scored) page.Scored {
	c.Method, c.Score, c.Rule = of.Method, of.Score, of.Rule
	return c
}

func (r *Reader) instead(of page.Scored, p piece) page.Scored {
	return inPlaceOf(of, r.candidate(of.Type, p, of.Score))
}

// captionWithin is how many rows under a label of buyers they are named at most.
const captionWithin = 3

// besideBuyer cuts off a name what stands on its line under a label of buyers.
func (r *Reader) besideBuyer(name page.Scored) page.Scored {
	rw, h := r.page.Layout.Rows[name.Row], r.page.Layout.Heights[name.Page]
	for _, c := range rw.Cells {
		if c.From > name.At.From && c.From < name.At.To && slices.ContainsFunc(r.parties().marks, func(m page.LabelMatch) bool {
			return roles[m.Field] == "buyer" && isOver(m.Row, rw, captionWithin) && value.Abs(m.Row.BoxOf(m.At)[0]-rw.BoxOf(c)[0]) <= 2*h
		}) {
			return r.instead(name, pieceAt(rw, layout.Span{From: name.At.From, To: c.From}).name())
		}
	}
	return name
}

// inOneColumn cuts off a name what stands far behind it on its line, such as the title of the paper.
func (r *Reader) inOneColumn(name page.Scored) page.Scored {
	whole := r.pieceOf(name)
	if whole.At.To <= whole.cell().At.To || !alike(name.Value, whole.Row.TextOf(whole.At)) {
		return name
	}
	parts := r.columnsOf(Line{piece: whole})
	if len(parts) < 2 || parts[1].At.From >= whole.At.To || !parts[0].mayName() || !value.HasLetters(parts[0].Text, leastName) ||
		hasForm(name.Value) != hasForm(parts[0].Text) {
		return name
	}
	return r.instead(name, parts[0].name())
}

// businessOf gives the name of a business over the line that says who owns it: "Malerbetrieb Kettler", "Inh. Bernd Kettler".
func (r *Reader) businessOf(name page.Scored) page.Scored {
	if !begins(name.Value, "owners") {
		return name
	}
	if above := r.column(r.pieceOf(name).cell(), up, 1); len(above) > 0 && names(above[0].Text) && !value.HasDigit(above[0].Text) {
		return r.instead(name, above[0])
	}
	return name
}

// overAddress gives for a name without a legal form the one that stands over an address and is that of a web or mail address on
// the page, wherever that is: some receipts say last who thanks.
func (r *Reader) overAddress(name page.Scored) page.Scored {
	if len(r.sites()) == 0 || isCompany(name.Value) {
		return name
	}
	for _, c := range r.cells() {
		next := r.page.Layout.Below(c.Row, 1)
		if len(c.Row.Cells) > 1 || len(next) == 0 || !r.hasSite(c.name().Text) || addressScore(next[0].Text) < addressSign || r.inBuyer(c.Row, c.Text) {
			continue
		}
		other := r.candidate(name.Type, c.name(), weight.NameInSite)
		if other.Method, other.Rule = name.Method, name.Rule; !alikeParts(other.Value, name.Value) {
			return other
		}
		break
	}
	return name
}

// companyOf gives the company of which a name is a part, unless that is whom it bills: "Contoso Ltd" for "Contoso Billing".
func (r *Reader) companyOf(name page.Scored, others []page.Scored) page.Scored {
	if hasForm(name.Value) {
		return name
	}
	b, own := r.parties().buyer, coreOf(name.Value)
	for _, c := range others {
		if core := coreOf(c.Value); len(core) > leastName && strings.HasPrefix(own, core) && hasForm(c.Value) &&
			(b == nil || b.role != "buyer" || !r.inBuyer(r.page.Layout.Rows[c.Row], core)) {
			return c
		}
	}
	return name
}

// inFull gives a name as the page has it elsewhere, between the marks that part a foot line or with the line under it: where that
// adds its legal form in a narrow column, or a web or mail address says how the name goes on, with a form that may not be known.
func (r *Reader) inFull(name page.Scored) page.Scored {
	if hasForm(name.Value) && (len(r.sites()) == 0 || r.hasSite(name.Value)) {
		return name
	}
	best := name
	take := func(p piece, box doc.Box, formed bool) {
		if len(p.Text) > len(best.Value) && holds(p.Text, name.Value) &&
			(formed || r.hasSite(p.Text) && !value.HasDigit(p.Text) && !contact.MatchString(p.Text) && !bareSite.MatchString(p.Text)) {
			best = r.instead(name, p)
			best.Box = best.Box.Union(box)
		}
	}
	for _, c := range r.cells() {
		if len(r.sites()) == 0 && !alike(c.Text, name.Value) {
			continue
		}
		parts := strings.FieldsFunc(c.Text, func(r rune) bool { return strings.ContainsRune("|·•:;,", r) })
		for _, text := range parts {
			take(c.part(strings.TrimSpace(text)), doc.Box{}, false)
		}
		for _, below := range r.column(c, down, 1) {
			formed := alike(c.Text, name.Value) && !hasForm(c.Text) && hasForm(below.Text) && coreOf(below.Text) == ""
			if formed || len(parts) == 1 && !r.hasSite(c.Text) && !isRoleLabel(c.Text) {
				take(c.saying(c.Text+" "+below.Text), below.box(), formed)
			}
		}
	}
	return best
}

// withoutLogo cuts off a character before a name that its web address has without it: a part of the logo was read as one.
func (r *Reader) withoutLogo(name page.Scored) page.Scored {
	mark, rest, _ := strings.Cut(name.Value, " ")
	if utf8.RuneCountInString(mark) != 1 || !slices.Contains(r.sites(), coreOf(rest)) {
		return name
	}
	return r.instead(name, r.pieceOf(name).part(rest))
}
