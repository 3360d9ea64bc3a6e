package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// Withheld says whether a text is about what the buyer keeps back: a tax on income that he pays for the seller, or a part of the
// price until the work has proved good.
func Withheld(text string) bool { return locale.Has("kept back", text) }

// offers says whether a text is about what may be taken off by who pays soon.
func offers(text string) bool { return locale.Has("cash discounts", text) }

// dropOffers takes such amounts from those of net and tax: with what is to be paid then they come to
// the total, as these do. Nor was paid before what is withheld, or may be taken off.
func (r *Reader) dropOffers() {
	r.net.drop(func(c page.Scored) bool { return offers(r.text(c.Candidate)) })
	items := map[int]string{} // what the line item on a row comes to: without a word for a tax beside it, that is none
	for _, c := range r.itemAmounts() {
		items[c.Row] = c.Value
	}
	r.tax.drop(func(c page.Scored) bool {
		return offers(r.text(c.Candidate)) || r.noTax(c.Candidate) || c.Minor() != 0 && items[c.Row] == c.Value && !r.taxes.Near(c.Row, 0)
	})
	r.paid.drop(func(c page.Scored) bool { return offers(r.text(c.Candidate)) || Withheld(r.text(c.Candidate)) })
	r.due.drop(r.countsDays)
}

// countsDays says whether a whole number without a currency has a word behind it: "due in 15 days" names no amount.
func (r *Reader) countsDays(c page.Scored) bool {
	rw := r.page.Layout.Rows[c.Row]
	return c.Decimals == 0 && c.Currency == "" && len(c.Raw) <= len("365") && c.At.To > 0 && c.At.To < rw.CellOf(c.At.To-1).To &&
		value.HasLetters(rw.Tokens[c.At.To].Text, len("day"))
}

// raiseTotal puts what is to be paid first for the total, where it is the largest amount and its label is
// the better one: less than the total may be due, but hardly more. A balance of before is seen by the sums.
func (r *Reader) raiseTotal() {
	total, due := r.total.best(), r.due.best()
	if len(r.total.list) > 0 && total.Method != page.ByScorer && due.Largest && r.due.sure() && due.Score > total.Score && total.Minor() >= 0 && total.Minor() <= due.Minor() {
		r.total.drop(func(c page.Scored) bool { return c.Value == due.Value })
		r.total.push(due)
	}
}

// settleDeduction chooses the total of an invoice without tax where one amount is taken off another: a discount lessens the total, and
// a payment only what is left of it.
func (r *Reader) settleDeduction() {
	if r.checks.Due < 0 || r.tax.answered() && r.tax.minor() != 0 && r.taxes.Names(r.tax.best().Candidate) {
		return
	}
	for _, before := range taxes.WithCents(r.page.Candidates) {
		if before.Row+2 >= len(r.page.Layout.Rows) {
			return
		}
		off, _ := r.lastOn(before.Row + 1)
		rest, _ := r.lastOn(before.Row + 2)
		if off.Minor() == 0 || rest.Minor() <= 0 || before.Minor()-value.Abs(off.Minor()) != rest.Minor() || !r.inColumn(before, rest) {
			continue
		}
		switch text := r.text(off); {
		case offers(text):
		case taxes.TakenStart.MatchString(text):
			if r.total.minor() == before.Minor() && r.endsSums(before, rest) {
				r.total.drop(func(c page.Scored) bool { return c.Value == before.Value })
				r.put(r.total, rest)
			}
		case r.total.minor() == rest.Minor() && r.net.minor() == before.Minor() && locale.Has("paid stamps", text):
			r.put(r.total, before)
		}
	}
}

// restWithin is how many amounts stand at most between a total and what is left of it.
const restWithin = 5

// deriveRest answers what is left to pay by its arithmetic, whatever its caption is: under the total, in its column, amounts that are
// taken off, and then what remains of it. Parts of a total look the same, so that it is only inferred unless a minus or a word says so.
func (r *Reader) deriveRest() {
	total, due := r.total.best().Candidate, r.due.best()
	if !r.total.sure() || r.due.sure() && due.Relation != page.NoLabel && due.Row > total.Row { // its own caption says so
		return
	}
	left, taken := total.Minor(), true
	for k, c := range r.under(total) {
		n, text := value.Abs(c.Minor()), r.text(c)
		taxed := r.taxes.Near(c.Row, 0) || c.Value == r.net.best().Value || c.Value == r.tax.best().Value // these come to the total as well
		if locale.Has("thereof", text) || n != left && (offers(text) || r.LaterThan(r.hinted("first").best().Value, c)) || taxed && (n != left || n == 0) {
			return
		}
		if k > 0 && n == left {
			said := taken || locale.Has("left to pay", text) && !locale.Has("left to pay", r.page.Layout.Rows[c.Row-1].Text)
			if (said || n > 0 && r.endsSums(total, c)) && r.promote(r.due, n) {
				r.due.list[0].Candidate = c
				if !said {
					r.Payment = Inferred
				}
			}
			return
		}
		taken = taken && (c.Minor() < 0 || (locale.Has("less", text) || Withheld(text) || payingWay.MatchString(text)) && !paidLater(text))
		if left -= n; left < 0 || n == 0 || k == restWithin {
			return
		}
	}
}

// endsSums says whether a total stands under the items, and not again under an amount: many bills begin with it, and go on with its parts.
func (r *Reader) endsSums(total, last page.Candidate) bool {
	return r.underItems(total) &&
		!slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Type == doc.Money && c.Value == total.Value && c.Row > last.Row })
}

// underItems says whether no amount of a line item reaches down to another amount on its page.
func (r *Reader) underItems(c page.Candidate) bool {
	return !slices.ContainsFunc(r.items.Entries(), func(row []doc.Field) bool {
		cell := check.Cell(row, "line_total")
		return cell != nil && cell.Box != nil && cell.Page == r.page.PageNumber(c.Page) && cell.Box[3] > c.Box[1]
	})
}

// LaterThan says whether an amount has a later day beside it: what stands so on an invoice is an instalment, and was not paid before.
func (r *Reader) LaterThan(day string, c page.Candidate) bool {
	return day != "" && slices.ContainsFunc(r.page.OnRow(c.Row, doc.Date), func(d page.Candidate) bool { return d.Value > day })
}

// leastPaid is less than anybody pays in advance, in hundredths: what was rounded is none.
const leastPaid = 100

// derivePrepaid answers what was paid before as the difference of the total and what is still due,
// where payments are printed one a row between the two and come to just that.
func (r *Reader) derivePrepaid() {
	from, to := r.total.best().Candidate, r.due.best().Candidate
	before := from.Minor() - to.Minor()
	if r.paid.proven || !r.total.sure() || !r.due.sure() || before < leastPaid || from.Page != to.Page || from.Row >= to.Row {
		return
	}
	var parts []page.Candidate
	for _, c := range slices.Backward(taxes.WithCents(slices.Concat(r.page.ByRow[from.Row+1 : to.Row]...))) {
		if !r.inColumn(to, c) {
			continue
		}
		if !r.underItems(c) || Withheld(r.text(c)) || taxes.Sum(parts) == before { // the payments may be summed up under them
			break
		}
		parts = append([]page.Candidate{unsigned(c)}, parts...)
	}
	if taxes.Sum(parts) != before {
		parts = r.paidAtOnce(from, before)
	}
	if len(parts) > 0 {
		r.putParts(r.paid, parts...)
		r.paid.proven = true
	}
}

// paidAtOnce gives the line by which all that was to be paid was paid, as hotels print it among what they charge: "Visa XXXX1162  330.20".
func (r *Reader) paidAtOnce(total page.Candidate, sum int64) []page.Candidate {
	for _, c := range taxes.WithCents(r.page.Candidates) {
		if c.Row != total.Row && value.Abs(c.Minor()) == sum && payingWay.MatchString(r.text(c)) {
			return []page.Candidate{unsigned(c)}
		}
	}
	return nil
}

// deriveCredit answers what is due where more was paid before than the total is: the difference, which is printed
// with its minus or as what is paid back.
func (r *Reader) deriveCredit() {
	left := r.total.minor() - r.paid.minor()
	if !r.due.proven && r.total.sure() && r.paid.answered() && r.total.minor() > 0 && left < 0 && (r.promote(r.due, left) || r.promote(r.due, -left)) {
		r.due.list[0].Value = value.FromMinor(left)
		r.paid.proven, r.due.proven = true, true
	}
}

// dropTaken takes from a field the amounts that are proven to be those of others, wherever they stand again without a caption that says
// otherwise.
func dropTaken(from *field, others ...*field) {
	was := from.best().Value
	for _, f := range others {
		if is := f.best(); f.proven && len(f.list) > 0 {
			from.drop(func(c page.Scored) bool {
				return together(c.Candidate, is.Candidate) || c.Value == is.Value && is.Minor() != 0 && (c.Relation == page.NoLabel || c.Label < 1)
			})
		}
	}
	from.proven = from.proven && from.best().Value == was // nothing has proven the next one
}
