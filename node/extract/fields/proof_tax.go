package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// taxedSum says whether a field is part of a net sum and its tax that come to the total, but for what a line says was rounded, all
// printed in places of their own. The tax has to be one: said to be so on its row, and all of it. Two prices come to a total as well,
// and so does any sum and nothing.
func (r *reader) taxedSum(t doc.Type, fs []doc.Field, name string) bool {
	net, tax, gross, ok := check.TaxCheck(t)
	if !ok {
		return false
	}
	var sum int64
	part, printed := false, map[doc.Box]bool{}
	for k, i := range []int{net, tax, gross} {
		at := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == t.Fields[i].Name })
		if at < 0 || fs[at].Box == nil || len(fs[at].FailedChecks) > 0 {
			return false
		}
		n, ok := value.Minor(fs[at].Value)
		if !ok || value.Abs(n) <= page.MaxTwin {
			return false
		}
		if k == 2 {
			n = -n
		}
		sum += n
		part = part || fs[at].Name == name
		printed[*fs[at].Box] = true
		if k == 1 && !r.isTax(fs[at]) {
			return false
		}
	}
	return part && (sum == 0 || r.roundedSum(t, fs) != nil) && len(printed) > 2
}

// roundedSum gives the net sum, its tax and the total where they differ by just what a line says was rounded.
func (r *reader) roundedSum(t doc.Type, fs []doc.Field) []int {
	net, tax, gross, ok := check.TaxCheck(t)
	if !ok {
		return nil
	}
	var at []int
	off := int64(0)
	for _, x := range []struct {
		field int
		sign  int64
	}{{net, 1}, {tax, 1}, {gross, -1}} {
		k := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == t.Fields[x.field].Name })
		if k < 0 {
			return nil
		}
		n, _ := value.Minor(fs[k].Value)
		at, off = append(at, k), off+x.sign*n
	}
	if off == 0 || !slices.ContainsFunc(r.page.RoundedBy, func(n int64) bool { return value.Abs(n) == value.Abs(off) }) {
		return nil
	}
	return at
}

// isTax says whether an amount is the tax of the whole document: a row that speaks of a tax has it, and it is not that of one of
// several rates.
func (r *reader) isTax(f doc.Field) bool {
	n, _ := value.Minor(f.Value)
	rows, sum := 0, int64(0)
	one := false
	for _, x := range r.taxes.Find() {
		if x.Basis.Value == f.Value && x.Amount.Value != f.Value {
			return false // it is what the tax is taken of
		}
		if m, _ := value.Minor(x.Amount.Value); m != 0 {
			rows, sum, one = rows+1, sum+m, one || m == n
		}
	}
	if rows > 1 && one && sum != n {
		return false
	}
	if rows > 0 && sum == n {
		return true
	}
	if all, part := r.ratesAddTo(n); all || part {
		return all
	}
	return slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool {
		if c.Type != doc.Money || c.Value != f.Value {
			return false
		}
		rw := r.page.Layout.Rows[c.Row]
		if slices.ContainsFunc(r.page.OnRow(c.Row, doc.Money), func(o page.Candidate) bool { return smaller(o, n) }) {
			return false // so it is here: "7 % VAT in 12.00  0.79"
		}
		return taxes.TaxWord.MatchString(rw.Text) || taxes.TaxWord.MatchString(r.page.Layout.TextOver(rw, rw.Cells[rw.Tokens[c.At.From].Cell])) || r.endsTaxColumn(rw, c)
	})
}

// endsTaxColumn says whether an amount stands between a net sum and the total at the end of a table, in a column that is headed as a tax.
func (r *reader) endsTaxColumn(rw *layout.Row, c page.Candidate) bool {
	on := r.page.OnRow(rw.Index, doc.Money)
	if len(on) != 3 || on[1].At != c.At || on[0].Minor()+on[1].Minor() != on[2].Minor() {
		return false
	}
	for i := rw.Index - 1; i >= 0 && r.page.Layout.Rows[i].Page == rw.Page; i-- {
		for _, cell := range r.page.Layout.Rows[i].Cells {
			if b := r.page.Layout.Rows[i].BoxOf(cell); b[0] < c.Box[2] && c.Box[0] < b[2] && taxes.TaxWord.MatchString(r.page.Layout.Rows[i].TextOf(cell)) {
				return true
			}
		}
	}
	return false
}

// ratesAddTo says whether the taxes by rate, one a row, come to a sum, or whether that is only one of them.
func (r *reader) ratesAddTo(sum int64) (all, part bool) {
	n, got := 0, int64(0)
	known := r.taxes.Find()
	for _, rw := range r.page.Layout.Rows {
		on := slices.DeleteFunc(slices.Clone(r.page.OnRow(rw.Index, doc.Money)), func(c page.Candidate) bool { return c.Decimals != 2 }) // "8.1 %"
		based := slices.IndexFunc(known, func(x taxes.Row) bool { return x.Amount.Row == rw.Index && x.Basis.Row == rw.Index })
		if len(r.page.OnRow(rw.Index, doc.Percent)) != 1 || len(on) == 0 || based < 0 && len(on) != 1 || !taxes.TaxWord.MatchString(rw.Text) {
			continue
		}
		m, _ := value.Minor(on[len(on)-1].Value)
		if based >= 0 { // what it is of stands beside it
			m, _ = value.Minor(known[based].Amount.Value)
		}
		n, got, part = n+1, got+m, part || m == sum
	}
	return n > 1 && got == sum, n > 1 && part && got != sum
}

// taxWithin says whether a line gives a tax with its rate, and it is that part of the total: "incl. 19 % VAT 1.90" under 11.90.
func (r *reader) taxWithin(t doc.Type, fs []doc.Field, tax doc.Field) bool {
	_, _, gross, _ := check.TaxCheck(t)
	k := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == t.Fields[gross].Name })
	total, _ := value.Minor(fs[k].Value)
	n, _ := value.Minor(tax.Value)
	return n > page.MaxTwin && slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool {
		return c.Type == doc.Money && c.Value == tax.Value && taxes.TaxWord.MatchString(r.page.Layout.Rows[c.Row].Text) &&
			slices.ContainsFunc(r.page.OnRow(c.Row, doc.Percent), func(p page.Candidate) bool { return taxes.Within(total, n, value.Hundredths(p.Value)) })
	})
}

// chargesTax says whether the only amount of a row that speaks of a tax can be that of a total.
func (r *reader) chargesTax(rw *layout.Row, total string) bool {
	all, _ := value.Minor(total)
	return r.page.AmountsOn(rw) == 1 && !taxes.Exempt.MatchString(rw.Text) && slices.ContainsFunc(r.page.OnRow(rw.Index, doc.Money), func(c page.Candidate) bool {
		return c.At.To == len(rw.Tokens) && smaller(c, all*taxes.MaxRate/100)
	})
}

// untaxed says whether there is no tax on a document: it says so, or prints a rate of nothing and no other.
func (r *reader) untaxed(t doc.Type, fs []doc.Field) bool {
	net, tax, gross, _ := check.TaxCheck(t)
	if slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Name == t.Fields[tax].Name && f.Value != "0.00" }) {
		return false // though it does not fit
	}
	of := func(i int) string {
		k := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == t.Fields[i].Name && len(f.FailedChecks) == 0 })
		if k < 0 {
			return ""
		}
		return fs[k].Value
	}
	if said := of(tax); said != "0.00" && said != "" || of(net) != of(gross) {
		return false
	}
	none := of(tax) == "" // and no row speaks of one
	for _, rw := range r.page.Layout.Rows {
		if r.page.AmountsOn(rw) > 0 && taxes.TaxWord.MatchString(rw.Text) && (of(tax) == "" || r.chargesTax(rw, of(gross))) {
			return false
		}
		if !taxes.TaxWord.MatchString(rw.Text) && !taxes.Exempt.MatchString(rw.Text) {
			continue
		}
		none = none || taxes.Exempt.MatchString(rw.Text)
		for _, p := range r.page.OnRow(rw.Index, doc.Percent) {
			if value.Hundredths(p.Value) != 0 {
				return false
			}
			none = true
		}
	}
	return none
}
