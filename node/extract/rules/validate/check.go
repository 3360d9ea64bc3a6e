// Package validate checks extracted values: the sums that a type defines, check digits, and quantity times price
// in table rows. It never changes a value; it records on each field which checks passed and which failed.
package validate

import (
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Fields runs the validation checks of the document type t on the fields fs, wherever they were extracted from. It
// returns a copy of fs in which each field lists its passed and failed checks. A failed check seldom shows which
// value is wrong, so every value involved loses confidence and is not accepted. Fields changes no value and is
// idempotent.
func Fields(t doc.Type, fs []doc.Field) []doc.Field {
	out := slices.Clone(fs)
	for i := range out {
		f := &out[i]
		if f.IsUnreadEntry() {
			continue
		}
		switch f.Type {
		case doc.Table:
			checkRows(f)
		case doc.Date:
			checkIssueDate(t, f, time.Now())
		case doc.IBAN:
			recordCheck(f, "iban", value.IsValidIBAN(value.Compact(f.Value)))
		case doc.VATID:
			if holds, known := value.CheckVAT(f.Value); known {
				recordCheck(f, "vat", holds)
			} else if value.IsMalformedVAT(f.Value) {
				recordCheck(f, "vat", false)
			}
		}
		if spec, ok := t.Field(f.Name); ok && spec.Pattern != "" {
			if re, err := pattern.Compile(spec.Pattern); err == nil {
				recordCheck(f, "pattern", re.MatchString(f.Value))
			}
		}
	}
	balanced := map[int]bool{}
	for _, c := range t.Checks {
		checkSum(t, c, out, balanced)
	}
	checkLineItems(t, out)
	checkTaxSign(t, out)
	checkCurrencyDecimals(t, out)
	return out
}

// checkIssueDate records a failed check if f is the date of an invoice or a receipt and lies more than a year after now.
// A two-digit year from 70 to 79 fails too: it is more likely Buddhist than from the 1970s.
func checkIssueDate(t doc.Type, f *doc.Field, now time.Time) {
	spec, _ := t.Field(f.Name)
	date, err := time.Parse(time.DateOnly, f.Value)
	if err != nil || spec.Role() != doc.RoleIssueDate || t.Name != types.Invoice && t.Name != types.Receipt || accept.Has(*f, accept.ImplausibleDate) {
		return
	}
	if date.After(now.AddDate(1, 0, 0)) || strings.HasPrefix(f.Value, "197") && f.Raw != "" && !strings.Contains(f.Raw, "197") {
		accept.Record(f, accept.ImplausibleDate)
	}
}

// Names of checks. Sum means that amounts add up; Product means that a row's total is quantity times price.
const (
	Sum     = accept.Sum
	Product = accept.Product
)

// ResetSumChecks withdraws the results of arithmetic checks, such as net plus tax equals gross, from fs. Call it
// when one of the amounts changes. A field that had failed such a check gets its earlier confidence back.
func ResetSumChecks(fs []doc.Field) {
	for i := range fs {
		accept.Withdraw(&fs[i], Sum)
	}
}

// recordCheck records a check as passed or failed on f, unless it already has an outcome.
func recordCheck(f *doc.Field, name string, passed bool) {
	if !slices.Contains(f.Checks, name) && !slices.Contains(f.FailedChecks, name) {
		accept.Check(f, name, passed)
	}
}

// RecordSum records on each of fs whether a sum in which it takes part holds.
func RecordSum(fs []doc.Field, holds bool) {
	for i := range fs {
		recordCheck(&fs[i], Sum, holds)
	}
}

// checkSum records the outcome of one of the type's checks on each field involved. It records nothing if a term is
// missing, the check is inconclusive or the equation holds by construction. balanced collects the indexes of the fields
// in equations that hold: a later failure is recorded only on its other terms.
func checkSum(t doc.Type, check string, fs []doc.Field, balanced map[int]bool) {
	sum := EvaluateSum(t, check, fs)
	for _, i := range sum.Fields {
		if sum.Confirms() || sum.Fails() && !balanced[i] {
			recordCheck(&fs[i], Sum, sum.Holds())
		}
		balanced[i] = balanced[i] || sum.Holds()
	}
}
