package template

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file compares the amounts around a document's total with those on its samples. Arrears, a fee or a deduction
// appear there as an amount under a label that was absent before, or had a zero.

// Amount is an amount other than zero that is printed near a total.
type Amount struct {
	Row int // index in the layout's rows
	At  layout.Span
	// Known means that a sample had an amount under the same label near its total, and New that none had. Neither is
	// set for a familiar label on a sample without amounts.
	Known, New bool
	// Additional means that the document has more amounts near its total than any sample.
	Additional bool
	// Below means that the total is not printed again after the amount.
	Below bool
	// Priced means that the amount is the product of two numbers before it in its row, as that of a line item is.
	Priced bool
}

const (
	nearLines  = 8 // above and below a total
	maxAmounts = 100
)

// AmountsNear returns the amounts around the places where total and due, two canonical amounts, are printed.
func (m *Match) AmountsNear(total, due string) (out []Amount) {
	near, last := m.page.amountsNear(total, due)
	for _, s := range near {
		a := Amount{Row: s.row.Index, At: s.at, New: true, Additional: true, Below: s.row.Index > last, Priced: isProduct(s)}
		label, at := m.page.amountLabel(s)
		for _, sample := range m.Samples {
			a.Known = a.Known || slices.Contains(sample.Amounts, label)
			if len(sample.Amounts) == 0 && !m.page.hasNewWord([]*Sample{sample}, s.row, at) || a.Known {
				a.New = false
			}
			a.Additional = a.Additional && len(near) > len(sample.Amounts)
		}
		out = append(out, a)
	}
	return out
}

// isProduct reports whether two numbers before s in its row multiply to s.
func isProduct(s *span) bool {
	const maxFactors = 8
	before := s.row.TextOf(layout.Span{To: s.at.From})
	var factors []int64
	for _, at := range findNumbers(before) {
		factors = append(factors, value.Hundredths(format{}.parseAmount(before[at[0]:at[1]])))
	}
	factors, product := factors[max(0, len(factors)-maxFactors):], value.Hundredths(format{}.parseAmount(s.text))
	for i, quantity := range factors {
		for _, price := range factors[i+1:] {
			if product > 0 && math.Abs(float64(quantity)*float64(price)/unit-float64(product)) < 1 {
				return true
			}
		}
	}
	return false
}

// learnAmounts returns the sorted labels of the amounts near the confirmed total of a document of type t.
func (p *Page) learnAmounts(t doc.Type, s *Sample) (labels []hash) {
	a := amountFieldsOf(t)
	near, _ := p.amountsNear(s.Value(a.total), s.Value(a.due))
	for _, at := range near {
		label, _ := p.amountLabel(at)
		labels = append(labels, label)
	}
	slices.Sort(labels)
	return labels
}

// amountsNear returns the numbers other than zero that are printed like total or due, in their row or column and
// within nearLines of them. lastRow is the index of the last row with total.
func (p *Page) amountsNear(total, due string) (out []*span, lastRow int) {
	numbers := p.spansOf(numberSpan)
	for _, want := range slices.Compact([]string{total, due}) {
		if isZero(want) {
			continue
		}
		for _, o := range firstAndLast(p.findValue(doc.Money, want), maxSlots) {
			t := o.span
			if want == total {
				lastRow = max(lastRow, t.row.Index)
			}
			for _, s := range numbers.between(t.page, t.y-nearLines*t.height*3/2, t.y+nearLines*t.height*3/2) {
				if len(out) < maxAmounts && !isZero(s.text) && !slices.Contains(out, s) && p.isPrintedLike(s, t) {
					out = append(out, s)
				}
			}
		}
	}
	return out, lastRow
}

// isPrintedLike reports whether the number s is an amount in the column of total, or beside total in a row of
// amounts. A number within a sentence is neither.
func (p *Page) isPrintedLike(s, total *span) bool {
	cell := s.row.CellOf(s.at.From)
	if cell.To-s.at.To > 1 || decimalsOf(s.text) != decimalsOf(total.text) && decimalsOf(s.text) != 2 {
		return false
	}
	if s.row == total.row {
		return s == total || s.label == 0 && decimalsOf(s.text) == 2
	}
	own, other := p.rectOf(s.page, s.row.BoxOf(cell)), p.rectOf(s.page, total.row.BoxOf(total.row.CellOf(total.at.From)))
	return min(value.Abs(s.x1-total.x1), value.Abs(own.x1-other.x1)) <= 2*p.line ||
		decimalsOf(s.text) == 2 && value.Abs(own.x0-other.x0) <= p.line/2
}

// amountLabel returns the digest of the words in the nearest cell to the left of s, without months and currencies, and
// the position of that cell. An amount without words on its row is labelled by the cell above.
func (p *Page) amountLabel(s *span) (hash, layout.Span) {
	for _, cell := range slices.Backward(s.row.Cells) {
		cell.To = min(cell.To, s.at.From)
		words := ""
		for k := cell.From; k < cell.To; k++ {
			t := s.row.Tokens[k]
			_, isCurrency := value.ParseMoney(t.Text+" 1", value.Hints{})
			if p.keys[s.row.Index][k] != 0 && !isCurrency && !value.IsMonth(t.Squash) {
				words += wordOf(t.Squash)
			}
		}
		if words != "" {
			return hashOf(words), cell
		}
	}
	return hashOf(lettersOf(value.Squash(p.text.TextAbove(s.row, s.at)))), layout.Span{}
}
