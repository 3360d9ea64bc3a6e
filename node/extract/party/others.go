package party

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// Domestic is the method of a country that is not printed but the sender's own.
const Domestic = "domestic"

// otherValues gives what may also be a part of the party mine: other lines of its
// block, the same part of all other parties, and for the seller's name any line
// with a legal form.
func (r *Reader) otherValues(spec doc.FieldSpec, role, part string, mine *party) []page.Scored {
	var out []page.Scored
	add := func(p layout.Piece, text string, score float64) {
		if p.Row != nil && strings.TrimSpace(text) != "" {
			out = append(out, r.page.LineValue(spec.Type, p.Row, p.At, text, score))
		}
	}
	ps := r.Parties()
	for i := range ps.list {
		p := &ps.list[i]
		if p.page > 1 && p.page < len(r.page.Layout.Pages)-1 {
			continue
		}
		score := weight.OtherBlock
		if p == mine {
			score = weight.OwnBlock
		}
		switch part {
		case "name":
			add(p.Name, p.Name.Text, score)
			for k := 1; k < len(p.lines) && p == mine; k++ {
				add(p.lines[k], p.lines[k].Text, score)
				if k+1 < len(p.lines) && gapAbove(p.lines[k], p.lines[k+1]) < p.lines[k].Row.Box.H()*3/2 {
					add(p.lines[k+1], p.lines[k+1].Text+" "+p.lines[k].Text, score)
				}
			}
		case "street":
			add(p.street, p.street.Text, score)
			text := ""
			for k := 0; k < len(p.lines) && p == mine && p.lines[k].Row != p.Name.Row; k++ {
				text = strings.TrimSuffix(p.lines[k].Text+", "+text, ", ")
				add(p.lines[k], text, score)
			}
		case "postcode":
			add(p.city, p.place.postcode, score)
		case "city":
			add(p.city, p.place.city, score)
		}
	}
	if role == "seller" && part == "name" {
		out = append(out, r.companies(spec)...)
	}
	return out
}

// maxAny is how many cells with a legal form are offered.
const maxAny = 12

// companies gives the cells of the first and last page that hold a legal form.
func (r *Reader) companies(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, rw := range r.page.Layout.Rows {
		if rw.Page > 0 && rw.Page < len(r.page.Layout.Pages)-1 {
			continue
		}
		for _, c := range rw.Cells {
			text := rw.TextOf(c)
			if len(text) > longestName || !value.LegalForm.MatchString(text) {
				continue
			}
			name, at := TrimName(lineAt(rw, c))
			if value.HasLetters(name, 4) && len(out) < maxAny {
				out = append(out, r.page.LineValue(spec.Type, rw, at, name, weight.AnyCompany))
			}
		}
	}
	return out
}

var accountHolder = locale.NewPattern(`(?i){account holders}\s*:?\s+(\S.*)`)

// accountHolders gives the names to which the account is said to belong that is paid to.
func (r *Reader) accountHolders(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, rw := range r.page.Layout.Rows {
		if m := accountHolder.FindStringSubmatchIndex(rw.Text); m != nil {
			at := rw.SpanAt(m[2], m[3])
			at.To = min(at.To, rw.Cells[rw.Tokens[at.From].Cell].To)
			name, at := TrimName(lineAt(rw, at))
			out = append(out, r.page.LineValue(spec.Type, rw, at, name, weight.AccountHolder))
		}
	}
	return out
}

// sameCountry gives the buyer the seller's country where nothing on the page says
// another: letters within a country are addressed without it.
func (r *Reader) sameCountry(spec doc.FieldSpec, role string, ps *parties, ranked []page.Scored) []page.Scored {
	if role != "buyer" || ps.Buyer == nil || ps.seller == nil || len(ranked) > 0 && ranked[0].Score >= page.MinScore {
		return ranked
	}
	if i := r.page.FieldHinted("seller country"); i >= 0 {
		if cs := r.Part(i, r.page.Fields[i], "seller", "country"); len(cs) > 0 && cs[0].Score >= page.MinScore {
			c := r.page.LineValue(spec.Type, ps.Buyer.city.Row, ps.Buyer.city.At, ps.Buyer.city.Text, weight.CountryOfSeller)
			c.Value, c.Method = cs[0].Value, Domestic
			return append([]page.Scored{c}, ranked...)
		}
	}
	return ranked
}

// KeepApart lets a name or VAT number be only one party's, since nobody sends invoices to
// himself: of names the seller's, unless the addresses say that it is the buyer's, of numbers
// whose they more likely are. What is the site's own is no seller's at all.
func (r *Reader) KeepApart(ranked [][]page.Scored) {
	r.dropOurs(ranked)
	for _, part := range []string{"name", "vat"} {
		seller, buyer := r.page.FieldHinted("seller "+part), r.page.FieldHinted("buyer "+part)
		if seller < 0 || buyer < 0 {
			continue
		}
		for len(ranked[seller]) > 0 && len(ranked[buyer]) > 0 {
			s, b := ranked[seller][0], ranked[buyer][0]
			if _, named, _ := strings.Cut(s.Value, ": "); value.Squash(s.Value) != value.Squash(b.Value) && value.Squash(named) != value.Squash(b.Value) { // "To: Ash Ltd"
				break
			}
			sellers := s.Score >= b.Score
			if part == "name" {
				ps := r.Parties()
				sellers = !ps.named(ps.Buyer, b)
				if !sellers && ps.named(ps.seller, s) {
					break
				}
			}
			if sellers {
				ranked[buyer] = ranked[buyer][1:]
			} else {
				ranked[seller] = ranked[seller][1:]
			}
		}
	}
}

// named says whether c is the name of a party.
func (p *parties) named(x *party, c page.Scored) bool {
	return x != nil && value.Squash(x.Name.Text) == value.Squash(c.Value)
}
