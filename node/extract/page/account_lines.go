package page

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// notPaidTo is said of accounts to which an invoice is not paid: the buyer's own, which is debited, and
// those for the money of others.
var notPaidTo = locale.NewPattern(`(?i){accounts debited}`)

// Accounts ranks the accounts to pay to. One that is debited is the buyer's, and no answer.
func (r *Page) Accounts(i int) []Scored {
	return r.BestOfEach(slices.DeleteFunc(slices.Clone(r.Rank(i)), func(c Scored) bool { return !r.PaidTo(c.Candidate) }))
}

// PaidTo says whether nothing beside or over an account says that it is debited, and no account of the site's own is it.
func (r *Page) PaidTo(c Candidate) bool {
	rw := r.Layout.Rows[c.Row]
	cell := cellOf(rw, c.At.From)
	return !notPaidTo.MatchString(rw.Text) && (c.At.From != cell.From || !notPaidTo.MatchString(r.Layout.TextOver(rw, cell))) &&
		r.Site.Ours(site.Mark{Kind: site.ByAccount, Value: c.Value}) == nil
}

// polishAccount is how accounts are printed in Poland: as IBANs without the country.
var polishAccount = regexp.MustCompile(`\b\d{2}(?: ?\d{4}){6}\b`)

func polishIBANs(r *layout.Row) []Candidate {
	var out []Candidate
	for _, m := range polishAccount.FindAllStringIndex(r.Text, -1) {
		if v := "PL" + value.Compact(r.Text[m[0]:m[1]]); value.IBANHolds(v) && !strings.HasSuffix(strings.TrimSpace(r.Text[:m[0]]), "PL") {
			out = append(out, CandidateAt(r, doc.IBAN, m[0], m[1], v))
		}
	}
	return out
}

// begunIBAN is the beginning of an account at the end of a cell.
var begunIBAN = regexp.MustCompile(`\b[A-Z]{2}\d{2}(?: ?[A-Z0-9]{4})+(?: ?[A-Z0-9]{1,3})?$`)

// brokenIBANs gives the accounts that a narrow column breaks, and that go on right under the line on which they begin.
func brokenIBANs(l *layout.Text) []Candidate {
	var out []Candidate
	for _, rw := range l.Rows {
		for _, cell := range rw.Cells {
			text := rw.TextOf(cell)
			m := begunIBAN.FindStringIndex(text)
			if m == nil {
				continue
			}
			begun, above := value.Compact(text[m[0]:]), rw.BoxOf(cell)
			missing := value.IBANLength(begun[:2]) - len(begun)
			for _, next := range l.Below(rw, brokenWithin) {
				for _, under := range next.Cells {
					if b := next.BoxOf(under); missing <= 0 || b[0] >= above[2] || b[2] <= above[0] || b[1]-above[3] > above.H() {
						continue
					}
					rest, to := "", under.From
					for ; to < under.To && len(rest) < missing; to++ {
						rest += value.Compact(next.Tokens[to].Text)
					}
					if len(rest) != missing || !value.IBANHolds(begun+rest) {
						continue
					}
					c, at := CandidateAt(rw, doc.IBAN, rw.Starts[cell.From]+m[0], rw.Starts[cell.From]+len(text), begun+rest), layout.Span{From: under.From, To: to}
					c.Raw, c.Box, c.Conf = c.Raw+" "+next.TextOf(at), c.Box.Union(next.BoxOf(at)), min(c.Conf, next.ConfOf(at))
					out = append(out, c)
				}
			}
		}
	}
	return out
}

// brokenWithin is how many rows under its beginning an account may go on: another column has its own.
const brokenWithin = 2

// BankCodes adds to the candidates for a BIC what has the form of one of the account's country, within
// two rows of the account: many print it without a word.
func (r *Page) BankCodes(i int, spec doc.FieldSpec) []Scored {
	out := r.Rank(i)
	for _, a := range r.Candidates {
		if a.Type != doc.IBAN {
			continue
		}
		for k := max(0, a.Row-2); k <= min(len(r.Layout.Rows)-1, a.Row+2); k++ {
			rw := r.Layout.Rows[k]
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
