package taxes

import (
	"cmp"
	"slices"
	"sort"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Table returns the document's tax breakdown as a table, with one row per tax rate. spec defines the table field
// and its columns. It returns false if no taxes were found.
func (r *Reader) Table(spec doc.FieldSpec) (doc.Field, bool) {
	var rows [][]doc.Field
	for _, x := range r.taxesFromTotals(r.Find()) {
		var cells []doc.Field
		for k, c := range []page.Candidate{x.Rate, x.Basis, x.Amount, r.taxCategory(x)} {
			col, ok := doc.Type{Fields: spec.Columns}.Field([]string{"rate", "basis", "amount", "category"}[k])
			switch {
			case !ok || c.Value == "":
			case col.Name == "category" && c.Raw == x.Rate.Raw: // not printed, but implied by the rate
				cells = append(cells, r.page.NewCell(col, c, validate.CellSure, page.Derived))
			default:
				cells = append(cells, r.page.NewCell(col, c, validate.CellProven, "sum"))
			}
		}
		rows = append(rows, cells)
	}
	return validate.Table(spec, rows, "sum", validate.CellProven)
}

// taxesFromTotals returns the tax breakdown of an invoice that has no tax table, working from its totals. rows
// holds the tax rows found so far.
//
// If rows is empty, it returns the taxes that are printed with a rate but no taxable amount. If all rows have the
// same rate, they may really be line items or payments. It then looks among the totals for the largest tax at that
// rate, whose net and gross amounts are labelled totals too. In every other case it returns rows unchanged.
func (r *Reader) taxesFromTotals(rows []Row) []Row {
	if len(rows) == 0 {
		return r.taxesWithoutBasis()
	}
	first := rows[0]
	if first.rate() <= 0 || slices.ContainsFunc(rows, func(t Row) bool { return t.Rate.Value != first.Rate.Value }) {
		return rows
	}
	totals, labelled, maxTax := r.page.Totals(), r.page.LabelledAmounts(), int64(0)
	if len(rows) == 1 {
		maxTax = max(0, first.Amount.Minor())
	}
	bases := slices.Clone(totals)
	slices.SortStableFunc(bases, func(a, b page.Candidate) int { return cmp.Compare(a.Minor(), b.Minor()) })
	bases = slices.CompactFunc(bases, func(a, b page.Candidate) bool { return a.Minor() == b.Minor() })
	for _, a := range totals {
		if a.Minor() <= maxTax || !r.HasKeywordNear(a.Row, 0) {
			continue
		}
		fit := slices.DeleteFunc(matchingBases(a.Minor(), first.rate(), bases), func(b page.Candidate) bool { return !labelled[b.Minor()+a.Minor()] })
		if len(fit) > 0 {
			topmost := slices.MinFunc(fit, func(a, b page.Candidate) int { return a.Row - b.Row })
			rows, maxTax = []Row{{Rate: first.Rate, Basis: topmost, Amount: a}}, a.Minor()
		}
	}
	return rows
}

// matchingBases returns the amounts that could be the taxable amount for tax at the given rate. sorted holds the
// amounts to search, in ascending order. tax is in hundredths, and rate is in hundredths of a percent.
func matchingBases(tax, rate int64, sorted []page.Candidate) (out []page.Candidate) {
	from := sort.Search(len(sorted), func(i int) bool {
		_, fits := taxFits(rate, sorted[i].Minor(), tax)
		return fits || sorted[i].Minor() > max(tax*Whole/rate, leastBasis)
	})
	for _, b := range sorted[from:] {
		if _, fits := taxFits(rate, b.Minor(), tax); !fits {
			break
		}
		out = append(out, b)
	}
	return out
}

// taxesWithoutBasis returns taxes that are printed without their taxable amount, such as "VAT 19% 1.90". It
// accepts them only if their sum is the difference between two labelled totals, presumably net and gross.
func (r *Reader) taxesWithoutBasis() []Row {
	var out []Row
	for _, l := range r.Lines() {
		amounts := slices.DeleteFunc(slices.Clone(l.Amounts), func(c page.Candidate) bool { return page.OverlapsAny(c.At, l.Rates) })
		if Sum(amounts) < 0 || r.isWithholding(l.Row) {
			continue
		}
		if len(l.Rates) == 1 && len(amounts) == 1 && value.Hundredths(l.Rates[0].Value) <= MaxRate && HasKeyword(l.TextOf(l.CellOf(l.Rates[0].At.From))) {
			out = append(out, Row{Rate: l.Rates[0], Amount: amounts[0]})
		}
	}
	_, sum := Totals(out)
	totals := r.page.LabelledAmounts()
	for net := range totals {
		if sum > 0 && net > sum && totals[net+sum] {
			return out
		}
	}
	if len(out) == 1 && sum == 0 && out[0].rate() == 0 {
		return r.completeZeroTax(out[0])
	}
	return nil
}

// completeZeroTax fills in the taxable amount of t, a tax row with a rate of zero. Without tax, net and gross are
// equal, so the document's largest total must be printed both above and below the row. It returns t with that
// total as its basis, in a slice of one element. It returns nil if there is no such total.
func (r *Reader) completeZeroTax(t Row) []Row {
	before, maxTotal := map[int64]page.Candidate{}, int64(0)
	for _, c := range r.page.Totals() {
		if first, ok := before[c.Minor()]; !ok {
			before[c.Minor()] = c
		} else if c.Minor() > maxTotal && first.Row < t.Rate.Row && c.Row > t.Rate.Row {
			t.Basis, maxTotal = first, c.Minor()
		}
	}
	if maxTotal == 0 || maxTotal < r.page.Largest {
		return nil
	}
	return []Row{t}
}
