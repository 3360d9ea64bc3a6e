package site

import (
	"cmp"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/extract/value"
)

// Sender is the supplier whom the marks of a paper name.
type Sender struct {
	*Supplier      // nil: nobody whom the site knows
	By        int  // the mark that says it, index
	Proven    bool // no look is needed; else it is proposed
}

// evidence is what speaks for a supplier.
type evidence struct {
	at    int32
	by    int           // the strongest mark
	kinds map[Kind]bool // of marks
	sure  bool          // a number that nobody else has is among them
}

// proves says whether marks are enough: a number, two other keys, or one and the name.
func (e *evidence) proves() bool {
	keys := 0
	for _, k := range []Kind{ByAccount, ByPhone, ByDomain, ByNumber} {
		if e.kinds[k] {
			keys++
		}
	}
	return e.sure || keys > 1 || e.kinds[ByName] && (keys > 0 || e.kinds[ByPostcode])
}

// weight orders those for whom something speaks.
func (e *evidence) weight() int {
	n := len(e.kinds)
	if e.sure {
		n += sureWeight
	}
	return n
}

const sureWeight = 3

// order of marks as proofs, the best to show first.
var order = []Kind{ByVAT, ByNumber, ByAccount, ByDomain, ByPhone, ByName, ByPostcode}

// Sender says who sent a paper by what stands on it. What is ours, or stands where the buyer is named, tells nothing.
// Two who are as likely are none.
func (s *Site) Sender(marks []Mark) Sender {
	if s == nil || len(s.suppliers) == 0 && s.base == nil {
		return Sender{}
	}
	found := map[int32]*evidence{}
	var vats, postcodes []string // that the paper names beside the buyer's, as they are compared
	for i, m := range marks {
		if m.Buyer || s.Ours(m) != nil {
			continue
		}
		if m.Kind == ByVAT {
			vats = append(vats, VATKey(m.Value))
		} else if m.Kind == ByPostcode && m.key() != "" {
			postcodes = append(postcodes, m.key())
		}
		for _, at := range s.find(m) {
			e := found[at]
			if e == nil {
				e = &evidence{at: at, by: i, kinds: map[Kind]bool{}}
				found[at] = e
			}
			e.kinds[m.Kind] = true
			e.sure = e.sure || m.Kind == ByVAT || m.Kind == ByNumber && m.Captioned
			if slices.Index(order, m.Kind) < slices.Index(order, marks[e.by].Kind) {
				e.by = i
			}
		}
	}
	for _, e := range found {
		if slices.Contains(postcodes, Mark{Kind: ByPostcode, Value: s.at(e.at).Postcode}.key()) {
			e.kinds[ByPostcode] = true
		}
	}
	return s.likeliest(slices.Collect(maps.Values(found)), vats)
}

// likeliest takes the supplier for whom most speaks, by more than for any other.
func (s *Site) likeliest(all []*evidence, vats []string) Sender {
	if len(all) == 0 {
		return Sender{}
	}
	slices.SortFunc(all, func(a, b *evidence) int { return cmp.Or(b.weight()-a.weight(), int(a.at-b.at)) })
	best, supplier := all[0], s.at(all[0].at)
	var next *evidence
	for _, e := range all[1:] {
		if o := s.at(e.at); isSame(supplier, o) { // in the list twice
			supplier.absorb(o)
		} else if next == nil {
			next = e
		}
	}
	out := Sender{Supplier: &supplier, By: best.by}
	if next != nil {
		switch lead := best.weight() - next.weight(); {
		case lead == 0: // one number for several companies, or a name
			return Sender{}
		case next.sure && lead < 2 && !shareVAT(supplier, s.at(next.at)):
			return out // the paper has numbers of both
		}
	}
	if !best.kinds[ByVAT] && supplier.isSister(vats) {
		return Sender{}
	}
	out.Proven = best.proves()
	return out
}

// isSame says whether two suppliers of a list are one company.
func isSame(a, b Supplier) bool {
	return SameName(a.Name, b.Name) && (shareVAT(a, b) || len(a.VAT)+len(b.VAT) == 0 && a.Postcode == b.Postcode)
}

func shareVAT(a, b Supplier) bool {
	return slices.ContainsFunc(a.VAT, func(v string) bool { return slices.Contains(b.VAT, v) })
}

// isSister says whether a paper has a number for the tax of the country in which a supplier has another one: then it is of
// another company, though they may share a name, a telephone and a domain.
func (s Supplier) isSister(vats []string) bool {
	return slices.ContainsFunc(s.VAT, func(own string) bool {
		return slices.ContainsFunc(vats, func(v string) bool { return v != VATKey(own) && value.VATCountry(v) == value.VATCountry(own) })
	})
}

// Ours gives the company of the site that has a mark; nil for none.
func (s *Site) Ours(m Mark) *Company {
	if s == nil {
		return nil
	}
	if own := s.own.find(m); len(own) > 0 {
		return &s.companies[own[0].at]
	}
	return nil
}

// IsOurs says whether a supplier of a list is one of the companies of the site: by a number, an account, or name and postcode.
func (s *Site) IsOurs(x Supplier) bool {
	return len(s.Companies()) > 0 && slices.ContainsFunc(x.marks(), func(m Mark) bool {
		c := s.Ours(m)
		return c != nil && (m.Kind == ByVAT || m.Kind == ByNumber || m.Kind == ByAccount || m.Kind == ByName && (x.Postcode == "" || c.Postcode == "" || x.Postcode == c.Postcode))
	})
}

// Named gives the company of the site that has a name; nil for none.
func (s *Site) Named(name string) *Company {
	for i := range s.Companies() {
		if s.companies[i].Called(name) {
			return &s.companies[i]
		}
	}
	return nil
}
