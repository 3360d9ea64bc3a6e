package choices

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/weight"
)

// What sentences say behind a date: "bis 22.11. abzüglich 2 % Skonto, bis 08.12. netto".
var (
	lastToPay = locale.NewPattern(`^[\s,(]{0,3}{without discount}|^(?:\S+\s){1,8}{collected}`)
	discounts = locale.NewPattern(`(?i)^[^.;\d]{0,25}\d{1,2}(?:[.,]\d+)?\s?%[^.;\d]{0,12}(?:{discounts}|{cash discounts})`)
)

// payable ranks the dates by which an invoice is to be paid: by their labels, and by what is said
// behind them. The day up to which there is a discount is not the last one.
func (r *Reader) payable(i int, spec doc.FieldSpec) []page.Scored {
	out := r.Page.Rank(i)
	behind := func(c page.Candidate) string {
		rw := r.Page.Layout.Rows[c.Row]
		cell := rw.Cells[rw.Tokens[c.At.From].Cell]
		if k := rw.Tokens[c.At.From].Cell + 1; c.At.To == cell.To && k < len(rw.Cells) {
			cell.To = rw.Cells[k].To // terms in columns
		}
		text := rw.TextOf(layout.Span{From: c.At.To, To: max(c.At.To, cell.To)})
		if c.At.From > cell.From && c.Row+1 < len(r.Page.Layout.Rows) && r.Page.Layout.Rows[c.Row+1].Page == rw.Page {
			text += " " + r.Page.Layout.Rows[c.Row+1].Text // sentences go on
		}
		return text
	}
	for k := range out {
		if discounts.MatchString(behind(out[k].Candidate)) {
			out[k].Score = page.MinScore / 2
		}
	}
	for _, c := range r.Page.Candidates {
		if c.Type == doc.Date && lastToPay.MatchString(behind(c)) {
			s := r.Page.Score(spec, c, r.Page.FeaturesOf(c))
			s.Score, s.Method = weight.LastToPay, "label"
			out = append(out, s)
		}
	}
	return r.Page.BestOfEach(out)
}
