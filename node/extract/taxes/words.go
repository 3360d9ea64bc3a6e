package taxes

import (
	"sort"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
)

// RateForm is a rate with its sign, as a part of a pattern.
const RateForm = `\d{1,2}(?:[.,]\d+)?\s?%`

var (
	// TakenStart begins a row of what is taken off.
	TakenStart = locale.NewPattern(`(?i)^\W*(?:{less}\W+)?(?:\d+(?:[.,]\d+)?\s?%\s)?(?:{before changes} ?)?{discounts}`)
	// AddedStart begins a row of what is added.
	AddedStart = locale.NewPattern(`(?i)^\W*(?:{before changes} ?)?{surcharges}`)
	// Exempt says that there is no tax on a supply, and why.
	Exempt = locale.NewPattern(`(?i){reverse charge}|{tax free}|{outside tax}|{exports}|{intra community}`)
	// denied answers no to a form's question about that: "Reverse charge (Y/N): N".
	denied = locale.NewPattern(`(?i)(?:{reverse charge}|{tax free})[^\t\d]{0,25}[\s:?–-](?:{denials}|n)\.?(?:\t|$)`)
	// served begins a row of what is paid for service, at a rate as taxes have.
	served = locale.NewPattern(`(?i)^\W*(?:` + RateForm + `\s?)?{tips}`)
)

// Named says whether a text has a word for a tax on sales.
func Named(text string) bool { return locale.Has("taxes", text) }

// Denied says whether a text names a reason for no tax only to say that it does not apply.
func Denied(text string) bool { return denied.MatchString(text) }

// Carriage says whether a text begins as that of freight, which is an item like others where the table of items has it.
func Carriage(text string) bool { return locale.Begins("carriage", text) }

// Served says whether a text begins as that of a tip or of a charge for service, which is no tax.
func Served(text string) bool { return served.MatchString(text) }

// Adjusts says whether a text begins as that of a discount or surcharge.
func Adjusts(text string) bool { return TakenStart.MatchString(text) || AddedStart.MatchString(text) }

// Line is a row that has a word for a tax.
type Line struct {
	*layout.Row
	Rates   []page.Candidate
	Amounts []page.Candidate // with cents
}

// Lines gives these rows, top to bottom.
func (r *Reader) Lines() []Line {
	if r.lines == nil {
		r.lines = []Line{}
		for _, rw := range r.page.Layout.Rows {
			if Named(rw.Text) {
				r.lines = append(r.lines, Line{rw, r.page.OnRow(rw.Index, doc.Percent), WithCents(r.page.ByRow[rw.Index])})
			}
		}
	}
	return r.lines
}

// linesUpTo gives those of the lines that stand on the page of a row, down to it.
func (r *Reader) linesUpTo(rw *layout.Row) []Line {
	lines := r.Lines()
	lines = lines[:sort.Search(len(lines), func(k int) bool { return lines[k].Index > rw.Index })]
	return lines[sort.Search(len(lines), func(k int) bool { return lines[k].Page >= rw.Page }):]
}

// Near says whether a row has a word for a tax, or one of so many rows above it on its page does.
func (r *Reader) Near(row, above int) bool {
	lines := r.linesUpTo(r.page.Layout.Rows[row])
	return len(lines) > 0 && row-lines[len(lines)-1].Index <= above
}

// Names says whether a word for a tax stands beside an amount or right over it.
func (r *Reader) Names(c page.Candidate) bool {
	rw := r.page.Layout.Rows[c.Row]
	return r.Near(c.Row, 0) || Named(r.page.Layout.TextOver(rw, rw.CellOf(c.At.From)))
}

// WithCents gives the amounts among some candidates that are printed with two decimals.
func WithCents(cs []page.Candidate) (out []page.Candidate) {
	for _, c := range cs {
		if c.Type == doc.Money && c.Decimals == 2 {
			out = append(out, c)
		}
	}
	return out
}

// Sum adds amounts, in hundredths.
func Sum(cs []page.Candidate) (n int64) {
	for _, c := range cs {
		n += c.Minor()
	}
	return n
}
