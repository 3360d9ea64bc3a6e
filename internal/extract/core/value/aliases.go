package value

import (
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/node/doc"
)

// This file keeps former public names working.

// Proof is the former name of [Certainty].
//
// Deprecated: Use [Certainty].
type Proof = Certainty

// OrderOf is the former name of [DateOrderOf].
//
// Deprecated: Use [DateOrderOf].
func OrderOf(raw string, iso string) int { return DateOrderOf(raw, iso) }

// TwoDays is the former name of [IsAmbiguousDate].
//
// Deprecated: Use [IsAmbiguousDate].
func TwoDays(raw string) bool { return IsAmbiguousDate(raw) }

// DecimalOf is the former name of [DecimalSeparatorOf].
//
// Deprecated: Use [DecimalSeparatorOf].
func DecimalOf(raw string, amount string) byte { return DecimalSeparatorOf(raw, amount) }

// TwoAmounts is the former name of [IsAmbiguousAmount].
//
// Deprecated: Use [IsAmbiguousAmount].
func TwoAmounts(raw string, h Hints) bool { return IsAmbiguousAmount(raw, h) }

// SpacedAmount is the former name of [HasValidAmountSpacing].
//
// Deprecated: Use [HasValidAmountSpacing].
func SpacedAmount(s string) bool { return HasValidAmountSpacing(s) }

// MeantAsIBAN is the former name of [IBANCandidate].
//
// Deprecated: Use [IBANCandidate].
func MeantAsIBAN(s string) string { return IBANCandidate(s) }

// IBANHolds is the former name of [IsValidIBAN].
//
// Deprecated: Use [IsValidIBAN].
func IBANHolds(t string) bool { return IsValidIBAN(t) }

// CurrencyNamed is the former name of [FindCurrencyNames].
//
// Deprecated: Use [FindCurrencyNames].
func CurrencyNamed(s string) []Found { return FindCurrencyNames(s) }

// SharedSign is the former name of [CurrenciesForSign].
//
// Deprecated: Use [CurrenciesForSign].
func SharedSign(sign string) []string { return CurrenciesForSign(sign) }

// WithoutGlued is the former name of [BlankAttachedCurrency].
//
// Deprecated: Use [BlankAttachedCurrency].
func WithoutGlued(text string, currency string) string { return BlankAttachedCurrency(text, currency) }

// FlatDate is the former name of [ParseCompactDate].
//
// Deprecated: Use [ParseCompactDate].
func FlatDate(s string) (string, bool) { return ParseCompactDate(s) }

// Spelled is the former name of [InLexicon].
//
// Deprecated: Use [InLexicon].
func Spelled(word string) bool { return InLexicon(word) }

// UnitSaid is the former name of [UnitFromLabel].
//
// Deprecated: Use [UnitFromLabel].
func UnitSaid(label string) string { return UnitFromLabel(label) }

// Shape is the former name of [FoldLookalike].
//
// Deprecated: Use [FoldLookalike].
func Shape(c rune) rune { return FoldLookalike(c) }

// UnitIn is the former name of [UnitFromHeading].
//
// Deprecated: Use [UnitFromHeading].
func UnitIn(s string) (string, bool) { return UnitFromHeading(s) }

// UnitNamed is the former name of [UnitFromDescription].
//
// Deprecated: Use [UnitFromDescription].
func UnitNamed(s string) (string, bool) { return UnitFromDescription(s) }

// Agrees is the former name of [MatchesLabel].
//
// Deprecated: Use [MatchesLabel].
func Agrees(spec doc.FieldSpec, value string, label string) bool {
	return MatchesLabel(spec, value, label)
}

// Rounded is the former name of [RoundConfidence].
//
// Deprecated: Use [RoundConfidence].
func Rounded(x float64) float64 { return RoundConfidence(x) }

// VATFormed is the former name of [HasVATFormat].
//
// Deprecated: Use [HasVATFormat].
func VATFormed(v string) bool { return HasVATFormat(v) }

// VATMisformed is the former name of [IsMalformedVAT].
//
// Deprecated: Use [IsMalformedVAT].
func VATMisformed(v string) bool { return IsMalformedVAT(v) }

// VATsNamed is the former name of [FindLabelledVATs].
//
// Deprecated: Use [FindLabelledVATs].
func VATsNamed(s string) []Found { return FindLabelledVATs(s) }

// VATsUnder is the former name of [FindVATsBelowLabel].
//
// Deprecated: Use [FindVATsBelowLabel].
func VATsUnder(label string, cell string) []Found { return FindVATsBelowLabel(label, cell) }

// TaxedIn is the former name of [VATCountriesIn].
//
// Deprecated: Use [VATCountriesIn].
func TaxedIn(line string) []*locale.Entry { return VATCountriesIn(line) }
