package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// Accounts ranks the accounts to pay to. One that is debited is the buyer's, and no answer.
func (r *Page) Accounts(i int) []Scored {
	return slices.DeleteFunc(r.Rank(i), func(c Scored) bool { return !r.PaidTo(c.Candidate) })
}

// PaidTo says whether nothing beside or over an account says that it is debited or holds the money of others, and no
// account of the site's own is it.
func (r *Page) PaidTo(c Candidate) bool {
	rw := r.Layout.Rows[c.Row]
	cell := rw.CellOf(c.At.From)
	return !locale.Has("accounts debited", rw.Text) && (c.At.From != cell.From || !locale.Has("accounts debited", r.Layout.TextOver(rw, cell))) &&
		r.Site.Ours(site.Mark{Kind: site.ByAccount, Value: c.Value}) == nil
}

// polishAccount is how accounts are printed in Poland: as IBANs without the country.
var polishAccount = pattern.New(`\b\d{2}(?: ?\d{4}){6}\b`)

func polishIBANs(r *layout.Row) []Candidate {
	var out []Candidate
	for _, m := range polishAccount.FindAllStringIndex(r.Text, -1) {
		if v := "PL" + value.Compact(r.Text[m[0]:m[1]]); value.IBANHolds(v) && !strings.HasSuffix(strings.TrimSpace(r.Text[:m[0]]), "PL") {
			out = append(out, CandidateAt(r, doc.IBAN, m[0], m[1], v))
		}
	}
	return out
}

// brokenIBANs gives the accounts that a narrow column breaks, and that go on right under the line on which they begin.
func brokenIBANs(l *layout.Text) []Candidate {
	var out []Candidate
	for _, rw := range l.Rows {
		for i, t := range rw.Tokens {
			cell, start := rw.CellOf(i), strings.ToUpper(t.Squash)
			if cell.To-i > mostGroups || len(start) < len("DE00") || value.LeadingDigits(start[2:]) < 2 || value.IBANLength(start[:2]) == 0 {
				continue
			}
			c, above := textAt(rw, layout.Span{From: i, To: cell.To}), rw.BoxOf(cell)
			for _, next := range l.Below(rw, brokenWithin) {
				for _, under := range next.Cells {
					if b := next.BoxOf(under); layout.InColumn(b, above) && b[1]-above[3] <= above.H() {
						out = append(out, wholeIBAN(c, next, under)...)
					}
				}
			}
		}
	}
	return out
}

// wholeIBAN gives the account that a beginning makes with the first words of a cell.
func wholeIBAN(begun Candidate, rw *layout.Row, cell layout.Span) []Candidate {
	for to := cell.From + 1; to <= min(cell.To, cell.From+mostGroups); to++ {
		c := begun.and(" ", textAt(rw, layout.Span{From: cell.From, To: to}))
		c.Type, c.Value = doc.IBAN, value.Compact(c.Raw)
		if value.IBANHolds(c.Value) && c.Value != value.Compact(begun.Raw) {
			return []Candidate{c}
		}
	}
	return nil
}

// Bounds of an account that is broken.
const (
	brokenWithin = 2 // rows under its beginning in which it may go on: another column has its own
	mostGroups   = 8 // words of it on one line
)

// BankCodes adds to the candidates for a BIC what has the form of one of the account's country, within
// two rows of the account: many print it without a word.
func (r *Page) BankCodes(i int, spec doc.FieldSpec) []Scored {
	out := r.Rank(i)
	for _, a := range r.Candidates {
		if a.Type != doc.IBAN {
			continue
		}
		for _, rw := range r.Layout.Rows[max(0, a.Row-2):min(len(r.Layout.Rows), a.Row+3)] {
			for j, t := range rw.Tokens {
				v := value.Compact(t.Text)
				if rw.Page == a.Page && len(v) >= 8 && v[4:6] == a.Value[:2] && r.fits(spec, v) && value.AllUpper(t.Text) {
					out = append(out, r.LineValue(spec.Type, rw, layout.Span{From: j, To: j + 1}, v, weight.BankCode))
				}
			}
		}
	}
	return r.BestOfEach(out)
}
