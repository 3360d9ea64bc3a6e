package template

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// yieldToRules removes from the reading of a scan the values that the rules have settled: the page confirms them, and
// the reviewer of the newest sample did not correct them. A misread anchor then cannot cast doubt on a good value. The
// amounts yield together or not at all.
func (r *Reading) yieldToRules(t doc.Type, rules Rules) {
	isSettled := func(field string) bool {
		if f := r.Source.Fields[field]; f != nil && f.Wrong != "" && r.Values[field].Value != rules[field].Value {
			return false
		}
		return rules[field].Confirmed || rules[field].Value == "" && isZero(r.Source.Value(field))
	}
	a := amountFieldsOf(t)
	r.AmountsYielded = !slices.ContainsFunc([]string{a.net, a.tax, a.total, a.due}, func(field string) bool { return !isSettled(field) })
	if r.AmountsYielded {
		r.Balanced, r.Payable, r.UnusualDue, r.ExplainedDue = nil, nil, "", ""
	}
	for _, spec := range t.Fields {
		differs := !Same(spec.Type, r.Values[spec.Name].Value, rules[spec.Name].Value)
		switch {
		case spec.Type == doc.Money && r.AmountsYielded,
			spec.Type != doc.Money && differs && rules[spec.Name].Confirmed && isSettled(spec.Name),
			!slices.Contains(t.Needed, spec.Name) && differs && !r.Source.isCorrected(spec.Name):
			delete(r.Values, spec.Name)
		case spec.Type == doc.Date && differs && r.has(spec.Name) && !r.Source.isCorrected(spec.Name):
			r.unsettle(spec.Name) // an equal date on the sample may have lent its place
		}
	}
}

// isCorrected reports whether the reviewer of s replaced the extracted value of a field.
func (s *Sample) isCorrected(field string) bool {
	return s.Fields[field] != nil && s.Fields[field].Wrong != ""
}
