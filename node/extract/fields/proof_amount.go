package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/sums"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// proofs are the ways in which a page proves a total. Each alone holds by chance now and then, so that two are asked for.
type proofs struct {
	said   bool // its own caption stands beside it
	taxed  bool // the net sum and the tax come to it
	added  bool // the amounts over it do
	handed bool // it is what was handed over less the change
	paid   bool // it stands again beside a way to pay, or at the caption of another sum
	most   bool // nothing larger is printed but what was handed over, and nothing over it that could add up to it
	rival  bool // another amount stands at as good a caption
	parts  bool // the total of an invoice stands over it: an earlier balance may have been added
	partly bool // a larger sum of an invoice stands under it: it may be that of the goods alone
}

func (p proofs) count() int {
	n := 0
	for _, is := range []bool{p.said, p.taxed, p.added, p.handed, p.paid, p.most} {
		if is {
			n++
		}
	}
	return n
}

// payingWord begins a row that says how something was paid.
var payingWord = locale.NewPattern(`(?i)^\W*{payment methods}`)

func (r *reader) totalProofs(t doc.Type, fs []doc.Field, f doc.Field) proofs {
	i := r.fieldNamed(f.Name)
	n, ok := value.Minor(f.Value)
	if i < 0 || !ok || f.Box == nil {
		return proofs{}
	}
	var p proofs
	own, cents := page.Scored{}, r.centsOf(f)
	for _, c := range r.choices.Of(i) {
		if c.Relation != page.NoLabel && c.Label >= nearCaption && c.Between == 0 && c.Value == f.Value && c.Strength >= own.Strength {
			own, p.said = c, true
		}
	}
	for _, c := range r.choices.Of(i) {
		m, _ := value.Minor(c.Value)
		if value.Abs(m-n) <= page.MaxTwin || c.Relation == page.NoLabel || c.Label < exactCaption || c.Between > 0 || c.Decimals != 2 && c.Decimals != cents {
			continue
		}
		p.parts = p.parts || m < n && r.page.FieldHinted("payable") >= 0 && c.Relation == page.RightOf && c.Page == f.Page-1 && c.Box[3] <= f.Box[1]
		p.rival = p.rival || p.said && r.isTwin(own, c) || c.Strength >= own.Strength && m > n && r.page.Tender[m] != -1
	}
	p.partly = r.page.FieldHinted("payable") >= 0 && slices.ContainsFunc(r.page.Totals(), func(c page.Candidate) bool {
		m, _ := value.Minor(c.Value)
		return m > n+page.MaxTwin && (c.Decimals == 2 || c.Decimals == cents) && r.page.Tender[m] != -1 && c.Page == f.Page-1 && c.Box[1] >= f.Box[3]
	})
	p.taxed = r.taxedSum(t, fs, f.Name)
	p.said = p.said || (p.taxed || r.untaxed(t, fs)) && r.saidDue(t, f) // "To pay"
	p.added = (p.said || r.totalSaid(f)) && r.columnAdds(f)
	p.handed = r.page.Tender[n] == 1
	p.most = (p.taxed || !r.unexplained(t, fs) && (p.handed || len(r.over(f)) < 2)) && !slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool {
		m, ok := value.Minor(c.Value)
		return ok && c.Type == doc.Money && (c.Decimals == 2 || c.Decimals == cents) && m > n && r.page.Tender[m] != -1
	})
	p.paid = slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool {
		return c.Type == doc.Money && c.Value == f.Value && (c.Page > f.Page-1 || c.Box[1] > f.Box[3]) && payingWord.MatchString(r.page.Layout.Rows[c.Row].Text)
	}) || slices.ContainsFunc(r.page.Totals(), func(c page.Candidate) bool {
		return c.Value == f.Value && (c.Page != f.Page-1 || c.Box[1] > f.Box[3] || c.Box[3] < f.Box[1])
	})
	return p
}

// centsOf is how many decimals the amounts of a document have: forints have none.
func (r *reader) centsOf(f doc.Field) int {
	if k := r.printedAt(f); k >= 0 && r.page.Candidates[k].Decimals == 0 {
		return 0
	}
	return 2
}

// printedAt gives the amount that a field was read from, as an index of the candidates; -1 for none.
func (r *reader) printedAt(f doc.Field) int {
	return slices.IndexFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Type == doc.Money && c.Page == f.Page-1 && c.Box == *f.Box })
}

// saidDue says whether a total stands at the caption of what is due: where nothing was paid before, many invoices print no other.
func (r *reader) saidDue(t doc.Type, f doc.Field) bool {
	_, _, due, ok := check.PaidCheck(t)
	return ok && slices.ContainsFunc(r.choices.Of(due), func(c page.Scored) bool {
		return c.Relation != page.NoLabel && c.Label >= nearCaption && c.Between == 0 && c.Value == f.Value && c.Box == *f.Box
	})
}

// besideSlip is how many heights the totals of two slips on one sheet stand apart at least, side by side.
const besideSlip = 8

// isTwin says whether another total is that of a second slip on the same sheet: at the same caption, or in another column.
func (r *reader) isTwin(own, c page.Scored) bool {
	rw := r.page.Layout.Rows[c.Row]
	last := c.At.To == len(rw.Tokens) || value.HasLetters(rw.Tokens[c.At.To].Text, 2) // sums by rate have more amounts on their row
	if !last || c.Relation != page.RightOf || own.Relation != page.RightOf || c.Minor() <= page.MaxTwin {
		return false
	}
	aside := value.Abs(int64(c.Box[2]-own.Box[2])) > int64(besideSlip*r.page.Layout.Heights[c.Page])
	return c.Strength == own.Strength && c.LabelLen == own.LabelLen && r.page.AmountsOn(rw) == 1 || aside && r.page.FieldHinted("payable") < 0 && c.Strength >= ownCaption
}

// unexplained says whether a net sum or a tax was found, and nothing is known of how they come to the total.
func (r *reader) unexplained(t doc.Type, fs []doc.Field) bool {
	net, tax, _, ok := check.TaxCheck(t)
	return ok && !r.untaxed(t, fs) && slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Name == t.Fields[net].Name || f.Name == t.Fields[tax].Name })
}

func smaller(c page.Candidate, than int64) bool {
	n, ok := value.Minor(c.Value)
	return ok && c.Decimals == 2 && n > 0 && n < than
}

// leastProofs is how many of its proofs a total needs.
const leastProofs = 2

func (r *reader) totalProven(t doc.Type, fs []doc.Field, f doc.Field) bool {
	p := r.totalProofs(t, fs, f)
	return p.count() >= leastProofs && !p.rival && !r.cashPaidOut(f) && (p.taxed || !p.parts && !p.partly)
}

var cashBack = locale.NewPattern(`(?i){cash back}`)

// cashPaidOut says whether a till paid out cash over a total, which has more in it than was bought then.
func (r *reader) cashPaidOut(total doc.Field) bool {
	return slices.ContainsFunc(r.over(total), func(c page.Candidate) bool {
		return c.Minor() > 0 && cashBack.MatchString(r.page.Layout.Rows[c.Row].Text)
	})
}

// partProven says whether another amount than the total is proven: by the total that is.
func (r *reader) partProven(t doc.Type, fs []doc.Field, f doc.Field) bool {
	net, tax, gross, taxed := check.TaxCheck(t)
	if taxed && (f.Name == t.Fields[net].Name || f.Name == t.Fields[tax].Name) {
		return isProven(fs, t.Fields[gross].Name) && (r.taxedSum(t, fs, f.Name) || r.untaxed(t, fs) || f.Name == t.Fields[tax].Name && r.taxWithin(t, fs, f))
	}
	for _, c := range t.Checks {
		terms, ok := check.ParseSum(t, c)
		if !ok || !slices.ContainsFunc(terms, func(x check.Term) bool { return t.Fields[x.Field].Name == f.Name }) {
			continue
		}
		if check.PaidBefore(terms) && t.Fields[terms[2].Field].Name == f.Name {
			if r.dueProven(t, fs, f, terms) {
				return true
			}
			continue
		}
		if sumProven(t, fs, f.Name, terms) && !slices.ContainsFunc(terms, func(x check.Term) bool { return x.Optional && r.unnamedChange(fs, t.Fields[x.Field].Name) }) {
			return true
		}
	}
	return false
}

func isProven(fs []doc.Field, name string) bool {
	return slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Name == name && slices.Contains(f.Checks, page.Proven) })
}

// unnamedChange says whether an amount was taken for a discount or a charge on a line that speaks of none: parts of a sum come to it as well.
func (r *reader) unnamedChange(fs []doc.Field, name string) bool {
	k := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == name })
	if k < 0 || fs[k].Box == nil {
		return false
	}
	return slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool {
		text := r.page.Layout.Rows[c.Row].Text
		return c.Type == doc.Money && c.Page == fs[k].Page-1 && c.Box == *fs[k].Box && !taxes.Adjusts(text) && !taxes.CarriageStart.MatchString(text)
	})
}

// sumProven says whether a sum holds of which a field is part, with three amounts that are something and stand in places of their
// own, or with all others proven.
func sumProven(t doc.Type, fs []doc.Field, name string, terms []check.Term) bool {
	sum, printed, proven, parts := int64(0), map[doc.Box]bool{}, true, 0
	for _, x := range terms {
		k := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == t.Fields[x.Field].Name })
		if k < 0 {
			if !x.Optional {
				return false
			}
			continue
		}
		n, ok := value.Minor(fs[k].Value)
		if !ok || len(fs[k].FailedChecks) > 0 {
			return false
		}
		sum += x.Sign * n
		proven = proven && (fs[k].Name == name || slices.Contains(fs[k].Checks, page.Proven))
		if value.Abs(n) > page.MaxTwin {
			parts++
		}
		if fs[k].Box != nil {
			printed[*fs[k].Box] = true
		}
	}
	return sum == 0 && parts > 2 && (len(printed) > 2 || proven)
}

// dueProven says whether an amount is what is left to pay: its own caption says so, and it is the total less what was paid before. Where it
// is all of the total, nothing under that may say that something was paid or kept back.
func (r *reader) dueProven(t doc.Type, fs []doc.Field, f doc.Field, terms []check.Term) bool {
	of := func(i int) *doc.Field {
		k := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == t.Fields[i].Name })
		if k < 0 {
			return nil
		}
		return &fs[k]
	}
	total, paid := of(terms[0].Field), of(terms[1].Field)
	if total == nil || !slices.Contains(total.Checks, page.Proven) || r.sums.Payment == sums.Inferred {
		return false
	}
	a, _ := value.Minor(total.Value)
	b, _ := value.Minor(f.Value)
	if paid != nil {
		if n, _ := value.Minor(paid.Value); n != 0 {
			return a-n == b && paid.Box != nil && len(paid.FailedChecks) == 0
		}
	}
	return a == b && r.sums.Payment == sums.Unpaid && !r.balanced(*total) && !r.unexplainedUnder(t, fs, *total) || a != b && r.restOf(*total, f)
}

// restOf says whether an amount is what a total leaves after the amounts between the two, which have a minus or are kept back.
func (r *reader) restOf(total, rest doc.Field) bool {
	if total.Box == nil || rest.Box == nil || total.Page != rest.Page {
		return false
	}
	left, _ := value.Minor(total.Value)
	want, _ := value.Minor(rest.Value)
	for _, c := range r.page.Candidates {
		if c.Type != doc.Money || c.Decimals != 2 || c.Page != total.Page-1 || c.Box[1] < total.Box[3] || c.Box[3] > rest.Box[1] {
			continue
		}
		if c.Minor() >= 0 && !sums.Withheld.MatchString(r.page.Layout.Rows[c.Row].Text) {
			return false
		}
		left -= value.Abs(c.Minor())
	}
	return left == want
}

var (
	converted = locale.NewPattern(`(?i){converted}`)
	// inTerms is said of the amounts in sentences under a total that change nothing of it.
	inTerms = locale.NewPattern(`(?i){converted}|{cash discounts}|{discounts}|{thereof}|{late fees}|{stated capital}|{taxes}`)
)

// unexplainedUnder says whether an amount that belongs to nothing known stands under a total, in its column or in a sentence: something
// may have been paid, kept back or credited then. Instalments that come to the total explain each other.
func (r *reader) unexplainedUnder(t doc.Type, fs []doc.Field, total doc.Field) bool {
	known, issued := map[string]bool{"0.00": true}, ""
	for _, f := range fs {
		known[f.Value] = true
		if spec, _ := t.Field(f.Name); spec.Hint == "first" {
			issued = f.Value
		}
	}
	for _, x := range r.taxes.Find() {
		known[x.Amount.Value], known[x.Basis.Value] = true, true
	}
	all, _ := value.Minor(total.Value)
	instalments := int64(0)
	for _, c := range r.page.Candidates {
		if c.Type != doc.Money || c.Decimals != 2 || known[c.Value] || c.Page != total.Page-1 || total.Box == nil || c.Box[1] < total.Box[3] {
			continue
		}
		rows := r.page.Layout.Rows
		inColumn := value.Abs(int64(c.Box[2]-total.Box[2])) <= int64(2*r.page.Layout.Heights[c.Page])
		switch {
		case r.inProse(c):
			if value.Abs(c.Minor()) < all && !inTerms.MatchString(rows[c.Row].Text) && !(r.inSentence(rows[c.Row]) && inTerms.MatchString(rows[c.Row-1].Text)) {
				return true
			}
		case !inColumn || converted.MatchString(rows[c.Row].Text):
		case r.sums.LaterThan(issued, c):
			instalments += c.Minor()
		default:
			return true
		}
	}
	return instalments != 0 && instalments != all
}

// inProse says whether an amount stands in a sentence.
func (r *reader) inProse(c page.Candidate) bool {
	rw := r.page.Layout.Rows[c.Row]
	cell := rw.Cells[rw.Tokens[c.At.From].Cell]
	return cell.To-cell.From >= sentenceWords
}

// balancedWithin is how many heights under a total its balance stands at most.
const balancedWithin = 5

// balanced says whether nothing is left of a total: the line under it comes to 0.00, is no tax, and the total does not stand again below.
func (r *reader) balanced(total doc.Field) bool {
	nothing, again := false, false
	for _, c := range r.page.Candidates {
		if c.Type != doc.Money || total.Box == nil || c.Page != total.Page-1 || c.Box[1] < total.Box[3] {
			continue
		}
		again = again || c.Value == total.Value && len(r.page.OnRow(c.Row, doc.Percent)) == 0 // a tax says what it is of
		nothing = nothing || c.Value == "0.00" && c.Box[1]-total.Box[3] < balancedWithin*r.page.Layout.Heights[c.Page] && !taxes.TaxWord.MatchString(r.page.Layout.Rows[c.Row].Text)
	}
	return nothing && !again
}
