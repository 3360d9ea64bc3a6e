package totals

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// lineWriter writes the lines of a conversion. It reuses the stored lines whose amounts have not changed, so that they
// keep their labels, rates and positions.
type lineWriter struct {
	*conversion
	unused, out []doc.TotalLine
}

// lines returns the lines of c.
func (c *conversion) lines() []doc.TotalLine {
	w := lineWriter{conversion: c, unused: slices.Clone(c.v.Totals)}
	if w.writeNet(); len(w.out) > 1 && c.Net != c.v.gross {
		w.writeResult(c.v.FactField("net"), c.Net)
	}
	w.writeTaxes()
	w.writeTerms(c.toTotal...)
	w.writeResult(c.v.FactField("gross"), c.v.gross)
	count := len(w.out)
	if w.writeTerms(c.toDue...); len(w.out) > count {
		w.writeResult(FieldDue, c.Due()+c.Arrears)
	}
	for _, l := range w.unused {
		if isDeduction(l.Role) && !l.Derived && l.Box != nil && l.Source != doc.FromPerson && w.amountOf(l) != 0 {
			l.Role = doc.TotalUnexplained // still printed, but no field counts the amount
		}
		if l.Role == doc.TotalNote || l.Role == doc.TotalUnexplained && !l.Derived {
			w.out = append(w.out, l)
		}
	}
	return w.out
}

func isDeduction(role doc.TotalRole) bool {
	return role == doc.TotalPayment || role == doc.TotalUnknown || slices.Contains(deductionFields, FieldOf(role))
}

func (w *lineWriter) amountOf(l doc.TotalLine) int64 {
	n, _ := w.v.parse(l.Amount)
	return n
}

// find returns the unused lines with one of roles, and their sum.
func (w *lineWriter) find(roles ...doc.TotalRole) (lines []doc.TotalLine, sum int64) {
	for _, l := range w.unused {
		if slices.Contains(roles, l.Role) {
			lines, sum = append(lines, l), sum+w.amountOf(l)
		}
	}
	return lines, sum
}

func (w *lineWriter) markUsed(lines ...doc.TotalLine) {
	w.unused = slices.DeleteFunc(w.unused, func(l doc.TotalLine) bool { return slices.Contains(lines, l) })
}

// reuse writes the unused lines with one of roles if they add up to amount, and reports whether they do.
func (w *lineWriter) reuse(amount int64, roles ...doc.TotalRole) bool {
	lines, sum := w.find(roles...)
	if len(lines) == 0 || sum != amount {
		return false
	}
	w.out = append(w.out, lines...)
	w.markUsed(lines...)
	return true
}

// newLine returns the line of t, at the position of its field if the field has that amount.
func (w *lineWriter) newLine(t term) doc.TotalLine {
	f := w.v.field(t.field)
	l := doc.TotalLine{Role: t.role, Amount: w.Format(t.amount), Source: f.Source, Derived: true}
	if f.Value != "" && value.Abs(w.v.amount(t.field)) == value.Abs(t.amount) && !IsDerived(f) {
		l.Page, l.Box, l.Derived = f.Page, f.Box, false
	}
	return l
}

// writeTerms writes the lines of those terms that have an amount.
func (w *lineWriter) writeTerms(terms ...term) {
	for _, t := range terms {
		if t.amount == 0 || w.reuse(t.amount, t.role) {
			continue
		}
		l := w.newLine(t)
		hadOtherRole := func(o doc.TotalLine) bool {
			mayChange := isDeduction(o.Role) || o.Role == doc.TotalUnexplained
			return mayChange && !o.Derived && value.Abs(w.amountOf(o)) == value.Abs(t.amount)
		}
		if i := slices.IndexFunc(w.unused, hadOtherRole); i >= 0 {
			l = w.unused[i]
			w.markUsed(l)
			l.Role, l.Amount = t.role, w.Format(t.amount)
		} else if former, _ := w.find(t.role); len(former) == 1 && t.field != "" {
			l.Label = former[0].Label
			w.markUsed(former...)
		}
		w.out = append(w.out, l)
	}
}

func (w *lineWriter) writeResult(field string, amount int64) {
	l := w.newLine(term{doc.TotalResult, field, amount})
	for _, o := range w.unused {
		if o.Role == doc.TotalResult && o.Amount == l.Amount && (l.Box == nil || o.Box != nil && *o.Box == *l.Box) {
			l = o
			break
		}
	}
	w.markUsed(l)
	w.out = append(w.out, l)
}

// writeNet writes the lines that add up to the net total.
func (w *lineWriter) writeNet() {
	v := w.v
	terms := []term{
		{doc.TotalItems, fieldItems, v.netSign * v.amount(fieldItems)},
		{doc.TotalDiscount, fieldAllowances, v.deduction(fieldAllowances)},
		{doc.TotalCharge, FieldCharges, v.netSign * v.amount(FieldCharges)},
	}
	roles := []doc.TotalRole{doc.TotalItems, doc.TotalDiscount, doc.TotalBilled, doc.TotalCharge}
	addsUp := sumTerms(terms) == w.Net && terms[0].amount != 0 && (terms[1].amount != 0 || terms[2].amount != 0)
	isEntered := slices.ContainsFunc(terms, func(t term) bool { return v.isEntered(t.field) })
	switch {
	case (!isEntered || !addsUp) && (w.reuse(w.Net, roles...) || w.reuse(w.Net, append(roles, doc.TotalUnknown)...)):
	case addsUp:
		w.writeTerms(terms...)
	default:
		w.out = append(w.out, w.newLine(term{doc.TotalItems, v.FactField("net"), w.Net}))
	}
}

// writeTaxes writes the tax lines. A printed rate stays on its line, even if the corrected tax does not fit it.
func (w *lineWriter) writeTaxes() {
	v := w.v
	former, sum := w.find(doc.TotalTax, doc.TotalIncludedTax)
	if len(former) > 0 && sum == w.Tax && !v.isEntered(FieldTaxes) {
		for _, l := range former {
			if l.Role = doc.TotalTax; len(former) == 1 && len(w.Taxes) == 1 && l.Base != "" {
				l.Base = w.Format(w.Taxes[0].Net)
			}
			w.out = append(w.out, l)
		}
		return
	}
	if len(former) > 1 && w.ContradictsRates() && !v.isEntered(FieldTaxes) {
		for _, l := range former { // the printed rates remain stated, and a line without a rate has the correction
			if l.Role = doc.TotalTax; l.Rate != "" {
				w.out = append(w.out, l)
			} else {
				sum -= w.amountOf(l)
			}
		}
		if sum != w.Tax {
			w.out = append(w.out, w.newLine(term{doc.TotalTax, v.FactField("tax"), w.Tax - sum}))
		}
		return
	}
	for _, t := range w.Taxes {
		if t.Tax == 0 && (len(w.Taxes) > 1 || v.facts.Tax == "") {
			continue
		}
		l := w.newLine(term{doc.TotalTax, v.FactField("tax"), t.Tax})
		if slices.Contains(w.Rates, t.Rate) {
			l.Rate, l.Base = t.Rate, w.Format(t.Net)
		} else if len(w.Rates) == 1 && t.Rate == "" {
			l.Rate = w.Rates[0]
		}
		if i := slices.IndexFunc(former, func(o doc.TotalLine) bool { return ShortestDecimal(o.Rate) == l.Rate }); i >= 0 {
			l.Label = former[i].Label
		}
		w.out = append(w.out, l)
	}
}
