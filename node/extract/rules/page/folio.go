package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Hotels and similar businesses issue a folio: a list of charges by date, the payments, and the balance, which is
// usually zero. The document's total is then the amount charged, and its date is that of the last entry.

// minFolioDates is the minimum number of distinct entry dates in a folio.
const minFolioDates = 3

// folio describes a document that is a running account of dated charges and payments, such as a hotel bill.
type folio struct {
	settled int64          // total charged and paid, in hundredths; 0 unless the account is fully paid
	days    map[string]int // by date of entry: 1 for the last date, -1 for the others
	rows    map[int]bool   // indexes of the rows that are entries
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

// classifyAmount tells apart the total of a fully paid running account, such as a hotel bill, from its other
// amounts. amount is in hundredths. The result is 1 if amount is the total charged and paid, and -1 if it is not.
// It is 0 if that total is unknown.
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

// settledTotalCandidates finds the total of a fully paid running account, such as a hotel bill. There the total
// may appear only as a negative payment. It returns those payments, made positive, as scored candidates for the
// field that spec defines.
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
