package check

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Term is one signed amount field in an equation such as "net+tax=total".
type Term struct {
	Field    int // index in the type
	Sign     int64
	Optional bool // counts as zero when it is not on the page
}

// ParseSum parses a check such as "net+tax=total" or "gross-prepaid?=due" into terms that add up to zero. ok is
// false unless the check is a sum of amount fields of t. "net+tax~=total" yields the same terms but tolerates cash
// rounding; see isCashRounding.
func ParseSum(t doc.Type, check string) (terms []Term, ok bool) {
	left, right, _ := strings.Cut(strings.ReplaceAll(check, " ", ""), "=")
	left = strings.ReplaceAll(strings.TrimSuffix(left, "~"), "-", "+-")
	for _, name := range append(strings.Split(left, "+"), "-"+right) {
		x := Term{Sign: 1}
		if rest, minus := strings.CutPrefix(name, "-"); minus {
			name, x.Sign = rest, -1
		}
		name, x.Optional = strings.CutSuffix(name, "?")
		x.Field = slices.IndexFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Name == name && f.Type == doc.Money })
		if x.Field < 0 || strings.HasSuffix(right, "?") {
			return nil, false
		}
		terms = append(terms, x)
	}
	return terms, true
}

// Sums holds a document type's equations between amounts, such as "net+tax=gross", and the fields whose role
// follows from the shape of an equation. Each field is an index into the type's fields, or -1 if the type has no
// such equation.
type Sums struct {
	All [][]Term

	Net, Tax, Gross              int // net+tax=gross
	Total, Paid, Due             int // total-paid?=due
	Base, Taken, Added, Adjusted int // base-taken?+added?=adjusted
}

// SumsOf parses the equations between amounts in t.Checks and identifies the net, tax, gross and other fields from
// their shape. If several equations have the same shape, the first is used.
func SumsOf(t doc.Type) Sums {
	var s Sums
	for _, c := range t.Checks {
		if terms, ok := ParseSum(t, c); ok {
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

// IsNetTaxGross reports whether the terms have the shape net+tax=gross.
func IsNetTaxGross(terms []Term) bool {
	return len(terms) == 3 && !terms[0].Optional && !terms[1].Optional && terms[1].Sign > 0
}

// IsTotalPaidDue reports whether the terms have the shape total-paid?=due.
func IsTotalPaidDue(terms []Term) bool {
	return len(terms) == 3 && terms[1].Optional && terms[1].Sign < 0
}

// isAdjustedNet reports whether the terms have the shape lines-allowances?+charges?=net.
func isAdjustedNet(terms []Term) bool {
	return len(terms) == 4 && !terms[0].Optional && terms[1].Optional && terms[1].Sign < 0 && terms[2].Optional && terms[2].Sign > 0
}
