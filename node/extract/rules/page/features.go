package page

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// Relation is the position of a candidate relative to a label of the field.
type Relation int

// The relations. NoLabel is for a candidate without a label.
const (
	NoLabel Relation = iota
	RightOf
	Below
)

// Features describes a candidate's relation to a field's labels and to its page. It is the input for scoring.
type Features struct {
	Relation  Relation
	Label     float64 // how well the label is matched, 0..1
	Strength  float64 // 1 for the field's first label, towards 0 for its last
	LabelLen  int     // label length; long labels rarely match by chance
	LabelForm string  // see Label.Form
	Edge      bool    // the label ends its cell or has a colon
	Gap       float64 // distance from the label, in word heights
	Between   int     // candidates of the same type between label and candidate
	X, Y      float64 // centre on the page, 0..1
	PageIndex int     // 0 for the first page
	Pages     int
	Height    float64 // relative to the page's median word height
	Largest   bool    // no other amount on the document is larger
	Last      bool    // no other candidate of the type comes later
	First     bool    // no other candidate of the type comes earlier
	Repeats   int     // occurrences of the same value in the document
	WordConf  float64 // OCR confidence of its words
	Cents     int     // number of decimals of an amount, or number of digits in a date's year
	Dated     bool    // preceded by a place name, as in a letter's date line
	Clock     bool    // its row has a time of day
	BesideID  bool    // preceded by the document number in its row
	Rounded   bool    // it equals another amount plus a printed cash rounding
	Tender    int     // 1 for the amount due, -1 for the cash handed over, otherwise 0
	Settled   int     // on a hotel-style running account: 1 for the amount charged and paid, -1 for other amounts
	Entry     int     // on a running account: 1 for the date of the last entry, -1 for that of another entry
	OnEntry   bool    // it is part of a single entry of a running account
	HasSign   bool    // it has a currency beside it
}

// ruleScore returns the likelihood, in 0..1, that c is the value of the field, using fixed weights for label,
// position and format. It needs no training and is the starting point for a trained ranker.
func ruleScore(spec doc.FieldSpec, c Candidate, f Features) float64 {
	s := LabelScore(f)
	switch c.Type {
	case doc.Money:
		s = moneyScore(spec, c, f, s)
	case doc.Date:
		s = dateScore(spec, c, f, s)
	case doc.IBAN:
		if s = max(s, weight.Account) + weight.AccountHolds; !value.IsValidIBAN(c.Value) {
			s = weight.AccountBroken
		}
	case doc.VATID:
		if s = max(s, weight.OwnForm) + weight.TaxFormed; !value.HasVATFormat(c.Value) {
			s = weight.TaxMalformed
		}
	case doc.Email:
		s = max(s, weight.OwnForm)
	}
	return AdjustForOCRConfidence(s, f.WordConf)
}

// LabelScore returns how strongly a label points to a candidate, based on the label's wording and position.
func LabelScore(f Features) float64 {
	if f.Relation == NoLabel {
		return 0
	}
	s := weight.Caption*f.Label*f.Label + weight.CaptionOrder*f.Strength
	if f.Edge {
		s += weight.CaptionEnds
	}
	if f.Relation == Below {
		s -= weight.Below
	}
	return s - min(weight.GapMost, weight.Gap*f.Gap) - weight.Between*float64(min(f.Between, mostCounted))
}

// moneyScore rates the amount c as the value of the money field that spec defines. score is the rating from the
// amount's label alone. It returns score adjusted for the amount's format, its position and its role in the
// payment, as described by f.
func moneyScore(spec doc.FieldSpec, c Candidate, f Features, score float64) float64 {
	if f.Relation == NoLabel {
		if spec.Role() != doc.RoleTotal {
			return 0
		}
		score = weight.AnyAmount
		if f.Largest {
			score += weight.LargestAlone
		}
	}
	switch {
	case c.Decimals == 2:
		score += weight.Cents
	case !f.HasSign:
		score -= weight.BareNumber
	}
	if f.HasSign {
		score += weight.Currency
	}
	if f.OnEntry {
		score -= weight.OnEntry
	}
	score += weight.Again * f.extraOccurrences()
	if spec.Role() == doc.RoleTotal {
		score += weight.Low*f.Y + weight.Tall*(f.Height-1)
		if f.Largest {
			score += weight.Largest
		}
		if f.Rounded {
			score = max(score, weight.Witnessed) + weight.Rounded
		}
		for _, paid := range []int{f.Tender, f.Settled} {
			switch paid {
			case 1:
				score = max(score, weight.Witnessed) + weight.Paid
			case -1:
				score -= weight.NotPaid
			}
		}
		if value.IsZeroAmount(c.Value) || c.Value[0] == '-' {
			score -= weight.NoTotal
		}
	}
	return score
}

// dateScore rates the date c as the value of the date field that spec defines. score is the rating from the date's
// label alone. It returns score adjusted for the date's format, its position and whether it starts or ends a date
// range.
func dateScore(spec doc.FieldSpec, c Candidate, f Features, score float64) float64 {
	own, end := spec.Role() == doc.RoleIssueDate, rangeEnd(spec)
	switch {
	case f.Relation != NoLabel:
	case own && f.First:
		score = weight.FirstDate
	case own, end != 0 && c.Range == end:
		score = weight.AnyDate
	default:
		return 0
	}
	switch {
	case f.Cents < 2, f.Cents == 2 && (c.Value < "1995" || c.Value > "2035"):
		score -= weight.DoubtfulDate
	case f.Cents == 4:
		score += weight.FullYear
	}
	if f.Clock {
		score += weight.Clock
	}
	switch {
	case own:
		return documentDateScore(f, score)
	case end == 0 || c.Range == 0:
		return score
	case c.Range == end:
		return score + weight.RangeEnd
	}
	return score - weight.RangeEnd
}

// rangeEnd returns which end of a date range the field that spec defines holds: 1 for the start date, 2 for the
// end date and 0 for neither. Candidate.Range uses the same numbers.
func rangeEnd(spec doc.FieldSpec) int {
	switch {
	case spec.Role() == doc.RolePeriodStart:
		return 1
	case spec.Role() == doc.RolePeriodEnd:
		return 2
	}
	return 0
}

// documentDateScore returns a date candidate's score adjusted by the evidence in f that it is the document's own
// date, such as a preceding place name or document number.
func documentDateScore(f Features, score float64) float64 {
	if f.Dated {
		score = max(score, weight.Witnessed) + weight.Dated
	}
	if f.BesideID {
		score = max(score, weight.Witnessed) + weight.BesideID
	}
	if f.Entry != 0 && f.Relation == Below {
		score = weight.AnyDate // a column heading applies to all entries
	}
	return score + weight.LastEntry*float64(f.Entry) + weight.Again*f.extraOccurrences()
}

// mostCounted caps the number of repetitions of a value, and of values between it and its label, that affect a
// score.
const mostCounted = 3

// extraOccurrences returns the number of other occurrences of the value, up to mostCounted.
func (f Features) extraOccurrences() float64 { return float64(min(max(f.Repeats-1, 0), mostCounted)) }

// AdjustForOCRConfidence lowers a candidate's score if OCR was unsure about its text. conf is the OCR confidence, from 0 to 1. The
// result is limited to the range 0..1.
func AdjustForOCRConfidence(score, conf float64) float64 {
	return Clamp(score * (1 - weight.Legible + weight.Legible*conf))
}

// Clamp limits x to the range 0..1.
func Clamp(x float64) float64 { return max(0, min(1, x)) }
