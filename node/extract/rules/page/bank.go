package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// Accounts returns the IBANs on the page as ranked candidates for the field at the given index. It excludes
// accounts that are not the payee's, such as a debited account.
func (r *Page) Accounts(field int) []Scored {
	return slices.DeleteFunc(r.Rank(field), func(c Scored) bool { return !r.IsPayeeAccount(c.Candidate) })
}

// IsPayeeAccount reports whether the bank account c could be the account to which the invoice must be paid. It is false
// for your organisation's own accounts. It is also false if nearby text marks the account as one to be debited or,
// beside another account, as holding third-party money.
func (r *Page) IsPayeeAccount(c Candidate) bool {
	isOffered := func(c Candidate) bool {
		return !r.isMarkedAs(c, "accounts debited") && !HasPayersLabel(r.Layout, r.Layout.Rows[c.Row], c.At.From) &&
			r.Site.CompanyByIdentifier(masterdata.Identifier{Kind: masterdata.ByAccount, Value: c.Value}) == nil
	}
	isOfficeAccount := func(o Candidate) bool {
		return o.Type == doc.IBAN && !r.isMarkedAs(o, "trust accounts") && isOffered(o)
	}
	return isOffered(c) && (!r.isMarkedAs(c, "trust accounts") || !slices.ContainsFunc(r.Candidates, isOfficeAccount))
}

// isMarkedAs reports whether the row of the account c, or the label above c, has a word of the given kind.
func (r *Page) isMarkedAs(c Candidate, kind locale.Kind) bool {
	row := r.Layout.Rows[c.Row]
	cell := row.CellOf(c.At.From)
	return locale.Has(kind, row.Text) || c.At.From == cell.From && locale.Has(kind, r.Layout.TextAbove(row, cell))
}

// HasPayersLabel reports whether the account that begins at a token of row is labelled as the buyer's.
func HasPayersLabel(text *layout.Text, row *layout.Row, token int) bool {
	cell, before := row.CellOf(token), ""
	if token > 0 {
		before = row.TextOf(layout.Span{From: row.CellOf(token - 1).From, To: token})
	}
	mayBeAbove := token == cell.From && (before == "" || value.HasDigit(before))
	return masterdata.EndsInPayersLabel(before) || mayBeAbove && masterdata.EndsInPayersLabel(text.TextAbove(row, cell))
}

// polishAccount matches a Polish account number, which is printed as an IBAN without the country code.
var polishAccount = pattern.New(`\b\d{2}(?: ?\d{4}){6}\b`)

// polishIBANs returns the valid Polish account numbers in row r as IBAN candidates.
func polishIBANs(r *layout.Row) []Candidate {
	var out []Candidate
	for _, m := range polishAccount.FindAllStringIndex(r.Text, -1) {
		if v := "PL" + value.Compact(r.Text[m[0]:m[1]]); value.IsValidIBAN(v) && !strings.HasSuffix(strings.TrimSpace(r.Text[:m[0]]), "PL") {
			out = append(out, CandidateAt(r, doc.IBAN, m[0], m[1], v))
		}
	}
	return out
}

// findWrappedIBANs returns the IBANs that wrap onto the next line of a narrow column.
func findWrappedIBANs(l *layout.Text) []Candidate {
	var out []Candidate
	for _, rw := range l.Rows {
		for i, t := range rw.Tokens {
			cell, start := rw.CellOf(i), strings.ToUpper(t.Squash)
			if cell.To-i > maxIBANGroups || len(start) < len("DE00") || value.LeadingDigits(start[2:]) < 2 || value.IBANLength(start[:2]) == 0 {
				continue
			}
			c, above := textAt(rw, layout.Span{From: i, To: cell.To}), rw.BoxOf(cell)
			for _, next := range l.Below(rw, maxIBANWrapRows) {
				for _, under := range next.Cells {
					if b := next.BoxOf(under); layout.InColumn(b, above) && b[1]-above[3] <= above.H() {
						out = append(out, completeIBAN(c, next, under)...)
					}
				}
			}
		}
	}
	return out
}

// completeIBAN reassembles an IBAN that is split across two lines. prefix is the part on the first line. The rest
// is taken from the start of the given cell in the row rw. It returns one candidate if the joined text is a valid
// IBAN, and nil otherwise.
func completeIBAN(prefix Candidate, rw *layout.Row, cell layout.Span) []Candidate {
	for to := cell.From + 1; to <= min(cell.To, cell.From+maxIBANGroups); to++ {
		c := prefix.joinedWith(" ", textAt(rw, layout.Span{From: cell.From, To: to}))
		c.Type, c.Value = doc.IBAN, value.Compact(c.Raw)
		if value.IsValidIBAN(c.Value) && c.Value != value.Compact(prefix.Raw) {
			return []Candidate{c}
		}
	}
	return nil
}

// Limits for a wrapped IBAN.
const (
	maxIBANWrapRows = 2 // rows searched for the rest; another column may add a row
	maxIBANGroups   = 8 // groups of characters per line
)

// BankCodes returns the BICs on the page as ranked candidates for a field. field is the field's index in the
// document type, and spec is its definition. BICs are often unlabelled, so any BIC within two rows of an IBAN from
// the same country is included.
func (r *Page) BankCodes(field int, spec doc.FieldSpec) []Scored {
	out := r.Rank(field)
	for _, a := range r.Candidates {
		if a.Type != doc.IBAN {
			continue
		}
		for _, rw := range r.Layout.Rows[max(0, a.Row-2):min(len(r.Layout.Rows), a.Row+3)] {
			for j, t := range rw.Tokens {
				v := value.Compact(t.Text)
				if rw.Page == a.Page && len(v) >= 8 && v[4:6] == a.Value[:2] && r.matchesFieldPattern(spec, v) && value.AllUpper(t.Text) {
					out = append(out, r.LineValue(spec.Type, rw, layout.Span{From: j, To: j + 1}, v, weight.BankCode))
				}
			}
		}
	}
	return r.BestPerValue(out)
}
