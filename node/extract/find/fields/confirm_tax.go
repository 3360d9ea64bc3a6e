package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// netTaxGross returns the extracted net amount, tax and total. A field that was not found is zero.
func (r *reader) netTaxGross() (net, tax, gross doc.Field) {
	return r.extractedField(r.checks.Net), r.extractedField(r.checks.Tax), r.extractedField(r.checks.Gross)
}

// inValidTaxSum reports whether the named field takes part in a valid equation net + tax = total. A difference
// that a rounding line explains is allowed. The equation must not be circular, unless a printed rate confirms the tax.
// The tax must be non-zero and labelled as the tax of the whole document (see isTotalTax). Otherwise any two prices
// that add up to the total would pass.
func (r *reader) inValidTaxSum(name string) bool {
	net, tax, gross := r.netTaxGross()
	part := false
	for _, f := range []doc.Field{net, tax, gross} {
		if f.Box == nil || len(f.FailedChecks) > 0 || value.Abs(minorUnits(f)) <= page.MaxTwin {
			return false
		}
		part = part || f.Name == name
	}
	return part && (!r.isTaxSumCircular() || r.sums.TaxMatchesRate) &&
		(minorUnits(net)+minorUnits(tax) == minorUnits(gross) || r.differsByRounding()) && r.isTotalTax(tax)
}

// isTaxSumCircular reports whether the net amount, the tax or the total was calculated from the other two.
func (r *reader) isTaxSumCircular() bool { return len(validate.DependentTerms(r.netTaxGross())) > 0 }

// differsByRounding reports whether net plus tax differs from the total only by rounding. Without a
// rounding line, the tax must agree with its rate, because a misread digit makes a small difference too.
func (r *reader) differsByRounding() bool {
	net, tax, gross := r.netTaxGross()
	off := minorUnits(net) + minorUnits(tax) - minorUnits(gross)
	return net.Name != "" && tax.Name != "" && gross.Name != "" && (slices.Contains(r.page.RoundedBy, off) || slices.Contains(r.page.RoundedBy, -off) || off != 0 && r.matchesBreakdown())
}

// matchesBreakdown reports whether an invoice's extracted net amount and tax are those into which the printed tax
// rates break its total down.
func (r *reader) matchesBreakdown() bool {
	if !r.isInvoice() {
		return false
	}
	net, tax, gross := r.netTaxGross()
	b, ok := r.taxes.BreakDown(minorUnits(gross))
	return ok && taxes.Sum(b.Nets) == minorUnits(net) && taxes.Sum(b.Taxes) == minorUnits(tax)
}

// isTotalTax reports whether f is the tax of the whole document: it appears on a row that mentions a tax or
// agrees with the printed rates, and is not just the tax for one of several rates.
func (r *reader) isTotalTax(f doc.Field) bool {
	return r.isLabelledTotalTax(f) || r.matchesBreakdown() || r.sums.LocalTaxes != 0 && r.sums.LocalTaxes == minorUnits(f)
}

// isLabelledTotalTax reports whether the tax table or the words beside f mark it as the tax of the whole document.
func (r *reader) isLabelledTotalTax(f doc.Field) bool {
	n, rows := minorUnits(f), r.taxes.Find()
	if slices.ContainsFunc(rows, func(x taxes.Row) bool { return x.Basis.Value == f.Value && x.Amount.Value != f.Value }) {
		return false // f is the tax base
	}
	table := slices.DeleteFunc(taxes.Amounts(rows), func(c page.Candidate) bool { return c.Minor() == 0 })
	for _, parts := range [][]page.Candidate{table, r.taxesByRate()} {
		if all := len(parts) > 0 && taxes.Sum(parts) == n; all || slices.ContainsFunc(parts, func(c page.Candidate) bool { return c.Minor() == n }) {
			return all
		}
	}
	return r.anyAmount(func(c page.Candidate) bool {
		if c.Value != f.Value || slices.ContainsFunc(r.page.CandidatesOnRow(c.Row, doc.Money), func(o page.Candidate) bool { return isSmallerAmount(o, n) }) {
			return false // f is the tax base here too: "7 % VAT in 12.00  0.79"
		}
		return r.taxes.HasKeywordFor(c) || r.endsTaxColumn(c)
	})
}

// isSmallerAmount reports whether c is a positive amount with two decimals that is less than limit, in hundredths.
func isSmallerAmount(c page.Candidate, limit int64) bool {
	return c.Decimals == 2 && c.Minor() > 0 && c.Minor() < limit
}

// endsTaxColumn reports whether the amount c is the sum at the bottom of a table's tax column. Its row must
// consist of a net amount, c and their total. A heading above c must name a tax.
func (r *reader) endsTaxColumn(c page.Candidate) bool {
	on := r.page.CandidatesOnRow(c.Row, doc.Money)
	return len(on) == 3 && on[1].At == c.At && taxes.Sum(on[:2]) == on[2].Minor() && slices.ContainsFunc(r.taxes.Lines(), func(l taxes.Line) bool {
		return l.Page == c.Page && l.Index < c.Row && slices.ContainsFunc(l.Cells, func(cell layout.Span) bool {
			return layout.InColumn(l.BoxOf(cell), c.Box) && taxes.HasKeyword(l.TextOf(cell))
		})
	})
}

// taxesByRate returns the tax amounts that are printed one per row with their rates, or nil if there are fewer
// than two.
func (r *reader) taxesByRate() (out []page.Candidate) {
	based := map[int]page.Candidate{} // by row: the first tax printed beside its base
	for _, x := range slices.Backward(r.taxes.Find()) {
		if x.Amount.Row == x.Basis.Row {
			based[x.Amount.Row] = x.Amount
		}
	}
	for _, l := range r.taxes.Lines() {
		if tax, ok := based[l.Index]; ok && len(l.Rates) == 1 {
			out = append(out, tax)
		} else if len(l.Rates) == 1 && len(l.Amounts) == 1 && !r.isWithheld(l.Amounts[0]) {
			out = append(out, l.Amounts[0])
		}
	}
	if len(out) < 2 {
		return nil
	}
	return out
}

// isWithheld reports whether the tax c is deducted, by its label or because its sign is not that of the total.
func (r *reader) isWithheld(c page.Candidate) bool {
	total := minorUnits(r.extractedField(r.checks.Gross))
	return validate.ReducesAmount(c.Minor(), total) || locale.Has("withholding taxes", r.text(c))
}

// isTaxBase reports whether an invoice charges its tax on total, which is then the net total. The tax must be printed
// below total, with its rate.
func (r *reader) isTaxBase(total doc.Field) bool {
	_, tax, _ := r.netTaxGross()
	at, isPrinted := r.sourceAmount(tax)
	return r.isInvoice() && isPrinted && minorUnits(tax) > page.MaxTwin && r.isBelow(at, total) && !r.isIncludedTax(tax, total) &&
		slices.ContainsFunc(r.page.CandidatesOnRow(at.Row, doc.Percent), func(rate page.Candidate) bool {
			return taxes.IsTaxOn(rate, minorUnits(total), minorUnits(tax))
		})
}

// isIncludedTax reports whether the extracted tax is the tax contained in total, according to the rate printed
// next to it. An example is "incl. 19 % VAT 1.90" below a total of 11.90.
func (r *reader) isIncludedTax(tax, total doc.Field) bool {
	return minorUnits(tax) > page.MaxTwin && r.anyAmount(func(c page.Candidate) bool {
		return c.Value == tax.Value && r.taxes.HasKeywordNear(c.Row, 0) &&
			slices.ContainsFunc(r.page.CandidatesOnRow(c.Row, doc.Percent), func(p page.Candidate) bool {
				return taxes.IsIncludedInGross(minorUnits(total), minorUnits(tax), value.Hundredths(p.Value))
			})
	})
}

// isTaxFree reports whether the document charges no tax: it states an exemption, prints only a zero rate or shows
// no tax amount, and the net amount equals the total.
func (r *reader) isTaxFree() bool {
	validValue := func(f doc.Field) string { // the value, unless a check failed
		if len(f.FailedChecks) > 0 {
			return ""
		}
		return f.Value
	}
	net, tax, gross := r.netTaxGross()
	if r.checks.Tax < 0 || tax.Name != "" && !value.IsZeroAmount(tax.Value) || validValue(net) != validValue(gross) {
		return false
	}
	total, _ := value.Minor(validValue(gross))
	none := validValue(tax) == "" // provided that no row charges a tax
	for _, rw := range r.page.Layout.Rows {
		named, exempt := r.taxes.HasKeywordNear(rw.Index, 0), taxes.Exempt.MatchString(rw.Text) && !taxes.DeniesExemption(rw.Text)
		if !named && !exempt {
			continue
		}
		rates, amounts := r.page.CandidatesOnRow(rw.Index, doc.Percent), r.page.AmountsOn(rw)
		charges := amounts == 1 && !exempt && slices.ContainsFunc(r.page.CandidatesOnRow(rw.Index, doc.Money), func(c page.Candidate) bool {
			return c.At.To == len(rw.Tokens) && isSmallerAmount(c, total*taxes.MaxRate/taxes.Whole)
		})
		if charges || named && amounts > 0 && validValue(tax) == "" || slices.ContainsFunc(rates, func(p page.Candidate) bool { return value.Hundredths(p.Value) != 0 }) {
			return false
		}
		printsZero := r.isInvoice() && amounts == 1 && slices.ContainsFunc(r.page.CandidatesOnRow(rw.Index, doc.Money), func(c page.Candidate) bool {
			return value.IsZeroAmount(c.Value) && tax.Box != nil && c.Box == *tax.Box
		})
		none = none || exempt || len(rates) > 0 || printsZero
	}
	return none || r.printsOnlyZeroRate()
}

// printsOnlyZeroRate reports whether the document prints a rate beside an amount, and every such rate is 0 %.
func (r *reader) printsOnlyZeroRate() bool {
	zero := false
	for _, c := range r.page.Candidates {
		if c.Type == doc.Percent && r.page.AmountsOn(r.page.Layout.Rows[c.Row]) > 0 {
			if value.Hundredths(c.Value) != 0 {
				return false
			}
			zero = true
		}
	}
	return zero
}

// printsNoTax reports whether neither a net amount nor a tax was found, and no row names a tax beside an amount or
// a rate. Suppliers that are not registered for tax print only the amount to pay.
func (r *reader) printsNoTax() bool {
	net, tax, _ := r.netTaxGross()
	return net.Name == "" && tax.Name == "" && !slices.ContainsFunc(r.taxes.Lines(), func(l taxes.Line) bool { return len(l.Rates)+len(l.Amounts) > 0 })
}
