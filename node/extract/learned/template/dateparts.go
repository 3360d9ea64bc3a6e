package template

import (
	"fmt"
	"strings"
	"time"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// This file reads dates that no parser recognises, such as a day, a month and a year in three boxes.

// dateParts locates a date among the runs of digits and of letters that begin at a token.
type dateParts struct {
	Day   int `json:"day"`
	Month int `json:"month"`
	Year  int `json:"year"`
	// Shape has a 9 for each run of digits and an A for each run of letters, up to the last part.
	Shape string `json:"shape"`
}

// maxDateRuns is the number of runs over which the parts of a date may be spread.
const maxDateRuns = 5

// run is a sequence of digits or of letters, and the index of its token.
type run struct {
	text  string
	token int
}

// runsFrom returns the first runs of the row of s, beginning at its token, and their shape.
func runsFrom(s *span) (runs []run, shape string) {
	for k := s.at.From; k < len(s.row.Tokens) && len(runs) < maxDateRuns; k++ {
		for part := range strings.FieldsFuncSeq(s.row.Tokens[k].Text, func(r rune) bool { return !value.IsAlnum(r) }) {
			for part != "" {
				n, kind := value.LeadingDigits(part), "9"
				if n == 0 {
					n, kind = len(part), "A"
					if i := strings.IndexFunc(part, unicode.IsDigit); i > 0 {
						n = i
					}
				}
				runs, shape, part = append(runs, run{part[:n], k}), shape+kind, part[n:]
			}
		}
	}
	n := min(len(runs), maxDateRuns)
	return runs[:n], shape[:n]
}

// parse returns the date in runs as an ISO date, or "". The year must have four digits.
func (d dateParts) parse(runs []run, shape string) string {
	last := max(d.Day, d.Month, d.Year)
	if !strings.HasPrefix(shape, d.Shape) || min(d.Day, d.Month, d.Year) < 0 || last >= len(runs) {
		return ""
	}
	day, month, year := runs[d.Day].text, runs[d.Month].text, runs[d.Year].text
	if len(day) > 2 || len(year) != 4 || !value.DigitsOnly(day+year) {
		return ""
	}
	text := day + " " + month + " " + year
	if value.DigitsOnly(month) {
		text = fmt.Sprintf("%s-%02d-%02d", year, value.Int(month), value.Int(day))
	}
	if date, ok := value.Canonical(doc.Date, text, value.Hints{}); ok {
		return date
	}
	return ""
}

// read sets the value of c to the date that begins at its span.
func (d dateParts) read(c *hit) {
	runs, shape := runsFrom(c.span)
	if c.value = d.parse(runs, shape); c.value != "" {
		at := c.span.at
		at.To = runs[max(d.Day, d.Month, d.Year)].token + 1
		c.raw, c.box = c.span.row.TextOf(at), c.span.row.BoxOf(at)
	}
}

// findDateParts returns a slot for each place where the parts of the ISO date want stand together in only one order.
func (p *Page) findDateParts(want string) (out []slot) {
	if _, err := time.Parse(time.DateOnly, want); err != nil {
		return nil
	}
	for _, s := range p.spansOf(textSpan).all {
		if len(out) == maxSlots || !strings.Contains(s.row.Text, want[:len("2006")]) {
			continue
		}
		if parts, ok := matchDateParts(s, want); ok {
			at := p.newSlot(textSpan, s)
			at.Parts = &parts
			out = append(out, at)
		}
	}
	return out
}

// matchDateParts returns the parts of the ISO date want, if the date begins at s.
func matchDateParts(s *span, want string) (dateParts, bool) {
	runs, shape := runsFrom(s)
	var classes []byte
	var at []int // in runs, by class
	for i, r := range runs {
		if class := locate.DateClass(r.text); class != 0 {
			classes, at = append(classes, class), append(at, i)
		}
	}
	partsOf := func(o locate.DateOrder) dateParts {
		return dateParts{at[o.Day], at[o.Month], at[o.Year], shape[:at[o.Len()-1]+1]}
	}
	orders := locate.FindDateOrders(string(classes), func(o locate.DateOrder) bool {
		return at[0] == 0 && min(o.Day, o.Month, o.Year) == 0 && partsOf(o).parse(runs, shape) == want
	})
	if len(orders) != 1 {
		return dateParts{}, false
	}
	return partsOf(orders[0]), true
}
