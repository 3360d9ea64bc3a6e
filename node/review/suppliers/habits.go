package suppliers

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
)

// traits describes the form of one invoice, apart from its particular values. The zero value stands for a document
// that is not compared with others, such as a credit note.
type traits struct {
	compared bool
	taxed    bool // the tax is not zero
	balanced bool // net and tax are present and add up to the total
	due      dueKind
	series   series
	year     string // of the invoice date

	dueStated  bool // the invoice has an amount due other than zero
	dueRemoved bool // extraction found an amount due, and a reviewer removed it
}

// dueKind is the relation between an invoice's amount due and its total.
type dueKind uint8

const (
	dueInFull   dueKind = iota // also if the invoice states no amount due
	dueNothing                 // paid already
	dueOther                   // for example, an advance is deducted
	dueNegative                // the supplier owes money
	dueKinds
)

// maxRounding is the difference, in thousandths, below which two amounts count as equal. Totals are often rounded to whole units.
const maxRounding = 1000

// traitsOf returns the traits of the invoice r, which must have a result.
func traitsOf(r doc.Record) traits {
	facts := r.Result.Facts()
	gross, ok := doc.Thousandths(facts.Gross)
	if !ok || gross == 0 || facts.Credit {
		return traits{}
	}
	net, hasNet := doc.Thousandths(facts.Net)
	tax, hasTax := doc.Thousandths(facts.Tax)
	isGross := func(amount int64) bool { return max(amount-gross, gross-amount) < maxRounding }
	t := traits{compared: true, taxed: hasTax && tax != 0, balanced: hasNet && hasTax && isGross(net+tax)}
	t.year, _, _ = strings.Cut(clip(facts.Issued), "-")
	t.series = seriesOf(clip(facts.Number), t.year)
	due, hasDue := doc.Thousandths(fieldValue(r.Result, dueField))
	t.dueStated = hasDue && due != 0
	t.dueRemoved = !hasDue && r.Review != nil && slices.ContainsFunc(r.Review.Read, func(p doc.Pick) bool { return p.Field == dueField })
	switch {
	case gross < 0 || hasDue && due < 0:
		t.due = dueNegative
	case !hasDue || isGross(due):
		t.due = dueInFull
	case due == 0:
		t.due = dueNothing
	default:
		t.due = dueOther
	}
	return t
}

// fieldValue returns the value of the named field, or "" if the result has none.
func fieldValue(res *doc.Result, name string) string {
	if f := res.Field(name); f != nil {
		return f.Value
	}
	return ""
}

// series is the shape of an invoice number. "RE 2026/0017" has the pattern "RE9-9" and 8 digits.
type series struct {
	pattern string // letters in upper case, 9 for a run of digits, - for separators between digits
	digits  int
	dated   bool // the number starts or ends with the year of the invoice, or contains it in full
}

// seriesOf returns the shape of the number of an invoice that was issued in year.
func seriesOf(number, year string) series {
	var pattern, digits strings.Builder
	afterDigit, separated := false, false
	for _, r := range number {
		switch {
		case unicode.IsDigit(r):
			if !afterDigit {
				pattern.WriteByte('9')
			} else if separated {
				pattern.WriteString("-9")
			}
			digits.WriteRune(r)
			afterDigit, separated = true, false
		case unicode.IsLetter(r):
			pattern.WriteRune(unicode.ToUpper(r))
			afterDigit = false
		case !unicode.IsSpace(r):
			separated = true
		}
	}
	all := digits.String()
	dated := len(year) == 4 && (strings.Contains(all, year) || strings.HasPrefix(all, year[2:]) || strings.HasSuffix(all, year[2:]))
	return series{pattern.String(), len(all), dated}
}

// maxCounterDrift is the number of digits that a yearly counter without leading zeros may gain or lose.
const maxCounterDrift = 3

// continues reports whether a number of the shape s can belong to the series earlier. newYear is true if the
// supplier has no other invoice of that year, so that its counter may have been reset.
func (s series) continues(earlier series, newYear bool) bool {
	gained := s.digits - earlier.digits
	switch {
	case s.pattern != earlier.pattern:
		return false
	case s.dated && earlier.dated, newYear && gained < 0:
		return max(gained, -gained) <= maxCounterDrift
	}
	return max(gained, -gained) <= 1
}

// habits counts the traits of finished invoices, so that a comparison need not visit the invoices.
type habits struct {
	invoices, taxed, balanced int
	dueStated, dueRemoved     int
	due                       [dueKinds]int
	series                    map[series]int
	years                     map[string]int
}

// count adds n invoices with the traits t. A negative n removes them.
func (h *habits) count(t traits, n int) {
	if !t.compared {
		return
	}
	h.invoices += n
	h.due[t.due] += n
	if t.taxed {
		h.taxed += n
	}
	if t.balanced {
		h.balanced += n
	}
	if t.dueStated {
		h.dueStated += n
	}
	if t.dueRemoved {
		h.dueRemoved += n
	}
	addCount(&h.years, t.year, n)
	if t.series.pattern != "" {
		addCount(&h.series, t.series, n)
	}
}

// addCount adds n to the count of key, and deletes a count that is no longer positive.
func addCount[K comparable](counts *map[K]int, key K, n int) {
	if *counts == nil {
		*counts = map[K]int{}
	}
	if (*counts)[key] += n; (*counts)[key] <= 0 {
		delete(*counts, key)
	}
}

// maxSeries is the number of shapes above which a supplier's invoice numbers count as irregular.
const maxSeries = 32

// merge adds the counts of other to h. It copies at most maxSeries+1 shapes, and of the years only the given one.
func (h *habits) merge(other habits, year string) {
	h.invoices += other.invoices
	h.taxed += other.taxed
	h.balanced += other.balanced
	h.dueStated += other.dueStated
	h.dueRemoved += other.dueRemoved
	for kind, n := range other.due {
		h.due[kind] += n
	}
	addCount(&h.years, year, other.years[year])
	for s, n := range other.series {
		if len(h.series) > maxSeries {
			break
		}
		addCount(&h.series, s, n)
	}
}

// invoicesPerPattern is how many invoices a supplier needs for each pattern of its numbers before a new shape is
// unusual. A supplier with random numbers never has that many.
const invoicesPerPattern = 2

// isUnusualNumber reports whether the supplier numbers its invoices regularly, and an invoice with the traits t
// continues none of its series.
func (h habits) isUnusualNumber(t traits) bool {
	if t.series.pattern == "" || len(h.series) == 0 || len(h.series) > maxSeries {
		return false
	}
	patterns := map[string]bool{}
	for earlier := range h.series {
		if t.series.continues(earlier, h.years[t.year] == 0) {
			return false
		}
		patterns[earlier.pattern] = true
	}
	return h.invoices >= invoicesPerPattern*len(patterns)
}

// isUnusualDue reports whether all earlier invoices agree in their kind of amount due, and t differs from them.
// An amount due is also unusual if no earlier invoice has one and a reviewer has removed one, as on a paid invoice.
func (h habits) isUnusualDue(t traits) bool {
	if t.dueStated && h.dueStated == 0 && h.dueRemoved > 0 {
		return true
	}
	for kind, n := range h.due {
		if n > 0 && n == h.invoices {
			return dueKind(kind) != t.due
		}
	}
	return false
}
