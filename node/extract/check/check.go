// Package check says whether values are consistent: sums of a type's checks, check digits, products in
// rows of tables. It never changes a value; it notes on each field which checks hold and which fail.
package check

import (
	"regexp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// Fields runs the checks of t over fields, wherever they come from, and notes in
// each field which held and which failed. A failed check speaks against each value
// that it speaks of, and the wrong one is seldom known: it divides the odds of each by
// failedOdds. None of them is accepted, however sure. It changes no value, and running
// it twice gives the same as running it once.
func Fields(t doc.Type, fs []doc.Field) []doc.Field {
	out := slices.Clone(fs)
	for i := range out {
		f := &out[i]
		f.Checks, f.FailedChecks = slices.Clone(f.Checks), slices.Clone(f.FailedChecks)
		switch f.Type {
		case doc.Table:
			checkRows(f)
		case doc.IBAN:
			note(f, "iban", value.IBANHolds(value.Compact(f.Value)))
		case doc.VATID:
			if holds, known := value.CheckVAT(f.Value); known {
				note(f, "vat", holds)
			} else if value.VATMisformed(f.Value) {
				note(f, "vat", false)
			}
		}
		if spec, ok := t.Field(f.Name); ok && spec.Pattern != "" {
			if re, err := regexp.Compile(spec.Pattern); err == nil {
				note(f, "pattern", re.MatchString(f.Value))
			}
		}
	}
	for _, c := range t.Checks {
		checkSum(t, c, out)
	}
	return out
}

// Names of checks: amounts add up; those of a row are a product.
const (
	Sum     = "sum"
	Product = "product"
)

// failedOdds is by how much a failed check divides the odds that a value is right. Half
// of the confidence would be far from what is seen: of the receipts' totals whose sum did
// not come out, 23 of 23 were right.
const failedOdds = 4

// ForgetSums takes back the checks that compare fields with each other, because one of them is about to
// change: values that such a check spoke against are as sure again as they were before it failed.
func ForgetSums(fs []doc.Field) {
	sum := func(s string) bool { return s == Sum }
	for i := range fs {
		f := &fs[i]
		f.Checks = slices.DeleteFunc(slices.Clone(f.Checks), sum)
		if slices.Contains(f.FailedChecks, Sum) {
			f.FailedChecks = slices.DeleteFunc(slices.Clone(f.FailedChecks), sum)
			f.Confidence = value.Rounded(failedOdds * f.Confidence / (1 + (failedOdds-1)*f.Confidence))
		}
	}
}

// note adds a check to those that held or those that failed, once.
func note(f *doc.Field, name string, holds bool) {
	if slices.Contains(f.Checks, name) || slices.Contains(f.FailedChecks, name) {
		return
	}
	if holds {
		f.Checks = append(f.Checks, name)
		return
	}
	f.FailedChecks = append(f.FailedChecks, name)
	f.Confidence = value.Rounded(f.Confidence / (f.Confidence + failedOdds*(1-f.Confidence)))
}

// checkSum notes on all its terms whether a sum holds, when all of it was found and it says anything.
func checkSum(t doc.Type, check string, fs []doc.Field) {
	sum, ok := AddUp(t, check, fs)
	if !ok || sum.Open {
		return
	}
	for _, i := range sum.Fields {
		note(&fs[i], Sum, sum.Holds())
	}
}
