package items

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Services are often billed without a table header: each line has a text and an amount, and the total follows.
// Such lines are recognised by adding up to the total.

// maxSummedLines limits the number of lines that are added up.
const maxSummedLines = 40

// readSummedList extracts line items from a plain list that has no header. Such a list consists of texts with amounts,
// followed by the sum of those amounts. It prefers a list whose sum is one of the totals, and then the longest. On a tie
// it takes the first, whose sum is the net amount.
func (s *selector) readSummedList() (out []entry) {
	var best []page.Candidate
	isTotal := false
	amounts := s.listedAmounts()
	for i, c := range amounts {
		matches := s.isExtracted && s.matches(c.Minor(), 1)
		if !matches && (isTotal || c.Decimals != 2) {
			continue
		}
		if parts := s.findAddends(c, amounts[:i], matches); len(parts) > len(best) || len(parts) > 0 && matches && !isTotal {
			best, isTotal = parts, matches
		}
	}
	for _, c := range slices.Backward(best) {
		e := s.listEntry(c, s.descriptionOf(c))
		if taxes.IsAdjustment(e.row.Text) && !e.isPriced() {
			e.kind = adjustment
		}
		e.isFreight = taxes.IsFreight(e.row.Text)
		out = append(out, e)
	}
	return out
}

// listedAmounts returns the amounts with cents. If the totals are known, it also returns the whole numbers that end a row
// with a currency or in a cell of their own.
func (s *selector) listedAmounts() (out []page.Candidate) {
	for _, c := range s.page.Candidates {
		rw := s.page.Layout.Rows[c.Row]
		isLast := c.At.To == len(rw.Tokens) && (c.Currency != "" || c.At == rw.CellOf(c.At.From))
		if c.Type == doc.Money && (c.Decimals == 2 || s.isExtracted && isLast) {
			out = append(out, c)
		}
	}
	return out
}

// listEntry returns the entry with the given amount and description, and with a quantity and a price on its row that
// multiply to the amount.
func (s *selector) listEntry(amount, description page.Candidate) entry {
	rw := s.page.Layout.Rows[amount.Row]
	m := &rowBuilder{r: s.Reader, spec: s.spec, it: item{lines: []tableLine{{row: rw}}}, out: []doc.Field{
		s.page.NewCell(s.spec.Columns[validate.Column(s.spec, "description")], description, validate.CellSure, "sum"),
		s.page.NewCell(s.spec.Columns[validate.Column(s.spec, "line_total")], amount, validate.CellProven, "sum"),
	}}
	if quantity, price, ok := s.findFactors(rw, amount); ok {
		m.addCell("quantity", formatRat(quantity.v), quantity.p, validate.CellProven)
		m.addCell("unit_price", formatRat(price.v), price.p, validate.CellProven)
	}
	return newEntry(validate.SortCells(s.spec, m.out), rw, goods)
}

// findFactors returns two numbers before the amount on its row rw whose product it is, the quantity first.
func (r *Reader) findFactors(rw *layout.Row, amount page.Candidate) (quantity, price cellNumber, ok bool) {
	var ns []cellNumber
	for i := amount.At.From - 1; i >= 0 && len(ns) < maxFigureColumns; i-- {
		if text := rw.Tokens[i].Text; grid.IsFigure(text) && !strings.Contains(text, "%") {
			ns = append(ns, r.cellNumbers([]layout.Piece{grid.Piece(rw, i, i+1)})...)
		}
	}
	total := parseRat(amount.Value)
	for i, p := range ns {
		for _, q := range ns[i+1:] {
			isPosition := q.p.At.From == 0 && q.p.Text != strings.TrimRight(q.p.Text, ".)")
			if total != nil && total.Sign() != 0 && !isPosition && r.isProduct(q.v, p.v, total) {
				return q, p, true
			}
		}
	}
	return quantity, price, false
}

// endsWithProduct reports whether the last amount with cents in rw is the product of two numbers before it.
func (r *Reader) endsWithProduct(rw *layout.Row) bool {
	amounts := taxes.WithCents(r.page.CandidatesOnRow(rw.Index, doc.Money))
	if len(amounts) == 0 || grid.CountFigures(rw) < 3 {
		return false
	}
	_, _, ok := r.findFactors(rw, amounts[len(amounts)-1])
	return ok
}

// findAddends looks for a column of amounts that add up to total. before holds the amounts that precede total in
// the document. It returns the matching amounts, nearest first, or nil. There must be at least two. Each must be
// on a row with a description that is not the label of a total or a tax. If isTotal is set, total is known to be
// a total of the document. The list may then stand far above it and above the taxes, add up to another of the totals, and
// have mere codes as descriptions.
func (s *selector) findAddends(total page.Candidate, before []page.Candidate, isTotal bool) (parts []page.Candidate) {
	h, sum, last := s.page.Layout.Heights[total.Page], int64(0), total
	var taken []int // indexes in before; most amounts are no sum, and candidates are large
	for i, c := range slices.Backward(before) {
		isBelowList := isTotal && len(taken) == 0
		if total.Minor() <= 0 || len(taken) == maxSummedLines || c.Page != total.Page || last.Box[1]-c.Box[3] > 6*h && !isBelowList {
			break
		}
		rw := s.page.Layout.Rows[c.Row]
		if c.Row == last.Row || min(value.Abs(c.Box[0]-total.Box[0]), value.Abs(c.Box[2]-total.Box[2])) > h && !endsTextLine(rw, c) ||
			c.Decimals != 2 && !isTotal || isBelowList && s.tableEnds(rw) {
			continue
		}
		text, _ := leadingText(rw, c)
		if s.tableEnds(rw) || text.To > c.At.From || !value.HasLetters(rw.TextOf(text), minTextLetters) && (!isTotal || !value.HasLetters(rw.TextOf(text), 1)) {
			break
		}
		n := c.Minor()
		if taxes.IsAdjustment(rw.Text) && !s.endsWithProduct(rw) {
			n = -value.Abs(n)
		}
		if taken, sum, last = append(taken, i), sum+n, c; len(taken) > 1 && (sum == total.Minor() || isTotal && s.matches(sum, 1)) {
			for _, k := range taken {
				parts = append(parts, before[k])
			}
			return parts
		}
	}
	return nil
}

// readSingleItem returns the only item of a document without a table: the first text beside an amount that is one of the
// totals, if a total follows on the same page.
func (s *selector) readSingleItem() []entry {
	totals := slices.DeleteFunc(slices.Clone(s.page.Candidates), func(c page.Candidate) bool {
		return c.Type != doc.Money || c.Minor() == 0 || !s.matches(c.Minor(), 1)
	})
	for i, c := range totals {
		if !slices.ContainsFunc(totals[i+1:], func(o page.Candidate) bool { return o.Page == c.Page && o.Row > c.Row }) {
			continue
		}
		if description, ok := s.describeAmount(c); ok {
			e := s.listEntry(c, description)
			e.isGuess = !e.isPriced()
			return []entry{e}
		}
	}
	return s.readUnpricedItem(totals)
}

// describeAmount returns the text that names the item with the amount c: the longest text before it on its row, or else
// the line above, with the lines around it. It returns false if that is the label of a total, a tax or a payment.
func (s *selector) describeAmount(c page.Candidate) (page.Candidate, bool) {
	rw := s.page.Layout.Rows[c.Row]
	cell := rw.CellOf(c.At.From)
	if s.tableEnds(rw) || !endsTextLine(rw, c) && c.At.From-cell.From > 1 {
		return c, false
	}
	text, letters := longestText(rw, c.At.From)
	if letters < minTextLetters && c.Row > 0 {
		above := s.page.Layout.Rows[c.Row-1]
		if above.Page != rw.Page || len(above.Cells) > 1 || above.Box[2] > c.Box[0] || rw.Box[1]-above.Box[3] > s.page.Layout.Heights[c.Page] {
			return c, false
		}
		rw = above
		text, letters = longestText(rw, len(rw.Tokens))
	}
	if letters < minTextLetters || s.isLabel(rw, text) {
		return c, false
	}
	return s.withLinesAbove(s.textBlock(rw, text, rw.Tokens[text.From].Box[0], c)), true
}

// longestText returns the cell of rw with the most letters before the token with the given index, and their number.
func longestText(rw *layout.Row, before int) (text layout.Span, letters int) {
	for _, c := range rw.Cells {
		c.To = min(c.To, before)
		if _, n := value.Counts(rw.TextOf(c)); n > letters {
			text, letters = c, n
		}
	}
	return text, letters
}

// maxLabelWords is the number of words up to which a text with a word for a tax or a payment is a label.
const maxLabelWords = 4

// isLabel reports whether the text at in rw says what kind of amount follows, instead of naming goods or a service.
func (r *Reader) isLabel(rw *layout.Row, at layout.Span) bool {
	text := rw.TextOf(at)
	words := count(rw.Tokens[at.From:at.To], func(t layout.Token) bool { return value.HasLetters(t.Text, 1) })
	if slices.ContainsFunc(r.page.LabelsOnRow(rw), func(m page.LabelMatch) bool {
		return m.At.Overlaps(at) && r.page.Fields[m.Field].Type == doc.Money && (2*(m.At.To-m.At.From) >= words || m.At.To == at.To)
	}) {
		return true
	}
	has := func(kinds ...locale.Kind) bool {
		return slices.ContainsFunc(kinds, func(k locale.Kind) bool { return locale.Has(k, text) })
	}
	return has("sums", "subtotals", "left to pay", "settled", "previous balances", "carried over") ||
		words <= maxLabelWords && (has("taxes", "payments", "payment methods", "balances") || words <= 2 && r.taxes.IsRateRow(rw.Index))
}

// readUnpricedItem returns the text between a table's header and a row with one of the totals as the only item, if no
// amount stands beside that text.
func (s *selector) readUnpricedItem(totals []page.Candidate) []entry {
	for _, rw := range s.page.Layout.Rows {
		h, ok := s.headerAt(s.spec, s.finderFor(s.spec), rw)
		if !ok {
			continue
		}
		body, next := s.bodyRows(h)
		k := slices.IndexFunc(totals, func(c page.Candidate) bool { return c.Row == next })
		if k >= 0 && len(body) > 0 && len(body[0].Cells) == 1 && value.HasLetters(body[0].Text, minTextLetters) &&
			!slices.ContainsFunc(body, func(rw *layout.Row) bool { return s.page.AmountsOn(rw) > 0 && len(rw.Cells) > 1 }) {
			e := s.listEntry(totals[k], s.textBlock(body[0], body[0].Cells[0], body[0].Box[0], totals[k]))
			e.isGuess = true
			return []entry{e}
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
	if longest, letters := longestText(rw, c.At.From); letters > 0 && !value.HasLetters(rw.TextOf(text), 1) { // after dates or numbers
		text = longest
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
	return r.textBlock(rw, at, left, c)
}

// textBlock returns the text at in rw with the lines below that continue it. They begin at the x position left, and end
// before the amount.
func (r *Reader) textBlock(rw *layout.Row, at layout.Span, left int, amount page.Candidate) page.Candidate {
	out := page.Candidate{Page: rw.Page, Row: rw.Index, Box: rw.BoxOf(at), Conf: rw.ConfOf(at), At: at, Raw: rw.TextOf(at)}
	height := r.page.Layout.Heights[rw.Page]
	for _, b := range r.page.Layout.Below(rw, maxWrappedLines) {
		if b.Box[2] < left {
			continue // the row is beside the text
		}
		if !r.isTextLine(b, left) || b.Box[2] > amount.Box[0] || b.Box[1]-out.Box[3] > height*4/5 {
			break
		}
		out.Raw, out.Box = out.Raw+"\n"+b.Text, out.Box.Union(b.Box)
	}
	out.Value = tidyDescription(out.Raw)
	return out
}

// withLinesAbove returns text with the lines above it if it begins in the middle of a sentence.
func (r *Reader) withLinesAbove(text page.Candidate) page.Candidate {
	for i := text.Row - 1; i >= max(0, text.Row-maxWrappedLines); i-- {
		first, _ := utf8.DecodeRuneInString(text.Raw)
		above := r.page.Layout.Rows[i]
		if !unicode.IsLower(first) || above.Page != text.Page || !r.isTextLine(above, text.Box[0]) || text.Box[1]-above.Box[3] > r.page.Layout.Heights[text.Page]*4/5 {
			break
		}
		text.Raw, text.Box = above.Text+"\n"+text.Raw, text.Box.Union(above.Box)
	}
	text.Value = tidyDescription(text.Raw)
	return text
}

// maxWrappedLines limits the further lines of a description outside a table.
const maxWrappedLines = 3

// isTextLine reports whether rw is a single text that begins at the x position left, and is no item of its own.
func (r *Reader) isTextLine(rw *layout.Row, left int) bool {
	return len(rw.Cells) == 1 && (r.page.AmountsOn(rw) == 0 || !value.HasLetters(rw.Text, minTextLetters)) &&
		value.Abs(rw.Box[0]-left) <= r.page.Layout.Heights[rw.Page]
}

func tidyDescription(raw string) string { return strings.TrimRight(value.Tidy(raw), ":–- ") }
