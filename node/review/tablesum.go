package review

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/value"
)

// TableSum states what a column of a table must add up to.
type TableSum struct {
	Column string
	// Targets lists the acceptable totals, the most usual first. Each is the sum of its terms.
	Targets [][]Term
	Exact   bool // no rounding difference is allowed
}

// invoiceSums lists the acceptable totals of an invoice's tables, by the table's role. Line items may be net or
// gross, and may come before the document's allowances and charges.
var invoiceSums = map[doc.Role]struct {
	column        string
	targets       []string
	einvoiceCheck string // recorded on the total by the e-invoice reader
}{
	doc.RoleLineItems: {"line_total", []string{
		"net_total", "line_total", "net_total+allowance_total?-charge_total?", "gross_total", "gross_total+allowance_total?-charge_total?",
	}, "lines=line_total"},
	doc.RoleTaxBreakdown: {"amount", []string{"tax_total"}, "taxes=tax_total"},
}

// TableSumOf returns what the table spec of type t must add up to, with the amounts in the result r. An equation in
// the type's checks, such as "opening+rows.amount=closing", takes precedence over the totals of an invoice. It
// returns false if the table has neither.
func TableSumOf(t doc.Type, spec doc.FieldSpec, r doc.Result) (TableSum, bool) {
	for _, equation := range t.Checks {
		left, right, _ := strings.Cut(strings.ReplaceAll(equation, " ", ""), "=")
		terms := parseTerms(left + "-" + right) // these add up to zero
		i := slices.IndexFunc(terms, func(x Term) bool { return strings.HasPrefix(x.Field.Name, spec.Name+".") })
		if i < 0 {
			continue
		}
		column := terms[i]
		terms = slices.Delete(terms, i, i+1)
		for k := range terms {
			terms[k].Minus = terms[k].Minus == column.Minus
		}
		if len(terms) > 0 && terms[0].Minus {
			slices.Reverse(terms)
		}
		if resolveTerms(terms, t, r) {
			return TableSum{Column: strings.TrimPrefix(column.Field.Name, spec.Name+"."), Targets: [][]Term{terms}, Exact: true}, true
		}
	}
	rule := invoiceSums[spec.Role()]
	sum := TableSum{Column: rule.column}
	for _, target := range rule.targets {
		if terms := parseTerms(target); resolveTerms(terms, t, r) {
			sum.Targets = append(sum.Targets, terms)
		}
	}
	return sum, len(sum.Targets) > 0 && check.Column(spec, sum.Column) >= 0
}

// parseTerms splits an expression such as "a+b?-c" into terms whose fields have only a name.
func parseTerms(expression string) []Term {
	var terms []Term
	for name := range strings.SplitSeq(strings.ReplaceAll(expression, "-", "+-"), "+") {
		var x Term
		name, x.Minus = strings.CutPrefix(name, "-")
		x.Field.Name, x.Optional = strings.CutSuffix(name, "?")
		terms = append(terms, x)
	}
	return terms
}

// resolveTerms fills in the fields and values of terms. It reports whether all of them are amount fields of t.
func resolveTerms(terms []Term, t doc.Type, r doc.Result) bool {
	for i := range terms {
		spec, ok := t.Field(terms[i].Field.Name)
		if !ok || spec.Type != doc.Money {
			return false
		}
		terms[i].Field = spec
		if f := r.Field(spec.Name); f != nil {
			terms[i].Value = f.Value
		}
	}
	return len(terms) > 0
}

// ColumnTotal returns the sum of a column of amounts in thousandths, and how many rows have an amount. It skips the
// rows of an e-invoice that only group or describe other rows.
func ColumnTotal(rows [][]doc.Field, column string) (total int64, count int) {
	for _, row := range rows {
		if kind := findCell(row, "kind"); kind != nil && (kind.Value == "group" || kind.Value == "information") {
			continue
		}
		if cell := findCell(row, column); cell != nil {
			if n, ok := value.Scaled(cell.Value, value.MaxDecimals); ok {
				total, count = total+n, count+1
			}
		}
	}
	return total, count
}

// maxRoundingCents limits the rounding difference between rows and their total, which is half a cent per row.
const maxRoundingCents = 5

// evaluate reports whether rows add up to one of the targets. known is false if the rows have no amounts or the
// document has none of the totals.
func (s TableSum) evaluate(rows [][]doc.Field) (holds, known bool) {
	total, count := ColumnTotal(rows, s.Column)
	allowed := int64(min(count/2, maxRoundingCents))
	if s.Exact {
		allowed = 0
	} else if check.CommonDecimals(slices.Concat(rows...)) == value.UsualDecimals {
		allowed *= 10 // cents in thousandths
	}
	for _, terms := range s.Targets {
		difference, complete := total, count > 0
		for _, x := range terms {
			n, ok := value.Scaled(x.Value, value.MaxDecimals)
			if complete = complete && (ok || x.Optional); ok && x.Minus {
				difference += n
			} else if ok {
				difference -= n
			}
		}
		known, holds = known || complete, holds || complete && value.Abs(difference) <= allowed
	}
	return holds, known
}

// hasCorrectedTarget reports whether a reviewer has entered one of the amounts among fs with which s compares the rows.
func (s TableSum) hasCorrectedTarget(fs []doc.Field) bool {
	return slices.ContainsFunc(slices.Concat(s.Targets...), func(x Term) bool {
		return slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Name == x.Field.Name && f.Source == doc.FromPerson })
	})
}

// recordTableSums records on each corrected table among fs whether it adds up to the document's total. It removes
// the e-invoice's own check of that sum, which concerned the rows before the correction. An extracted table fails the
// check if it does not add up after a correction of the totals.
func recordTableSums(t doc.Type, fs []doc.Field) {
	for i := range fs {
		spec, ok := t.Field(fs[i].Name)
		if !ok || fs[i].Type != doc.Table {
			continue
		}
		sum, ok := TableSumOf(t, spec, doc.Result{Fields: fs})
		if !ok {
			continue
		}
		holds, known := sum.evaluate(fs[i].Rows)
		if fs[i].Source != doc.FromPerson {
			if known && !holds && sum.hasCorrectedTarget(fs) {
				check.RecordSum(fs[i:i+1], false)
			}
			continue
		}
		if known {
			check.RecordSum(fs[i:i+1], holds)
		}
		for k := range fs {
			accept.Withdraw(&fs[k], invoiceSums[spec.Role()].einvoiceCheck)
		}
	}
}
