package lesson

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// marks gives what a vendor can be known by on this document: nothing that is ours, or that stands in the buyer's address. Where
// neither is known a number of the buyer may be among them: see against.
func (r *Reader) marks() []string {
	seen := map[string]bool{}
	for _, c := range r.Page.Candidates {
		kind := markKinds[c.Type]
		if kind == "" || r.Page.Site.Ours(site.Mark{Kind: kind, Value: c.Value}) != nil || r.Choices.Party.IsBuyers(r.Page.Layout.Rows[c.Row], c.At) {
			continue
		}
		if d, l := value.Counts(c.Value); d >= 6 || c.Type == doc.Email && l >= 6 {
			seen[string(c.Type)+" "+value.Squash(c.Value)] = true
		}
	}
	for _, l := range r.Choices.Party.HeadLines() {
		if r.Choices.Party.IsBuyers(l.Row, l.At) {
			continue
		}
		for _, w := range strings.Fields(l.Text) { // register numbers: 123456-X, 000123456789
			q := value.Squash(w)
			if d, n := value.Counts(q); d >= 5 && n <= 2 && !value.CentsForm.MatchString(w) && len(value.FindDates(w, value.Hints{})) == 0 {
				seen["number "+q] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(seen))
}

// markKinds are the types of values by which a vendor is known.
var markKinds = map[doc.FieldType]site.Kind{doc.IBAN: site.ByAccount, doc.VATID: site.ByVAT, doc.Phone: site.ByPhone, doc.Email: site.ByDomain}

// find gives the vendor that a document is of: the one with most marks in common,
// or whose name stands at its head; nil when none or two are as likely. name is the vendor's as somebody
// confirmed it, folded; "" where nobody did.
func (m *Memory) find(marks []string, r *Reader, name string) *VendorMemory {
	if m == nil || len(m.Vendors) == 0 {
		return nil
	}
	spread := map[string]int{} // how many vendors have a mark
	for _, v := range m.Vendors {
		for k := range v.Marks {
			spread[k]++
		}
	}
	for _, l := range r.Choices.Party.HeadLines() {
		text, _ := party.TrimName(l)
		for _, k := range []string{"name " + value.Fold(value.RepairName(text)), "name " + value.Fold(text)} {
			if !slices.Contains(marks, k) {
				marks = append(slices.Clip(marks), k)
			}
		}
	}
	var best *VendorMemory
	var top, next float64
	for _, v := range m.Vendors {
		var s float64
		named := false
		for _, k := range marks {
			if v.Marks[k] > 0 {
				s, named = s+1/float64(spread[k]), named || strings.HasPrefix(k, "name ")
			}
		}
		if !named && s <= v.against(marks, name) {
			continue
		}
		if s > top {
			best, top, next = v, s, top
		} else {
			next = max(next, s)
		}
	}
	if top < leastMarks || top-next < leastMarks/2 {
		return nil
	}
	return best
}

// leastMarks is what the marks of a vendor come to at least, half of it ahead of any other. A mark that two vendors have
// counts a half for each, which is not enough.
const leastMarks = 0.6

// What speaks against a vendor, as marks that speak for it.
const (
	otherNumber = 2 // for the tax: a company has one
	otherWay    = 1 // to reach or pay it
	otherName   = 2
	another     = 1000 // of both
)

// against says how much of a document speaks against a vendor with which it has marks in common: numbers of both that the other
// lacks, and another name. The common ones are the buyer's then, whose papers all vendors send, or those of a bank that is
// paid for many.
func (v *VendorMemory) against(marks []string, name string) (n float64) {
	otherVAT := false
	for ft, weight := range map[doc.FieldType]float64{doc.VATID: otherNumber, doc.IBAN: otherWay, doc.Phone: otherWay, doc.Email: otherWay} {
		own, others := false, false
		for k := range v.Marks {
			own = own || strings.HasPrefix(k, string(ft)+" ") && !slices.Contains(marks, k)
		}
		for _, k := range marks {
			others = others || strings.HasPrefix(k, string(ft)+" ") && v.Marks[k] == 0
		}
		if own && others {
			n += weight
			otherVAT = otherVAT || ft == doc.VATID
		}
	}
	switch {
	case name == "" || v.called(name):
	case otherVAT:
		return another
	default:
		n += otherName
	}
	return n
}

// called says whether a vendor was confirmed under a name, or one of which this is a part or the other way round; true where
// nobody confirmed any.
func (v *VendorMemory) called(name string) bool {
	some := false
	for k := range v.Marks {
		if own, ok := strings.CutPrefix(k, "name "); ok {
			some = true
			a, b := value.Squash(own), value.Squash(name)
			if strings.Contains(a, b) || strings.Contains(b, a) || value.Distance(a, b, len(a)/4) <= len(a)/4 {
				return true
			}
		}
	}
	return !some
}
