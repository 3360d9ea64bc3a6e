package page

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// Relation says how a candidate stands to a label of the field.
type Relation int

// The relations, NoLabel for a candidate that no label points at.
const (
	NoLabel Relation = iota
	RightOf
	Below
)

// Features is how a candidate stands to a field's labels and to its page: what a
// scorer judges by.
type Features struct {
	Relation  Relation
	Label     float64 // how well the label is matched, 0..1
	Strength  float64 // 1 for the field's first label, towards 0 for its last
	LabelLen  int     // letters of the label: long ones are less likely chance
	Edge      bool    // the label ends its cell or has a colon
	Gap       float64 // blank between label and candidate, in word heights
	Between   int     // candidates of the same type between label and candidate
	X, Y      float64 // centre on the page, 0..1
	PageIndex int     // 0 for the first page
	Pages     int
	Height    float64 // against the page's median word
	Largest   bool    // no other amount on the document is larger
	Last      bool    // no other candidate of the type comes later
	First     bool    // none comes earlier
	Repeats   int     // how often the same value stands on the document
	WordConf  float64 // the reader's own confidence of its words
	Cents     int     // digits behind the mark for money, of the year for a date
	Dated     bool    // a place stands before it, as letters are dated
	Clock     bool    // a time of day stands on its row
	BesideID  bool    // the document's number stands before it on its row
	Rounded   bool    // another amount and a printed rounding add up to it
	Tender    int     // 1: what was to be paid, -1: what was handed over for it
	Settled   int     // 1: what was charged on an account and paid, -1: another amount of one
	Entry     int     // day of an account's entry: 1 the last, -1 another
	OnEntry   bool    // it is of one entry of an account
	HasSign   bool    // a currency stands beside it
}

// ruleScore says how likely a candidate is a field's value, 0..1, by the weights
// of label, place and form. It needs no training, and is what a learned
// scorer begins from.
func ruleScore(spec doc.FieldSpec, c Candidate, f Features) float64 {
	s := LabelScore(f)
	switch c.Type {
	case doc.Money:
		s = moneyScore(spec, c, f, s)
	case doc.Date:
		s = dateScore(spec, c, f, s)
	case doc.IBAN:
		if s = max(s, weight.Account) + weight.AccountHolds; !value.IBANHolds(c.Value) {
			s = weight.AccountBroken
		}
	case doc.VATID:
		if s = max(s, weight.OwnForm) + weight.TaxFormed; !value.VATFormed(c.Value) {
			s = weight.TaxMalformed
		}
	case doc.Email:
		s = max(s, weight.OwnForm)
	}
	return AsRead(s, f.WordConf)
}

// LabelScore is how strongly a caption leads to a candidate, by its words and its place.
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

func moneyScore(spec doc.FieldSpec, c Candidate, f Features, s float64) float64 {
	if f.Relation == NoLabel {
		if spec.Hint != "largest" {
			return 0
		}
		s = weight.AnyAmount
		if f.Largest {
			s += weight.LargestAlone
		}
	}
	switch {
	case c.Decimals == 2:
		s += weight.Cents
	case !f.HasSign:
		s -= weight.BareNumber
	}
	if f.HasSign {
		s += weight.Currency
	}
	if f.OnEntry {
		s -= weight.OnEntry
	}
	s += weight.Again * f.again()
	if spec.Hint == "largest" {
		s += weight.Low*f.Y + weight.Tall*(f.Height-1)
		if f.Largest {
			s += weight.Largest
		}
		if f.Rounded {
			s = max(s, weight.Witnessed) + weight.Rounded
		}
		for _, paid := range []int{f.Tender, f.Settled} {
			switch paid {
			case 1:
				s = max(s, weight.Witnessed) + weight.Paid
			case -1:
				s -= weight.NotPaid
			}
		}
		if c.Value == "0.00" || c.Value[0] == '-' {
			s -= weight.NoTotal
		}
	}
	return s
}

func dateScore(spec doc.FieldSpec, c Candidate, f Features, s float64) float64 {
	own, end := spec.Hint == "first", rangeEnd(spec)
	switch {
	case f.Relation != NoLabel:
	case own && f.First:
		s = weight.FirstDate
	case own, end != 0 && c.Range == end:
		s = weight.AnyDate
	default:
		return 0
	}
	switch {
	case f.Cents < 2, f.Cents == 2 && (c.Value < "1995" || c.Value > "2035"):
		s -= weight.DoubtfulDate
	case f.Cents == 4:
		s += weight.FullYear
	}
	if f.Clock {
		s += weight.Clock
	}
	switch {
	case own:
		return ownDayScore(f, s)
	case end == 0 || c.Range == 0:
		return s
	case c.Range == end:
		return s + weight.RangeEnd
	}
	return s - weight.RangeEnd
}

// rangeEnd says which date of a range a field is, as Candidate.Range counts them; 0 for neither.
func rangeEnd(spec doc.FieldSpec) int {
	switch {
	case spec.Hint == "range-start":
		return 1
	case spec.Hint == "range-end":
		return 2
	}
	return 0
}

// ownDayScore adds what says that a day is that of the document itself.
func ownDayScore(f Features, s float64) float64 {
	if f.Dated {
		s = max(s, weight.Witnessed) + weight.Dated
	}
	if f.BesideID {
		s = max(s, weight.Witnessed) + weight.BesideID
	}
	if f.Entry != 0 && f.Relation == Below {
		s = weight.AnyDate // the head of the column says so of all entries
	}
	return s + weight.LastEntry*float64(f.Entry) + weight.Again*f.again()
}

// mostCounted is how many repetitions of a value count, and how many values between it and its label.
const mostCounted = 3

// again counts the other places where the value stands.
func (f Features) again() float64 { return float64(min(max(f.Repeats-1, 0), mostCounted)) }

// AsRead gives a score, 0..1, less what the doubt in its words takes; conf is the reader's confidence in them.
func AsRead(score, conf float64) float64 {
	return Clamp(score * (1 - weight.Legible + weight.Legible*conf))
}

// Clamp keeps a score between 0 and 1.
func Clamp(x float64) float64 { return max(0, min(1, x)) }
