package template

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file holds the detectors of changes to the values of a document, and to the text that gives them their meaning.

// changeOfField returns a change at the extracted value of the named field, or on the first page if there is none.
func (c *comparison) changeOfField(kind ChangeKind, name string) Change {
	change := Change{Kind: kind, Field: name, Page: c.page.pageNumber(c.page.firstPage())}
	if own := c.extracted(name); len(own) > 0 && own[0].Box != nil {
		change.Page, change.Box, change.Text = own[0].Page, *own[0].Box, cmp.Or(own[0].Raw, own[0].Value)
	}
	return change
}

// findOtherIssuer finds the signs that the matched supplier may not have issued the document.
func (c *comparison) findOtherIssuer() (changes []Change) {
	if c.Supplier != "" && !c.Certain {
		change := c.changeOfField(UncertainIssuer, cmp.Or(c.fieldWithRole(doc.RoleSellerName), c.fieldWithRole(doc.RoleLetterhead)))
		change.Former = c.Supplier
		changes = append(changes, change)
	}
	return changes
}

// findOtherAccounts finds the bank accounts that no sample has.
func (c *comparison) findOtherAccounts() (changes []Change) {
	for _, spec := range c.Type.Fields {
		found := c.reading.rules[spec.Name].Value
		if spec.Type != doc.IBAN || found == "" || c.reading.Source.Value(spec.Name) == "" {
			continue
		}
		if !slices.ContainsFunc(c.Samples, func(s *Sample) bool {
			f := s.Fields[spec.Name]
			return f != nil && (f.Value == found || f.Wrong == found)
		}) {
			changes = append(changes, c.changeOfField(OtherAccount, spec.Name))
		}
	}
	return changes
}

// findOtherNumberLabels finds new words directly before the document's own number, which may name another kind of document.
func (c *comparison) findOtherNumberLabels() (changes []Change) {
	for _, spec := range c.Type.Fields {
		b := c.reading.ballots[spec.Name]
		if b == nil || spec.Type != doc.Identifier || !spec.Required {
			continue
		}
		number := b.candidates[0].span
		before := number.row.CellOf(max(0, number.at.From-1))
		if before.To = min(before.To, number.at.From); c.page.hasNewWord(c.Samples, number.row, before) {
			changes = append(changes, c.page.changeAt(OtherNumberLabel, number.row, before).about(spec.Name))
		}
	}
	return changes
}

// findOtherAmounts finds the amounts that may change what is to be paid.
func (c *comparison) findOtherAmounts() (changes []Change) {
	total := c.fieldWithRole(doc.RoleTotal)
	if b := c.reading.ballots[total]; b != nil && b.candidates[0].lowest != nil {
		if s := c.page.findNewAmountBelow(c.Samples, b.candidates[0].lowest); s != nil {
			changes = append(changes, c.page.changeAt(NewAmountBelow, s.row, wholeRow(s.row)).about(total))
		}
	}
	if !slices.ContainsFunc(c.Samples, func(s *Sample) bool { return s.Negative }) {
		if s := c.page.findNegativeAmount(); s != nil {
			changes = append(changes, c.page.changeAt(NewNegativeAmount, s.row, wholeRow(s.row)))
		}
	}
	if c.reading.isUnbalanced && len(changes) == 0 {
		changes = append(changes, c.changeOfField(OtherArithmetic, cmp.Or(c.reading.UnusualDue, total)))
	}
	return changes
}

// findNegativeAmount returns the first negative amount that is too large for a rounding line, or nil.
func (p *Page) findNegativeAmount() *span {
	return firstSpan(p.spansOf(numberSpan).all, func(s *span) bool {
		if decimalsOf(s.text) != 2 || value.DigitsOnly(s.text[:1]+s.text[len(s.text)-1:]) {
			return false
		}
		amount, _ := value.ParseMoney(s.text, value.Hints{})
		return value.Hundredths(amount.Value) <= -unit
	})
}

// findNewAmountBelow returns an amount with a new label in the lines below a total, such as a deduction or a different
// amount to pay, or nil.
func (p *Page) findNewAmountBelow(samples []*Sample, total *span) *span {
	const lines = 6
	return firstSpan(p.spansOf(numberSpan).between(total.page, total.y-p.line/2, total.y+lines*p.line), func(s *span) bool {
		if decimalsOf(s.text) != decimalsOf(total.text) || isZero(s.text) || decimalsOf(s.text) == 0 && value.Abs(s.x1-total.x1) > p.line {
			return false
		}
		amount := value.Hundredths(format{}.parseAmount(s.text))
		off := value.Abs(amount - value.Hundredths(format{}.parseAmount(total.text)))
		if amount != 0 && value.Abs(amount) < unit || off > 0 && off < unit {
			return false // a rounding, or the rounded total
		}
		k := s.at.From - 1
		for k >= 0 && p.keys[s.row.Index][k] == 0 {
			k--
		}
		return k >= 0 && p.hasNewWord(samples, s.row, layout.Span{From: s.row.CellOf(k).From, To: k + 1})
	})
}

func firstSpan(spans []*span, matches func(*span) bool) *span {
	if i := slices.IndexFunc(spans, matches); i >= 0 {
		return spans[i]
	}
	return nil
}
