package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// Withheld is said of what the buyer keeps back: a tax on income that he pays for the seller, or a part of the price until
// the work has proved good.
var Withheld = locale.NewPattern(`(?i){kept back}`)

// dropOffers takes such amounts from those of net and tax: with what is to be paid then they come to
// the total, as these do. Nor was paid before what is withheld, or may be taken off.
func (r *Reader) dropOffers(t doc.Type, ranked [][]page.Scored) {
	net, tax, _, ok := check.TaxCheck(t)
	if !ok {
		return
	}
	drop := func(f int, said func(string) bool) {
		ranked[f] = slices.DeleteFunc(slices.Clone(ranked[f]), func(c page.Scored) bool { return said(r.page.Layout.Rows[c.Row].Text) })
	}
	drop(net, offer.MatchString)
	drop(tax, offer.MatchString)
	ranked[tax] = slices.DeleteFunc(ranked[tax], func(c page.Scored) bool { return r.noTax(c.Candidate) })
	if _, paid, due, ok := check.PaidCheck(t); ok {
		ranked[due] = slices.DeleteFunc(slices.Clone(ranked[due]), r.countsDays)
		drop(paid, Withheld.MatchString)
		drop(paid, offer.MatchString)
	}
}

// countsDays says whether a whole number without a currency has a word behind it: "due in 15 days" names no amount.
func (r *Reader) countsDays(c page.Scored) bool {
	rw := r.page.Layout.Rows[c.Row]
	return c.Decimals == 0 && c.Currency == "" && len(c.Raw) <= len("365") && c.At.To > 0 && c.At.To < rw.Cells[rw.Tokens[c.At.To-1].Cell].To &&
		value.HasLetters(rw.Tokens[c.At.To].Text, len("day"))
}

// leastPaid is less than anybody pays in advance, in hundredths: what was rounded is none.
const leastPaid = 100

// raiseTotal puts what is to be paid first for the total, where it is the largest amount and its label is
// the better one: less than the total may be due, but hardly more. A balance of before is seen by the sums.
func raiseTotal(t doc.Type, ranked [][]page.Scored) {
	gross, _, rest, ok := check.PaidCheck(t)
	if !ok || len(ranked[gross]) == 0 || len(ranked[rest]) == 0 {
		return
	}
	total, due := ranked[gross], ranked[rest][0]
	if total[0].Method == page.ByScorer || !due.Largest || due.Score < ProvenScore || due.Score <= total[0].Score || !smaller(total[0], due.Minor()+1) {
		return
	}
	ranked[gross] = append([]page.Scored{due}, slices.DeleteFunc(slices.Clone(total), func(c page.Scored) bool { return c.Value == due.Value })...)
}

// restWithin is how many amounts stand at most between a total and what is left of it.
const restWithin = 5

var (
	takesOff  = locale.NewPattern(`(?i){less}|{kept back}|{payment methods}`)
	leftToPay = locale.NewPattern(`(?i){left to pay}`)
	// thereof is said of a part of the total, which takes nothing off it.
	thereof = locale.NewPattern(`(?i){thereof}`)
)

// deriveRest answers what is left to pay by its arithmetic, whatever its caption is: under the total, in its column, amounts that are
// taken off, and then what remains of it. Parts of a total look the same, so that it is only inferred unless a minus or a word says so.
func (r *Reader) deriveRest(t doc.Type, ranked [][]page.Scored) {
	gross, _, rest, ok := check.PaidCheck(t)
	if !ok || len(ranked[gross]) == 0 || ranked[gross][0].Score < ProvenScore {
		return
	}
	total, due := ranked[gross][0], ranked[rest]
	if len(due) > 0 && due[0].Relation != page.NoLabel && due[0].Row > total.Row && due[0].Score >= ProvenScore {
		return // its own caption says so
	}
	left, taken := total.Minor(), true
	for k, c := range r.under(total.Candidate) {
		n, text := value.Abs(c.Minor()), r.page.Layout.Rows[c.Row].Text
		if offer.MatchString(text) && n != left || thereof.MatchString(text) || r.LaterThan(r.issued(ranked), c) && n != left || r.isTaxed(t, c, ranked) && (n != left || n == 0) {
			return
		}
		if k > 0 && n == left {
			named := leftToPay.MatchString(text) && !leftToPay.MatchString(r.page.Layout.Rows[c.Row-1].Text)
			if (taken || named || n > 0 && r.endsSums(total.Candidate, c)) && r.promote(rest, n, ranked) {
				ranked[rest][0].Candidate = c
				if !taken && !named {
					r.Payment = Inferred
				}
			}
			return
		}
		taken = taken && (strings.HasPrefix(c.Value, "-") || takesOff.MatchString(text) && !paidLater.MatchString(text))
		if left -= n; left < 0 || n == 0 || k == restWithin {
			return
		}
	}
}

// endsSums says whether a total stands under the items, and not again under an amount: many bills begin with it, and go on with its parts.
func (r *Reader) endsSums(total, last page.Candidate) bool {
	return total.Box[1] >= r.itemsEnd(total.Page) &&
		!slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Type == doc.Money && c.Value == total.Value && c.Row > last.Row })
}

// issued gives the day of the document; "" where it has none.
func (r *Reader) issued(ranked [][]page.Scored) string {
	if i := r.page.FieldHinted("first"); i >= 0 {
		return firstValue(ranked[i])
	}
	return ""
}

// LaterThan says whether an amount has a later day beside it: what stands so on an invoice is an instalment, and was not paid before.
func (r *Reader) LaterThan(day string, c page.Candidate) bool {
	return day != "" && slices.ContainsFunc(r.page.OnRow(c.Row, doc.Date), func(d page.Candidate) bool { return d.Value > day })
}

// under gives the amounts below c in its column, nearest first.
func (r *Reader) under(c page.Candidate) []page.Candidate {
	var out []page.Candidate
	for i := c.Row + 1; i < len(r.page.Layout.Rows) && r.page.Layout.Rows[i].Page == c.Page; i++ {
		for _, o := range r.page.OnRow(i, doc.Money) {
			if o.Decimals == 2 && value.Abs(int64(o.Box[2]-c.Box[2])) <= int64(2*r.page.Layout.Heights[c.Page]) {
				out = append(out, o)
			}
		}
	}
	return out
}

// isTaxed says whether an amount is a tax or the net sum, which come to the total as well.
func (r *Reader) isTaxed(t doc.Type, c page.Candidate, ranked [][]page.Scored) bool {
	net, tax, _, ok := check.TaxCheck(t)
	return taxes.TaxWord.MatchString(r.page.Layout.Rows[c.Row].Text) || ok && (c.Value == firstValue(ranked[net]) || c.Value == firstValue(ranked[tax]))
}

// derivePrepaid answers what was paid before as the difference of the total and what is still due,
// where payments are printed one a row between the two and come to just that.
func (r *Reader) derivePrepaid(t doc.Type, ranked [][]page.Scored, proven map[int]bool) {
	gross, paid, rest, ok := check.PaidCheck(t)
	if !ok || proven[paid] || len(ranked[gross]) == 0 || len(ranked[rest]) == 0 || ranked[gross][0].Score < ProvenScore || ranked[rest][0].Score < ProvenScore {
		return
	}
	from, to := ranked[gross][0].Candidate, ranked[rest][0].Candidate
	before := from.Minor() - to.Minor()
	if before < leastPaid || from.Page != to.Page || from.Row >= to.Row {
		return
	}
	var parts []page.Candidate
	for _, c := range r.over(to) {
		if c.Row <= from.Row || Withheld.MatchString(r.page.Layout.Rows[c.Row].Text) {
			break
		}
		c.Value = strings.TrimPrefix(c.Value, "-")
		if parts = append([]page.Candidate{c}, parts...); taxes.Sum(parts) == before {
			break // the payments may be summed up under them
		}
	}
	if len(parts) == 0 || taxes.Sum(parts) != before {
		parts = r.paidAtOnce(from, before)
	}
	if len(parts) > 0 {
		r.putParts(paid, parts, ranked)
		proven[paid] = true
	}
}

// deriveCredit answers what is due where more was paid before than the total is: the difference, which is printed
// with its minus or as what is paid back.
func (r *Reader) deriveCredit(t doc.Type, ranked [][]page.Scored, proven map[int]bool) {
	gross, before, rest, ok := check.PaidCheck(t)
	if !ok || proven[rest] || len(ranked[gross]) == 0 || len(ranked[before]) == 0 || ranked[gross][0].Score < ProvenScore || ranked[before][0].Score < page.MinScore {
		return
	}
	total, paid := ranked[gross][0].Minor(), ranked[before][0].Minor()
	if total <= 0 || paid <= total || !r.promote(rest, total-paid, ranked) && !r.promote(rest, paid-total, ranked) {
		return
	}
	if c := &ranked[rest][0]; !strings.HasPrefix(c.Value, "-") {
		c.Value = value.Negate(c.Value)
	}
	proven[before], proven[rest] = true, true
}

// dropTaken takes from what was paid before the amounts that are proven to be the tax or the net total, wherever they stand again
// without a caption that says otherwise.
func dropTaken(t doc.Type, paid int, ranked [][]page.Scored, proven map[int]bool) {
	net, tax, _, ok := check.TaxCheck(t)
	for _, f := range []int{net, tax} {
		if !ok || !proven[f] || len(ranked[f]) == 0 {
			continue
		}
		is := ranked[f][0]
		ranked[paid] = slices.DeleteFunc(slices.Clone(ranked[paid]), func(c page.Scored) bool {
			return c.Row == is.Row && c.At == is.At || c.Value == is.Value && is.Minor() != 0 && (c.Relation == page.NoLabel || c.Label < 1)
		})
	}
}

// untaxed are the words by which an invoice says why it has no tax.
var untaxed = locale.NewPattern(`(?i){reverse charge}|{tax free}|{outside tax}`)

// deriveUntaxed answers net and tax of an invoice that says to have no tax: all of the total, and zero.
func (r *Reader) deriveUntaxed(t doc.Type, ranked [][]page.Scored, proven map[int]bool) {
	net, tax, gross, ok := check.TaxCheck(t)
	if !ok || proven[tax] || len(ranked[gross]) == 0 || ranked[gross][0].Score < ProvenScore {
		return
	}
	if n := ranked[net]; len(n) > 0 && (proven[net] || n[0].Score >= page.MinScore) && n[0].Value != ranked[gross][0].Value {
		return
	}
	for _, c := range ranked[tax] {
		if c.Score >= page.MinScore && c.Value != "0.00" {
			return
		}
	}
	for _, rw := range r.page.Layout.Rows {
		if m := untaxed.FindStringIndex(rw.Text); m != nil {
			total := ranked[gross][0]
			total.Score, total.Method = ProvenScore, page.Derived
			none := r.page.LineValue(doc.Money, rw, rw.SpanAt(m[0], m[1]), rw.Text[m[0]:m[1]], ProvenScore)
			none.Value, none.Method, none.Decimals = "0.00", page.Derived, 2
			ranked[net] = append([]page.Scored{total}, ranked[net]...)
			ranked[tax] = append([]page.Scored{none}, ranked[tax]...)
			return
		}
	}
}
