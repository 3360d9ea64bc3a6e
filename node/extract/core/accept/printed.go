package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Evidence from comparing a value with its printed text. Each is a failed check, so only a reviewer can accept the value.
// A table has the evidence of its cells.
var (
	Inexact = define(Reason{Code: "inexact", By: doc.ByCheck, Effect: doc.EffectContradicts, check: "inexact",
		Text: "The page has a sign, a word or digits that the value does not express, such as “<” or a range."})
	TwoReadings = define(Reason{Code: "two-readings", By: doc.ByCheck, Effect: doc.EffectContradicts, check: "two-readings",
		Text: "The printed text has two readings, as 03/04/2026 and 7.125 do, and the document does not show which is meant."})
	OtherUnit = misreading("other-unit",
		"The page prints the number in another unit, period, scale or sign than the field asks for, or on another basis, such as gross for net.")
	MixedShapes = misreading("mixed-shapes",
		"The scanned cell differs from the others in its column. It may lack a decimal point, or include a word of another column.")
)

// ConcernsReading reports whether the named check only tests how a value was read, unlike a finding about the document.
func ConcernsReading(check string) bool {
	return IsArithmetic(check) || check == Inexact.check || check == TwoReadings.check || check == TaxSign.check || misreadings[check]
}

// HasDoubtfulReading reports whether f is unverified, and a check shows that the page may state another value. A sum
// that does not add up is no such check, because it does not show which of its terms is wrong.
func HasDoubtfulReading(f doc.Field) bool {
	if len(f.FailedChecks) == 0 || f.IsVerified() {
		return false
	}
	a := load(&f)
	return slices.ContainsFunc(a.failed, func(check string) bool {
		return check == TwoReadings.check || ConcernsReading(check) && !IsArithmetic(check) && a.isContradiction(check)
	})
}
