package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// Hotels and similar businesses issue a folio: a list of charges by date, the payments, and the balance, which is
// usually zero. The document's total is then the amount charged, and its date is that of the last entry.

// minFolioDates is the minimum number of distinct entry dates in a folio.
const minFolioDates = 3

// folio holds what a running account of charges and payments implies about its document.
type folio struct {
	settled int64          // amount charged and paid, in hundredths, if nothing is owed; else 0
	days    map[string]int // entry dates: 1 for the last, -1 for the others
	rows    map[int]bool   // rows that are entries
}

// findFolio detects whether the document is a folio: a running account of dated charges and payments, as hotels
// issue. The result is empty if it is not.
func (r *Page) findFolio(amounts []printedAmount) folio {
	a := folio{days: map[string]int{}, rows: map[int]bool{}}
	last := ""
	for _, c := range r.Candidates {
		if c.Type == doc.Date && c.At.From == 0 && len(r.Layout.Rows[c.Row].Cells) > 1 && c.Value >= last {
			last, a.days[c.Value], a.rows[c.Row] = c.Value, -1, true
		}
	}
	a.days[last] = 1
	if len(a.days) < minFolioDates || !slices.ContainsFunc(r.Layout.Rows, func(rw *layout.Row) bool { // a list of deliveries or hours lacks these words
		return locale.Has("balances", rw.Text) || locale.Has("debits", rw.Text) || locale.Has("payments", rw.Text)
	}) {
		a = folio{}
	}
	if slices.ContainsFunc(amounts, func(m printedAmount) bool { return m.n == 0 && locale.Has("balances", r.Layout.Rows[m.row].Text) }) {
		seen := map[int64]bool{}
		for _, m := range amounts {
			n := value.Abs(m.n)
			if seen[n] {
				a.settled = max(a.settled, n)
			}
			seen[n] = true
		}
	}
	return a
}

// classifyAmount returns 1 if amount, in hundredths, is what was charged and paid on the folio (a hotel-style
// running account), -1 if it is another amount in a folio, and 0 if that is unknown.
func (a folio) classifyAmount(amount int64) int {
	switch {
	case a.settled == 0:
		return 0
	case amount == a.settled:
		return 1
	case len(a.days) > 0:
		return -1
	}
	return 0
}

// settledTotalCandidates returns, as candidates for the total, the negative payments that settle a folio (a
// hotel-style running account), with the sign removed.
func (r *Page) settledTotalCandidates(spec doc.FieldSpec) []Scored {
	var out []Scored
	for _, c := range r.Candidates {
		if c.Type == doc.Money && r.account.settled > 0 && c.Minor() == -r.account.settled {
			c.Value = value.Negate(c.Value)
			out = append(out, r.Score(spec, c, r.FeaturesOf(c)))
		}
	}
	return out
}
