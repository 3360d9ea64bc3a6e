package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// Hotels and others who keep an account for a guest list what was charged on which day, what
// was paid, and what is still owed: nothing, mostly. The total is what was charged then, and
// the document is of the day of the last entry.

// leastEntries is of how many days the entries are that make a list of dates an account.
const leastEntries = 3

// account is what an account says of its document.
type account struct {
	settled int64          // what was charged and paid, in hundredths, where nothing is owed; else 0
	days    map[string]int // of the days of its entries: 1 the last one, -1 the others
	rows    map[int]bool   // that are entries
}

// findAccount reads the account of the document, where it has one.
func (r *Page) findAccount(amounts []amount) account {
	a := account{days: map[string]int{}, rows: map[int]bool{}}
	last := ""
	for _, c := range r.Candidates {
		if c.Type == doc.Date && c.At.From == 0 && len(r.Layout.Rows[c.Row].Cells) > 1 && c.Value >= last {
			last, a.days[c.Value], a.rows[c.Row] = c.Value, -1, true
		}
	}
	a.days[last] = 1
	if len(a.days) < leastEntries || !slices.ContainsFunc(r.Layout.Rows, func(rw *layout.Row) bool { // a list of deliveries or of hours has no such words
		return locale.Has("balances", rw.Text) || locale.Has("debits", rw.Text) || locale.Has("payments", rw.Text)
	}) {
		a = account{}
	}
	if slices.ContainsFunc(amounts, func(m amount) bool { return m.n == 0 && locale.Has("balances", r.Layout.Rows[m.row].Text) }) {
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

// says tells what an amount, in hundredths, is by the account: 1 what was charged and paid,
// -1 something else, 0 when there is no telling.
func (a account) says(n int64) int {
	switch {
	case a.settled == 0:
		return 0
	case n == a.settled:
		return 1
	case len(a.days) > 0:
		return -1
	}
	return 0
}

// charged gives what was charged where it is printed as a payment alone, with its minus.
func (r *Page) charged(spec doc.FieldSpec) []Scored {
	var out []Scored
	for _, c := range r.Candidates {
		if c.Type == doc.Money && r.account.settled > 0 && c.Minor() == -r.account.settled {
			c.Value = value.Negate(c.Value)
			out = append(out, r.Score(spec, c, r.FeaturesOf(c)))
		}
	}
	return out
}
