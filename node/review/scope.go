package review

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// reviewScope states what a correction means for the fields that it does not change.
type reviewScope struct {
	checked []string // the reviewer checked these fields one by one
	asked   []string // an approval accepts these fields; all others keep their acceptance
	unseen  []string // these fields have changed since the reviewer saw them, so the correction does not concern them
}

// scopeOf returns the scope of the correction c by a reviewer who saw the revision seen, of type t. unseen names the
// fields that have changed since. corrected returns the result with the values of c.
func scopeOf(seen doc.Record, t doc.Type, c doc.Correction, unseen []string, corrected func() doc.Result) reviewScope {
	s := reviewScope{checked: c.Seen, asked: askedFields(seen, t), unseen: unseen}
	if c.Approve && c.Seen == nil {
		s.checked = presumedChecked(*seen.Result, corrected(), t, s.asked)
	}
	s.checked = slices.Concat(s.checked, pointedOptions(*seen.Result, t, c))
	isUnseen := func(name string) bool { return slices.Contains(unseen, name) }
	s.checked, s.asked = slices.DeleteFunc(s.checked, isUnseen), slices.DeleteFunc(s.asked, isUnseen)
	return s
}

// askedFields returns the fields of r, of type t, about which a reviewer is asked unless they are accepted: those that
// automatic approval requires, and those that a hold or a review reason names.
func askedFields(r doc.Record, t doc.Type) (names []string) {
	holds := r.OpenHolds()
	for _, f := range r.Result.Fields {
		if t.RequiresVerified(f.Name) || slices.ContainsFunc(holds, func(h doc.ReviewHold) bool { return h.Field == f.Name }) ||
			slices.ContainsFunc(r.ReviewReasons, func(reason doc.ReviewReason) bool { return reason.Field == f.Name }) {
			names = append(names, f.Name)
		}
	}
	return names
}

// Questions returns the fields that the reviewer of r, of type t, has to check: the missing values that t requires, and
// the unverified values that an approval accepts. r must have a result. The list is never nil.
func Questions(r doc.Record, t doc.Type) []string {
	names, asked := append([]string{}, missingFields(*r.Result, t)...), askedFields(r, t)
	for _, f := range r.Result.Fields {
		if !f.Accepted && slices.Contains(asked, f.Name) {
			names = append(names, f.Name)
		}
	}
	return names
}

// presumedChecked returns the fields that count as checked if an approval of the result seen does not list them: the
// tables, and the missing and unverified values. It omits those that fail a check in corrected, unless the reviewer was
// asked about them.
func presumedChecked(seen, corrected doc.Result, t doc.Type, asked []string) []string {
	names, asked := missingFields(seen, t), withTermsOfTotal(asked, seen, t)
	for _, f := range seen.Fields {
		now := corrected.Field(f.Name)
		isUnasked := seen.IsCovered(f.Name, nil) // by a payment question
		if now != nil && !isUnasked && (!f.Accepted || f.Type == doc.Table) && (slices.Contains(asked, f.Name) || !failsCheck(*now, corrected, t)) {
			names = append(names, f.Name)
		}
	}
	return names
}

// withTermsOfTotal returns asked with the net total and the tax, if it names a total of r that does not add up. Nobody can
// answer that question without them, and a layout learns from all three that its totals differ in this way.
func withTermsOfTotal(asked []string, r doc.Result, t doc.Type) []string {
	sums := validate.SumsOf(t)
	if sums.Net < 0 || sums.Tax < 0 || sums.Gross < 0 {
		return asked
	}
	total := r.Field(t.Fields[sums.Gross].Name)
	if total == nil || total.Accepted || !slices.Contains(asked, total.Name) || !slices.Contains(total.FailedChecks, validate.Sum) {
		return asked
	}
	return slices.Concat(asked, []string{t.Fields[sums.Net].Name, t.Fields[sums.Tax].Name})
}

// missingFields returns the fields that t requires and r lacks.
func missingFields(r doc.Result, t doc.Type) (names []string) {
	for _, spec := range t.Fields {
		if t.RequiresPresent(spec) && r.Field(spec.Name) == nil {
			names = append(names, spec.Name)
		}
	}
	return names
}

// failsCheck reports whether the field f of r, or one of its cells, fails a check. That includes rows that add up to none
// of the document's totals, even if no failure is recorded.
func failsCheck(f doc.Field, r doc.Result, t doc.Type) bool {
	hasFailed := func(f doc.Field) bool { return len(f.FailedChecks) > 0 }
	if hasFailed(f) || slices.ContainsFunc(f.Rows, func(row []doc.Field) bool { return slices.ContainsFunc(row, hasFailed) }) {
		return true
	}
	spec, ok := t.Field(f.Name)
	if !ok || f.Type != doc.Table {
		return false
	}
	sum, ok := validate.TableSumOf(t, spec, r)
	holds, known := sum.Evaluate(f.Rows)
	return ok && known && !holds
}
