package validate

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Term is one signed amount field in an equation such as "net+tax=total".
type Term struct {
	Field int // index of the field in the document type
	// Sign is 1 if the amount is added and -1 if it is subtracted.
	Sign     int64
	Optional bool // counts as zero when it is not on the page
	Unsigned bool // counts with the sign of the preceding terms, however it is printed
}

// ParseSum returns the signed terms of check, which add up to zero. ok is false unless check is an equation between
// amount fields of t, such as "net+tax=total".
func ParseSum(t doc.Type, check string) (terms []Term, ok bool) {
	q, err := t.ParseCheck(check)
	if err != nil {
		return nil, false
	}
	for _, x := range zeroSum(q) {
		term := Term{Field: slices.IndexFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Name == x.Field }), Sign: 1, Optional: x.Optional}
		if t.Fields[term.Field].Type != doc.Money {
			return nil, false
		}
		if x.Minus {
			term.Sign = -1
		}
		terms = append(terms, term)
	}
	return terms, true
}

// zeroSum returns the terms of q with the total subtracted.
func zeroSum(q doc.Equation) []doc.EquationTerm {
	q.Total.Minus = true
	return append(q.Terms, q.Total)
}

// Sums holds the equations between amounts that a document type defines, such as "net+tax=gross". It also records
// which fields play the standard roles in three common forms of equation. Each int is an index into the type's
// fields, or -1 if the type has no equation of that form. A "?" marks an optional term.
type Sums struct {
	// All holds the terms of every equation, except the previous balance: no search among labelled amounts finds it.
	All [][]Term

	Net, Tax, Gross              int // net+tax=gross
	Total, Paid, Due             int // total-paid?=due
	Base, Taken, Added, Adjusted int // base-taken?+added?=adjusted
	Balance                      int // total+balance?-paid?=due
}

// SumsOf parses the equations between amounts in t.Checks. It infers the role of each field from the form of its
// equation. In "a+b=c", for example, a is the net amount, b the tax and c the gross amount. If several equations
// have the same form, the first is used.
func SumsOf(t doc.Type) Sums {
	s := Sums{Balance: -1}
	for _, c := range t.Checks {
		if terms, ok := ParseSum(t, c); ok {
			if s.Balance < 0 && hasPreviousBalance(t, terms) {
				s.Balance = terms[1].Field
				terms = slices.Delete(terms, 1, 2)
			}
			s.All = append(s.All, terms)
		}
	}
	find := func(form func([]Term) bool, fields ...*int) {
		k := slices.IndexFunc(s.All, form)
		for i, f := range fields {
			if *f = -1; k >= 0 {
				*f = s.All[k][i].Field
			}
		}
	}
	find(IsNetTaxGross, &s.Net, &s.Tax, &s.Gross)
	find(IsTotalPaidDue, &s.Total, &s.Paid, &s.Due)
	find(isAdjustedNet, &s.Base, &s.Taken, &s.Added, &s.Adjusted)
	return s
}

// IsNetTaxGross reports whether terms form an equation in which two amounts add up to a third, as in net + tax =
// gross.
func IsNetTaxGross(terms []Term) bool {
	return len(terms) == 3 && !terms[0].Optional && !terms[1].Optional && terms[1].Sign > 0
}

// IsTotalPaidDue reports whether terms form an equation like total - paid = due, where the paid amount is
// optional.
func IsTotalPaidDue(terms []Term) bool {
	return len(terms) == 3 && terms[1].Optional && terms[1].Sign < 0
}

// hasPreviousBalance reports whether terms form an equation like total + balance - paid = due, where the balance and
// the paid amount are optional.
func hasPreviousBalance(t doc.Type, terms []Term) bool {
	return len(terms) == 4 && t.Fields[terms[0].Field].Role() == doc.RoleTotal &&
		terms[1].Optional && terms[1].Sign > 0 && terms[2].Optional && terms[2].Sign < 0
}

// isAdjustedNet reports whether terms form an equation like line totals - allowances + charges = net, where
// allowances and charges are optional.
func isAdjustedNet(terms []Term) bool {
	return len(terms) == 4 && !terms[0].Optional && terms[1].Optional && terms[1].Sign < 0 && terms[2].Optional && terms[2].Sign > 0
}
