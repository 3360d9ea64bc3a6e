package derive

import (
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Formula states that a derived field is the sum of its terms.
type Formula struct {
	Field string
	Terms []Term
	// Days is set for a date, which follows the only term by that many days.
	Days *int
	// KeepsSign means that a result with the opposite sign to the first term is impossible, as for a tax.
	KeepsSign bool
	// NeverZero means that the field keeps its value if the result is zero. A paid invoice still has its total.
	NeverZero bool
}

// Term is one input of a Formula.
type Term struct {
	Field string
	// Column is set if Field is a table. Row then selects its first or last row, or all rows if it is empty.
	Column   string
	Row      string
	Minus    bool
	Optional bool
	// Unsigned means that the term takes the sign of the first term. Deductions are printed with or without a minus sign.
	Unsigned bool
	// UnlessInTotal means that the term is a deduction, which does not count if the total has deducted it already.
	UnlessInTotal bool
}

// The values of Term.Row.
const (
	firstRow = "first"
	lastRow  = "last"
)

func (term Term) negated() Term {
	term.Minus = !term.Minus
	return term
}

// Formulas returns the formulas that explain the derived values among fs, the fields of a document of type t. They are
// in the order of evaluation. A field may have several, of which the first that can be evaluated applies. A formula is
// skipped if one of its terms still has a later formula, which prevents cycles.
func Formulas(t doc.Type, fs []doc.Field) []Formula {
	return formulasOf(t, withCopiesDerived(t, fs))
}

// formulasOf is Formulas for only those fields that are marked as derived.
func formulasOf(t doc.Type, fs []doc.Field) []Formula {
	if !slices.ContainsFunc(fs, IsDerived) {
		return nil
	}
	b := builder{t: t, r: &doc.Result{Fields: fs}, sums: validate.SumsOf(t)}
	b.addTableSums()
	b.addTotals()
	b.addPayment()
	b.addBalances()
	b.addCopies()
	b.addDueDate()
	return b.out
}

// builder collects the formulas of one document.
type builder struct {
	t    doc.Type
	r    *doc.Result
	sums validate.Sums
	out  []Formula
}

// name returns the name of the type's field at index i, or "" if i is negative.
func (b *builder) name(i int) string {
	if i < 0 {
		return ""
	}
	return b.t.Fields[i].Name
}

// nameWithRole returns the name of the type's field with the given role, or "".
func nameWithRole(t doc.Type, role doc.Role) string {
	if i := slices.IndexFunc(t.Fields, func(s doc.FieldSpec) bool { return s.Role() == role }); i >= 0 {
		return t.Fields[i].Name
	}
	return ""
}

// field returns the document's field for the type's field at index i, or the zero value.
func (b *builder) field(i int) doc.Field {
	if f := b.r.Field(b.name(i)); f != nil {
		return *f
	}
	return doc.Field{}
}

func (b *builder) term(i int) Term     { return Term{Field: b.name(i)} }
func (b *builder) optional(i int) Term { return Term{Field: b.name(i), Optional: true} }
func (b *builder) deduction(i int) Term {
	return Term{Field: b.name(i), Optional: true, Unsigned: true, Minus: true}
}

// deductions returns the terms that an invoice deducts to reach its total, and those that lead on to its amount due.
func (b *builder) deductions() (toTotal, toDue []Term) {
	for _, total := range []int{b.sums.Gross, b.sums.Due} {
		for _, x := range validate.DeductionsOf(b.t, total, b.r.Fields) {
			term := b.deduction(x.Field)
			if total == b.sums.Gross || term.Field == totals.FieldDiscount && b.r.Field(term.Field) == nil {
				toTotal = append(toTotal, term)
			}
			term.UnlessInTotal = true
			toDue = append(toDue, term)
		}
	}
	return toTotal, toDue
}

// plus returns x with further terms.
func (x Formula) plus(terms []Term) Formula {
	x.Terms = slices.Concat(x.Terms, terms)
	return x
}

// minus returns x with further terms, each negated.
func (x Formula) minus(terms []Term) Formula {
	for _, term := range terms {
		x = x.plus([]Term{term.negated()})
	}
	return x
}

// add appends x if its field is derived and has the value that x yields.
func (b *builder) add(x Formula) {
	if f := b.r.Field(x.Field); f != nil && IsDerived(*f) {
		if v, ok := x.evaluate(b.r); ok && isSameValue(v, f.Value) {
			b.out = append(b.out, x)
		}
	}
}

// addTableSums adds the formulas of totals that add up the rows of a table.
func (b *builder) addTableSums() {
	taxes, items := nameWithRole(b.t, doc.RoleTaxBreakdown), nameWithRole(b.t, doc.RoleLineItems)
	add := func(i int, table, column string) {
		if totals.IsSumOfParts(b.field(i)) {
			b.add(Formula{Field: b.name(i), Terms: []Term{{Field: table, Column: column}}})
		}
	}
	add(b.sums.Tax, taxes, "amount")
	add(b.sums.Net, taxes, "basis")
	add(b.sums.Base, items, "line_total")
}

// addTotals adds the formulas of the line total, the net total, the tax and the total. A sum of printed parts does not
// follow the other totals, because it is what checks them.
func (b *builder) addTotals() {
	s := b.sums
	net, tax, base := b.field(s.Net), b.field(s.Tax), b.field(s.Base)
	toTotal, toDue := b.deductions()
	allowance, charge := b.deduction(s.Taken), b.optional(s.Added)
	if (!totals.IsSumOfParts(net) || net.Raw == base.Raw) && (!IsDerived(tax) || totals.IsSumOfParts(tax)) {
		b.add(Formula{Field: b.name(s.Adjusted), Terms: []Term{b.term(s.Base), allowance, charge}})
	}
	b.add(Formula{Field: b.name(s.Gross), Terms: []Term{b.term(s.Net), b.term(s.Tax)}}.plus(toTotal))
	b.add(Formula{Field: b.name(s.Total), NeverZero: true,
		Terms: []Term{b.term(s.Due), b.optional(s.Balance).negated(), b.deduction(s.Paid).negated()}}.minus(toDue))
	if !totals.IsSumOfParts(net) {
		lessTax := Term{Field: b.name(s.Tax), Minus: true, Optional: tax.Value == "" || isZero(tax.Value)}
		b.add(Formula{Field: net.Name, KeepsSign: true, Terms: []Term{b.term(s.Gross), lessTax}}.minus(toTotal))
	}
	if isExempt := isZero(tax.Value) && !accept.Has(tax, accept.Recalculated); !isExempt && !totals.IsSumOfParts(tax) {
		b.add(Formula{Field: tax.Name, KeepsSign: true, Terms: []Term{b.term(s.Gross), b.term(s.Net).negated()}}.minus(toTotal))
	}
	if !totals.IsSumOfParts(base) || net.Raw == base.Raw {
		b.add(Formula{Field: base.Name, Terms: []Term{b.term(s.Adjusted), allowance.negated(), charge.negated()}})
	}
}

// addPayment adds the formulas of the prepayment and the amount due. On an invoice that is marked as paid, the
// prepayment is the total until a reviewer enters an amount due.
func (b *builder) addPayment() {
	s := b.sums
	total, balance, paid, due := b.term(s.Total), b.optional(s.Balance), b.field(s.Paid), b.field(s.Due)
	_, toDue := b.deductions()
	if !totals.IsSumOfParts(paid) {
		b.add(Formula{Field: paid.Name, KeepsSign: true, Terms: []Term{total, balance, b.term(s.Due).negated()}}.plus(toDue))
		b.add(Formula{Field: paid.Name, Terms: []Term{total}}.plus(toDue))
	}
	count, remainder := len(b.out), Formula{Field: due.Name, Terms: []Term{total, balance, b.deduction(s.Paid)}}.plus(toDue)
	if b.add(remainder); len(b.out) == count {
		b.add(Formula{Field: due.Name, Terms: []Term{total, b.deduction(s.Paid)}}.plus(toDue))
	}
	if len(b.out) == count && IsDerived(due) && !isZero(due.Value) && !isReadByModel(due) { // the total has changed already
		b.out = append(b.out, remainder)
	}
}

// addBalances adds the formulas of a bank statement's balances that follow from its running balance. The rows may be
// in either order.
func (b *builder) addBalances() {
	for _, row := range []string{firstRow, lastRow} {
		balance, amount := Term{Field: "transactions", Column: "balance", Row: row}, Term{Field: "transactions", Column: "amount", Row: row}
		b.add(Formula{Field: "opening_balance", Terms: []Term{balance, amount.negated()}})
		b.add(Formula{Field: "closing_balance", Terms: []Term{balance}})
	}
}

// addCopies adds the formulas of amounts that repeat another field. It serves types without equations, such as an
// imported schema that the invoice rules have filled.
func (b *builder) addCopies() {
	if len(b.sums.All) > 0 {
		return
	}
	for _, f := range b.r.Fields {
		isSource := func(o doc.Field) bool {
			return !IsDerived(o) && o.Value == f.Value && o.Page == f.Page && (o.Box == f.Box || o.Box != nil && f.Box != nil && *o.Box == *f.Box)
		}
		if !IsDerived(f) || f.Type != doc.Money && f.Type != doc.Number {
			continue
		}
		if i := slices.IndexFunc(b.r.Fields, isSource); i >= 0 {
			b.add(Formula{Field: f.Name, Terms: []Term{{Field: b.r.Fields[i].Name}}})
		}
	}
}

// addDueDate adds the formula of a due date that follows from the payment terms.
func (b *builder) addDueDate() {
	issued, due := nameWithRole(b.t, doc.RoleIssueDate), nameWithRole(b.t, doc.RoleDueDate)
	if days, ok := daysBetween(valueOf(b.r, issued), valueOf(b.r, due)); ok {
		b.add(Formula{Field: due, Terms: []Term{{Field: issued}}, Days: &days})
	}
}

// daysBetween returns the days from one canonical date to another. It returns false if either is not a date.
func daysBetween(from, to string) (int, bool) {
	const day = 24 * time.Hour
	first, errFirst := time.Parse(time.DateOnly, from)
	last, errLast := time.Parse(time.DateOnly, to)
	return int(last.Sub(first) / day), errFirst == nil && errLast == nil
}
