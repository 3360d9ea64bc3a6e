package validate

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Operand is one amount in a sum, with the value that a document has for it.
type Operand struct {
	Field    doc.FieldSpec
	Value    string // canonical form; "" if the document has none
	Minus    bool   // the amount is subtracted
	Optional bool   // the sum is valid without it
}

// TableSum states what a column of a table must add up to.
type TableSum struct {
	Column string
	// Targets lists the acceptable totals, the most usual first. Each is the sum of its terms.
	Targets [][]Operand
	Exact   bool // no rounding difference is allowed

	judge func(rows [][]doc.Field) SumResult // set if the sum is one of the type's checks
}

// invoiceSums lists the acceptable totals of an invoice's tables, by the table's role. Line items may be net or
// gross, and may come before the document's allowances and charges, and before its total is rounded.
var invoiceSums = map[doc.Role]struct {
	column  string
	targets [][]doc.EquationTerm
}{
	doc.RoleLineItems: {"line_total", [][]doc.EquationTerm{
		{{Field: "net_total"}}, {{Field: "line_total"}}, beforeAdjustments("net_total"),
		{{Field: "gross_total"}}, beforeAdjustments("gross_total"), {{Field: "net_total"}, {Field: "tax_total"}},
	}},
	doc.RoleTaxBreakdown: {"amount", [][]doc.EquationTerm{{{Field: "tax_total"}}}},
}

func beforeAdjustments(total string) []doc.EquationTerm {
	return []doc.EquationTerm{{Field: total}, {Field: "allowance_total", Optional: true}, {Field: "charge_total", Minus: true, Optional: true}}
}

// TableSumOf returns what the table spec of type t must add up to, with the amounts in the result r. An equation in
// the type's checks, such as "opening+rows.amount=closing", takes precedence over the totals of an invoice. It
// returns false if the table has neither.
func TableSumOf(t doc.Type, spec doc.FieldSpec, r doc.Result) (TableSum, bool) {
	for _, check := range t.Checks {
		q, err := t.ParseCheck(check)
		terms := zeroSum(q)
		i := slices.IndexFunc(terms, func(x doc.EquationTerm) bool { return x.Field == spec.Name })
		if err != nil || i < 0 {
			continue
		}
		column := terms[i]
		terms = slices.Delete(terms, i, i+1)
		for k := range terms {
			terms[k].Minus = terms[k].Minus == column.Minus
		}
		if terms[0].Minus {
			slices.Reverse(terms)
		}
		if target, ok := operandsOf(terms, t, r); ok {
			judge := func(rows [][]doc.Field) SumResult {
				return EvaluateSum(t, check, append([]doc.Field{{Name: spec.Name, Type: doc.Table, Rows: rows}}, r.Fields...))
			}
			return TableSum{Column: column.Column, Targets: [][]Operand{target}, Exact: true, judge: judge}, true
		}
	}
	rule := invoiceSums[spec.Role()]
	sum := TableSum{Column: rule.column}
	for _, terms := range rule.targets {
		if target, ok := operandsOf(terms, t, r); ok {
			sum.Targets = append(sum.Targets, target)
		}
	}
	return sum, len(sum.Targets) > 0 && Column(spec, sum.Column) >= 0
}

// operandsOf returns terms with their fields and their values in r. It reports whether all are amount fields of t.
func operandsOf(terms []doc.EquationTerm, t doc.Type, r doc.Result) ([]Operand, bool) {
	operands := make([]Operand, len(terms))
	for i, x := range terms {
		spec, _ := t.Field(x.Field)
		if spec.Type != doc.Money {
			return nil, false
		}
		operands[i] = Operand{Field: spec, Minus: x.Minus, Optional: x.Optional}
		if f := r.Field(spec.Name); f != nil {
			operands[i].Value = f.Value
		}
	}
	return operands, true
}

// ColumnTotal returns the sum of a column of amounts in thousandths, and how many rows have an amount. It skips the
// rows of an e-invoice that only group or describe other rows.
func ColumnTotal(rows [][]doc.Field, column string) (total int64, count int) {
	for _, row := range rows {
		if kind := Cell(row, "kind"); kind != nil && (kind.Value == "group" || kind.Value == "information") {
			continue
		}
		if cell := Cell(row, column); cell != nil {
			if n, ok := value.Scaled(cell.Value, value.MaxDecimals); ok {
				total, count = total+n, count+1
			}
		}
	}
	return total, count
}

// Amounts returns the totals of the targets whose required terms the document has, in thousandths.
func (s TableSum) Amounts() (out []int64) {
	for _, terms := range s.Targets {
		total, complete := int64(0), true
		for _, x := range terms {
			n, ok := value.Scaled(x.Value, value.MaxDecimals)
			if complete = complete && (ok || x.Optional); ok && x.Minus {
				total -= n
			} else if ok {
				total += n
			}
		}
		if complete {
			out = append(out, total)
		}
	}
	return out
}

// maxRoundingCents limits the rounding difference between rows and their total.
const maxRoundingCents = 5

// RoundingTolerance returns by how many units of the last decimal the sum of a number of rounded amounts may miss
// their total: half a unit for each amount.
func RoundingTolerance(amounts int) int64 { return int64(min(amounts/2, maxRoundingCents)) }

// Evaluate reports whether rows add up to one of the targets. known is false if the rows have no amounts or the
// document has none of the totals.
func (s TableSum) Evaluate(rows [][]doc.Field) (holds, known bool) {
	total, count := ColumnTotal(rows, s.Column)
	if s.judge != nil {
		sum := s.judge(rows)
		return count > 0 && sum.Holds(), count > 0 && (sum.Holds() || sum.Fails())
	}
	allowed := RoundingTolerance(count)
	if s.Exact {
		allowed = 0
	} else if CommonDecimals(slices.Concat(rows...)) == value.UsualDecimals {
		allowed *= 10 // cents in thousandths
	}
	targets := s.Amounts()
	known = count > 0 && len(targets) > 0
	return known && slices.ContainsFunc(targets, func(n int64) bool { return value.Abs(total-n) <= allowed }), known
}

// checkLineItems records a failed check on the extracted line items among fs if they add up to none of the document's
// totals, or only because the tax is among them. The check is withdrawn once they add up. It does not apply to
// e-invoices, which have checks of their own, or to rows that a reviewer entered.
func checkLineItems(t doc.Type, fs []doc.Field) {
	for i := range fs {
		f := &fs[i]
		if f.Type != doc.Table || f.Source == doc.FromXML || f.Source == doc.FromPerson {
			continue
		}
		spec, _ := t.Field(f.Name)
		sum, ok := TableSumOf(t, spec, doc.Result{Fields: fs})
		if !ok || sum.Exact || spec.Role() != doc.RoleLineItems {
			continue
		}
		switch holds, known := sum.Evaluate(f.Rows); {
		case known && (!holds || len(WithoutTaxRows(f.Rows, fs)) < len(f.Rows)):
			recordCheck(f, Sum, false)
		case known && slices.Contains(f.FailedChecks, Sum):
			accept.Withdraw(f, Sum)
		}
	}
}

// WithoutTaxRows returns the line items rows without those that only state the tax of the invoice with the fields fs.
// Such rows have no description or name a tax, and add up to the tax while the other rows add up to the net total.
func WithoutTaxRows(rows [][]doc.Field, fs []doc.Field) [][]doc.Field {
	amountOf := func(name string) (n int64) {
		if f := Cell(fs, name); f != nil {
			n, _ = value.Scaled(f.Value, value.MaxDecimals)
		}
		return n
	}
	net, tax := amountOf("net_total"), amountOf("tax_total")
	if all, _ := ColumnTotal(rows, "line_total"); tax == 0 || all != net+tax {
		return rows
	}
	items := slices.DeleteFunc(slices.Clone(rows), func(row []doc.Field) bool {
		if text := Cell(row, "description"); text != nil && value.HasLetters(text.Value, 1) {
			return locale.Has("taxes", text.Value)
		}
		return !HasField(row, "article_no")
	})
	if total, _ := ColumnTotal(items, "line_total"); total != net || len(items) == 0 {
		return rows
	}
	return items
}
