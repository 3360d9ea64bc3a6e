package items

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// Services are often billed without a table's head: a text and its amount a line, and the sum under
// them. What shows them is that they come to the sum.

// mostSummed bounds how many lines a sum is sought over.
const mostSummed = 40

// summed gives the rows of a table that has no head and no quantities: texts with amounts in one
// column that come to the amount under them. Of several such sums it takes that of the most lines,
// and of those the first on the page, which is the net one.
func (r *Reader) summed(spec doc.FieldSpec) (rows [][]doc.Field) {
	text, total := check.Column(spec, "description"), check.Column(spec, "line_total")
	if text < 0 || total < 0 {
		return nil
	}
	var best []page.Candidate
	amounts := taxes.WithCents(r.page.Candidates)
	for i, c := range amounts {
		if parts := r.partsOf(c, amounts[:i]); len(parts) > len(best) {
			best = parts
		}
	}
	for _, c := range slices.Backward(best) {
		if !taxes.Adjusts(r.page.Layout.Rows[c.Row].Text) {
			rows = append(rows, []doc.Field{r.page.NewCell(spec.Columns[text], r.textBefore(c), check.CellSure, "sum"), r.page.NewCell(spec.Columns[total], c, check.CellProven, "sum")})
		}
	}
	return rows
}

// partsOf gives those of the amounts before a sum that stand in its column and come to it, nearest first: two at
// least, each with a text on its row that is no label of a sum or a tax.
func (r *Reader) partsOf(sum page.Candidate, before []page.Candidate) (parts []page.Candidate) {
	h, left, last := r.page.Layout.Heights[sum.Page], sum.Minor(), sum
	for _, c := range slices.Backward(before) {
		if sum.Minor() <= 0 || len(parts) == mostSummed || c.Page != sum.Page || last.Box[1]-c.Box[3] > 6*h {
			break
		}
		rw := r.page.Layout.Rows[c.Row]
		if c.Row == last.Row || min(value.Abs(c.Box[0]-sum.Box[0]), value.Abs(c.Box[2]-sum.Box[2])) > h && !endsLine(rw, c) {
			continue
		}
		if text, _ := textCell(rw, c); r.tableEnds(rw) || !value.HasLetters(rw.TextOf(text), 4) || text.To > c.At.From {
			break
		}
		n := c.Minor()
		if taxes.Adjusts(rw.Text) {
			n = -value.Abs(n)
		}
		if parts, left, last = append(parts, c), left-n, c; left == 0 && len(parts) > 1 {
			return parts
		}
	}
	return nil
}

// endsLine says whether an amount ends the one text of a row, as in a letter: "Album, 40 pages: 180.00".
func endsLine(rw *layout.Row, c page.Candidate) bool {
	return len(rw.Cells) == 1 && c.At.To == len(rw.Tokens) && c.At.From > 0
}

// textCell gives the text that begins the row of an amount, with the position before it in a cell of
// its own, and where it begins behind a position.
func textCell(rw *layout.Row, c page.Candidate) (text layout.Span, left int) {
	text = rw.Cells[0]
	if endsLine(rw, c) {
		text.To = c.At.From
	}
	if len(rw.Cells) > 1 && isFigure(rw.TextOf(text)) {
		text.To = rw.Cells[1].To
	}
	if text.To-text.From > 1 && isFigure(rw.Tokens[text.From].Text) {
		return text, rw.Tokens[text.From+1].Box[0]
	}
	return text, rw.Tokens[text.From].Box[0]
}

// textBefore gives the text of an amount's row, with lines that go on right under it.
func (r *Reader) textBefore(c page.Candidate) page.Candidate {
	rw := r.page.Layout.Rows[c.Row]
	at, left := textCell(rw, c)
	out := page.Candidate{Page: c.Page, Row: c.Row, Box: rw.BoxOf(at), Conf: rw.ConfOf(at), At: at}
	lines := []string{rw.TextOf(at)}
	for _, b := range r.page.Layout.Below(rw, 3) {
		if b.Box[2] < left {
			continue // it stands beside the lines
		}
		if len(b.Cells) > 1 || r.page.AmountsOn(b) > 0 && value.HasLetters(b.Text, 4) || b.Box[2] > c.Box[0] || b.Box[1]-out.Box[3] > r.page.Layout.Heights[c.Page]*4/5 || value.Abs(b.Box[0]-left) > r.page.Layout.Heights[c.Page] {
			break
		}
		lines, out.Box = append(lines, b.Text), out.Box.Union(b.Box)
	}
	out.Raw = strings.Join(lines, "\n")
	out.Value = strings.TrimRight(value.Tidy(out.Raw), ":–- ")
	return out
}
