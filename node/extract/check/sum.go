package check

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Term is a field of a sum check with its sign.
type Term struct {
	Field    int // index in the type
	Sign     int64
	Optional bool // counts as zero when it is not on the page
}

// ParseSum reads a check such as "net+tax=total" or "gross-prepaid?=due" into
// terms that add up to zero; ok is false when it is no sum of fields of t. "net+tax~=total"
// is the same to whoever chooses values by it; see forCash for what it allows.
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

// Sums are the checks of a type that are sums, and the fields of those whose meaning is known by their form.
// A field is an index in the type, or -1 where it has no such check.
type Sums struct {
	All [][]Term

	Net, Tax, Gross              int // net+tax=gross
	Total, Paid, Due             int // total-paid?=due
	Base, Taken, Added, Adjusted int // base-taken?+added?=adjusted
}

// SumsOf reads the checks of a type. Of several with the same form the first one counts.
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
	find(Taxed, &s.Net, &s.Tax, &s.Gross)
	find(PaidBefore, &s.Total, &s.Paid, &s.Due)
	find(adjusted, &s.Base, &s.Taken, &s.Added, &s.Adjusted)
	return s
}

// Taxed says whether terms are a net amount, its tax and both together.
func Taxed(x []Term) bool { return len(x) == 3 && !x[0].Optional && !x[1].Optional && x[1].Sign > 0 }

// PaidBefore says whether terms are a total, what was paid of it, and the rest.
func PaidBefore(x []Term) bool { return len(x) == 3 && x[1].Optional && x[1].Sign < 0 }

// adjusted says whether terms are the sum of the line items, what was taken off and added, and the net total.
func adjusted(x []Term) bool {
	return len(x) == 4 && !x[0].Optional && x[1].Optional && x[1].Sign < 0 && x[2].Optional && x[2].Sign > 0
}
