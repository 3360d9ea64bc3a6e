package choices

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/weight"
)

// customer gives the candidates for whom a document is made out to: beside labels, as the term that
// an agreement defines ("Ash Motors (the “Advertiser”)"), or else as the addressee.
func (r *Reader) customer(i int, spec doc.FieldSpec) []page.Scored {
	out := r.Page.Rank(i)
	for _, a := range r.prose.Announcements(i, termsOf(spec)) {
		out = append(out, r.prose.NameAt(spec, a)...)
	}
	if len(out) > 0 {
		return r.Page.BestOfEach(out)
	}
	p := r.Party.Parties().Buyer
	if p == nil || p.Name.Row == nil || r.Page.Captioned(p.Name.Text) {
		return nil
	}
	name, at := party.TrimName(party.Line{Row: p.Name.Row, At: p.Name.At, Text: p.Name.Text})
	return r.Page.BestOfEach([]page.Scored{r.Page.LineValue(spec.Type, p.Name.Row, at, name, weight.Addressee)})
}

// termsOf is a field with those of its labels that are defined terms.
func termsOf(spec doc.FieldSpec) doc.FieldSpec {
	var terms []string
	for _, l := range spec.Labels {
		if page.IsTerm(l) {
			terms = append(terms, l)
		}
	}
	spec.Labels = terms
	return spec
}
