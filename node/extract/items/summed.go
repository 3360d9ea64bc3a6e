package items

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// Services are often billed without a table header: each line has a text and an amount, and the total follows.
// Such lines are recognised by adding up to the total.

// maxSummedLines limits the number of lines that are added up.
const maxSummedLines = 40

// readSummedList extracts line items from a plain list that has no header and no quantities. Such a list consists
// of texts with amounts, followed by the sum of those amounts. If there are several lists, it takes the longest.
// On a tie it takes the first, whose sum is the net amount. spec defines the table, and amounts on adjustmentRows are no items.
func (r *Reader) readSummedList(spec doc.FieldSpec, adjustmentRows map[int]bool) (rows [][]doc.Field) {
	text, total := check.Column(spec, "description"), check.Column(spec, "line_total")
	if text < 0 || total < 0 {
		return nil
	}
	var best []page.Candidate
	amounts := taxes.WithCents(r.page.Candidates)
	for i, c := range amounts {
		if parts := r.findAddends(c, amounts[:i]); len(parts) > len(best) {
			best = parts
		}
	}
	for _, c := range slices.Backward(best) {
		if !taxes.IsAdjustment(r.page.Layout.Rows[c.Row].Text) && (!adjustmentRows[c.Row] || taxes.IsFreight(r.page.Layout.Rows[c.Row].Text)) {
			rows = append(rows, []doc.Field{r.page.NewCell(spec.Columns[text], r.descriptionOf(c), check.CellSure, "sum"), r.page.NewCell(spec.Columns[total], c, check.CellProven, "sum")})
		}
	}
	return rows
}

// findAddends looks for a column of amounts that add up to total. before holds the amounts that precede total in
// the document. It returns the matching amounts, nearest first, or nil. There must be at least two. Each must be
// on a row with a description that is not the label of a total or a tax.
func (r *Reader) findAddends(total page.Candidate, before []page.Candidate) (parts []page.Candidate) {
	h, remainder, last := r.page.Layout.Heights[total.Page], total.Minor(), total
	for _, c := range slices.Backward(before) {
		if total.Minor() <= 0 || len(parts) == maxSummedLines || c.Page != total.Page || last.Box[1]-c.Box[3] > 6*h {
			break
		}
		rw := r.page.Layout.Rows[c.Row]
		if c.Row == last.Row || min(value.Abs(c.Box[0]-total.Box[0]), value.Abs(c.Box[2]-total.Box[2])) > h && !endsTextLine(rw, c) {
			continue
		}
		if text, _ := leadingText(rw, c); r.tableEnds(rw) || !value.HasLetters(rw.TextOf(text), 4) || text.To > c.At.From {
			break
		}
		n := c.Minor()
		if taxes.IsAdjustment(rw.Text) {
			n = -value.Abs(n)
		}
		if parts, remainder, last = append(parts, c), remainder-n, c; remainder == 0 && len(parts) > 1 {
			return parts
		}
	}
	return nil
}

// endsTextLine reports whether the amount c ends a row that is a single text, as in a letter: "Album, 40 pages:
// 180.00".
func endsTextLine(rw *layout.Row, c page.Candidate) bool {
	return len(rw.Cells) == 1 && c.At.To == len(rw.Tokens) && c.At.From > 0
}

// leadingText returns the description at the start of the row rw, which ends with the amount c. The span includes
// any leading item number. left is the x position at which the text after the item number begins.
func leadingText(rw *layout.Row, c page.Candidate) (text layout.Span, left int) {
	text = rw.Cells[0]
	if endsTextLine(rw, c) {
		text.To = c.At.From
	}
	if len(rw.Cells) > 1 && grid.IsFigure(rw.TextOf(text)) {
		text.To = rw.Cells[1].To
	}
	if text.To-text.From > 1 && grid.IsFigure(rw.Tokens[text.From].Text) {
		return text, rw.Tokens[text.From+1].Box[0]
	}
	return text, rw.Tokens[text.From].Box[0]
}

// descriptionOf returns the text on the row of the amount c, with its continuation lines.
func (r *Reader) descriptionOf(c page.Candidate) page.Candidate {
	rw := r.page.Layout.Rows[c.Row]
	at, left := leadingText(rw, c)
	out := page.Candidate{Page: c.Page, Row: c.Row, Box: rw.BoxOf(at), Conf: rw.ConfOf(at), At: at}
	lines := []string{rw.TextOf(at)}
	for _, b := range r.page.Layout.Below(rw, 3) {
		if b.Box[2] < left {
			continue // the row is beside the text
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
