package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

var (
	// PayingWay is a way to pay, such as a kind of card.
	PayingWay = locale.NewPattern(`(?i)(?:^|[^\pL])(?:{payment methods})(?:$|[^\pL])`)
	// PaidStamp is all that a stamp says, or a short line: "PAID", "Fattura pagata".
	PaidStamp = locale.NewPattern(`(?i)^\W*(?:\pL+\W+){0,2}{paid stamps}\W*$`)
)

// paidAtOnce gives the line by which all that was to be paid was paid, as hotels print it among what they charge: "Visa XXXX1162  330.20".
func (r *Reader) paidAtOnce(total page.Candidate, sum int64) []page.Candidate {
	for _, c := range r.page.Candidates {
		if c.Type == doc.Money && c.Decimals == 2 && c.Row != total.Row && value.Abs(c.Minor()) == sum && PayingWay.MatchString(r.page.Layout.Rows[c.Row].Text) {
			c.Value = strings.TrimPrefix(c.Value, "-")
			return []page.Candidate{c}
		}
	}
	return nil
}

// deriveStamped answers that nothing is left to pay of an invoice that says to be paid, as those of web shops do, and at no caption how
// much is due.
func (r *Reader) deriveStamped(t doc.Type, ranked [][]page.Scored) {
	gross, paid, due, ok := check.PaidCheck(t)
	rw, at := r.stamp()
	if !ok || rw == nil || len(ranked[gross]) == 0 || ranked[gross][0].Score < ProvenScore || isAnswered(ranked[paid]) || isAnswered(ranked[due]) {
		return
	}
	all, nothing := ranked[gross][0], r.page.LineValue(doc.Money, rw, at, rw.TextOf(at), ProvenScore)
	all.Method, nothing.Method = page.Derived, page.Derived
	nothing.Value, nothing.Decimals = "0.00", 2
	ranked[paid], ranked[due] = append([]page.Scored{all}, ranked[paid]...), append([]page.Scored{nothing}, ranked[due]...)
}

func isAnswered(list []page.Scored) bool { return len(list) > 0 && list[0].Score >= page.MinScore }

// stamp finds where the first page says that it is paid, in a cell of its own and among no captions.
func (r *Reader) stamp() (*layout.Row, layout.Span) {
	for _, rw := range r.page.Layout.Rows {
		if rw.Page > 0 {
			break
		}
		i := slices.IndexFunc(rw.Cells, func(c layout.Span) bool { return PaidStamp.MatchString(rw.TextOf(c)) })
		if i >= 0 && !value.HasDigit(rw.Text) && !slices.ContainsFunc(r.page.OnLabels(rw), func(m page.LabelMatch) bool { return m.At.To <= rw.Cells[i].From || m.At.From >= rw.Cells[i].To }) {
			return rw, rw.Cells[i]
		}
	}
	return nil, layout.Span{}
}
