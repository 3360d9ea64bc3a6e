package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// taxed gives the net sum, its tax and the total, as far as they were found.
func (r *reader) taxed() (net, tax, gross doc.Field) {
	return r.answer(r.checks.Net), r.answer(r.checks.Tax), r.answer(r.checks.Gross)
}

// taxedSum says whether a field is part of a net sum and its tax that come to the total, but for what a line says was rounded, all
// printed in places of their own. The tax has to be one: said to be so on its row, and all of it. Two prices come to a total as well,
// and so does any sum and nothing.
func (r *reader) taxedSum(name string) bool {
	net, tax, gross := r.taxed()
	part, printed := false, map[doc.Box]bool{}
	for _, f := range []doc.Field{net, tax, gross} {
		if f.Box == nil || len(f.FailedChecks) > 0 || value.Abs(minor(f)) <= page.MaxTwin {
			return false
		}
		part, printed[*f.Box] = part || f.Name == name, true
	}
	return part && len(printed) > 2 && (minor(net)+minor(tax) == minor(gross) || r.roundedSum()) && r.isTax(tax)
}

// roundedSum says whether the net sum and its tax differ from the total by just what a line says was rounded.
func (r *reader) roundedSum() bool {
	net, tax, gross := r.taxed()
	off := minor(net) + minor(tax) - minor(gross)
	return net.Name != "" && tax.Name != "" && gross.Name != "" && (slices.Contains(r.page.RoundedBy, off) || slices.Contains(r.page.RoundedBy, -off))
}

// isTax says whether an amount is the tax of the whole document: a row that speaks of a tax has it, and it is not that of one of
// several rates.
func (r *reader) isTax(f doc.Field) bool {
	n, rows := minor(f), r.taxes.Find()
	if slices.ContainsFunc(rows, func(x taxes.Row) bool { return x.Basis.Value == f.Value && x.Amount.Value != f.Value }) {
		return false // it is what the tax is taken of
	}
	table := slices.DeleteFunc(taxes.Amounts(rows), func(c page.Candidate) bool { return c.Minor() == 0 })
	for _, parts := range [][]page.Candidate{table, r.taxesByRate()} {
		if all := len(parts) > 0 && taxes.Sum(parts) == n; all || slices.ContainsFunc(parts, func(c page.Candidate) bool { return c.Minor() == n }) {
			return all
		}
	}
	return r.anyAmount(func(c page.Candidate) bool {
		if c.Value != f.Value || slices.ContainsFunc(r.page.OnRow(c.Row, doc.Money), func(o page.Candidate) bool { return smaller(o, n) }) {
			return false // so it is here: "7 % VAT in 12.00  0.79"
		}
		return r.taxes.Names(c) || r.endsTaxColumn(c)
	})
}

func smaller(c page.Candidate, than int64) bool {
	return c.Decimals == 2 && c.Minor() > 0 && c.Minor() < than
}

// endsTaxColumn says whether an amount stands between a net sum and the total at the end of a table, in a column that is headed as a tax.
func (r *reader) endsTaxColumn(c page.Candidate) bool {
	on := r.page.OnRow(c.Row, doc.Money)
	return len(on) == 3 && on[1].At == c.At && taxes.Sum(on[:2]) == on[2].Minor() && slices.ContainsFunc(r.taxes.Lines(), func(l taxes.Line) bool {
		return l.Page == c.Page && l.Index < c.Row && slices.ContainsFunc(l.Cells, func(cell layout.Span) bool {
			return layout.InColumn(l.BoxOf(cell), c.Box) && taxes.Named(l.TextOf(cell))
		})
	})
}

// taxesByRate gives the taxes that stand one a row with their rates, where there are several.
func (r *reader) taxesByRate() (out []page.Candidate) {
	based := map[int]page.Candidate{} // by row: the first tax beside which stands what it is of
	for _, x := range slices.Backward(r.taxes.Find()) {
		if x.Amount.Row == x.Basis.Row {
			based[x.Amount.Row] = x.Amount
		}
	}
	for _, l := range r.taxes.Lines() {
		if tax, ok := based[l.Index]; ok && len(l.Rates) == 1 {
			out = append(out, tax)
		} else if len(l.Rates) == 1 && len(l.Amounts) == 1 {
			out = append(out, l.Amounts[0])
		}
	}
	if len(out) < 2 {
		return nil
	}
	return out
}

// taxWithin says whether a line gives a tax with its rate, and it is that part of the total: "incl. 19 % VAT 1.90" under 11.90.
func (r *reader) taxWithin(tax, total doc.Field) bool {
	return minor(tax) > page.MaxTwin && r.anyAmount(func(c page.Candidate) bool {
		return c.Value == tax.Value && r.taxes.Near(c.Row, 0) &&
			slices.ContainsFunc(r.page.OnRow(c.Row, doc.Percent), func(p page.Candidate) bool { return taxes.Within(minor(total), minor(tax), value.Hundredths(p.Value)) })
	})
}

// untaxed says whether there is no tax on a document: it says so, or prints a rate of nothing and no other.
func (r *reader) untaxed() bool {
	held := func(f doc.Field) string { // its value, where no check speaks against it
		if len(f.FailedChecks) > 0 {
			return ""
		}
		return f.Value
	}
	net, tax, gross := r.taxed()
	if r.checks.Tax < 0 || tax.Name != "" && tax.Value != "0.00" || held(net) != held(gross) {
		return false
	}
	total, _ := value.Minor(held(gross))
	none := held(tax) == "" // and no row speaks of one
	for _, rw := range r.page.Layout.Rows {
		named, exempt := r.taxes.Near(rw.Index, 0), taxes.Exempt.MatchString(rw.Text) && !taxes.Denied(rw.Text)
		if !named && !exempt {
			continue
		}
		rates, amounts := r.page.OnRow(rw.Index, doc.Percent), r.page.AmountsOn(rw)
		charges := amounts == 1 && !exempt && slices.ContainsFunc(r.page.OnRow(rw.Index, doc.Money), func(c page.Candidate) bool {
			return c.At.To == len(rw.Tokens) && smaller(c, total*taxes.MaxRate/taxes.Whole)
		})
		if charges || named && amounts > 0 && held(tax) == "" || slices.ContainsFunc(rates, func(p page.Candidate) bool { return value.Hundredths(p.Value) != 0 }) {
			return false
		}
		none = none || exempt || len(rates) > 0
	}
	return none
}
