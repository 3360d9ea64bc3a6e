package page

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// This file removes text that only resembles an amount of an invoice, or the minus sign of one.

// padding matches, in its groups, dashes that are not a minus sign: a line that leads to an amount or fills the space
// after it, and the dash in "Total :- 450" and "450/-". Dashes in place of the cents, as in "450,--", are left alone.
var padding = pattern.New(`(?:^|[^.,\-–—])([-–—]{2,}|(?:[-–—] ){3,})|\pL ?:(-)\s|\d ?(/[-=])(?:[^\d]|$)`)

// bracketedMinus is how some accounting programs print a minus sign.
const bracketedMinus = "(-)"

// blankPadding returns the text of a row with its padding replaced by spaces. Byte offsets stay the same.
func blankPadding(text string) string {
	if !strings.ContainsAny(text, "-–—=") {
		return text
	}
	out := []byte(strings.NewReplacer(bracketedMinus+" ", "   -", bracketedMinus, "  -").Replace(text))
	for m, from := padding.FindStringSubmatchIndex(text), 0; m != nil; m = padding.FindStringSubmatchIndex(text[from:]) {
		for group := 2; group < len(m); group += 2 {
			for i := m[group]; i < m[group+1]; i++ {
				out[from+i] = ' '
			}
		}
		from += m[1]
	}
	return string(out)
}

// measure matches a unit of weight or volume at the start of a text.
var measure = locale.NewPattern(`(?i)^ ?{measures}(?:[\s.,;:)]|$)`)

// dropFalseAmounts removes the weights, volumes and bracketed conversions from the amounts of an invoice. It returns
// the remaining elements of all. On a receipt, the same letters after an amount are often tax codes.
func (r *Page) dropFalseAmounts(all []Candidate) []Candidate {
	if !r.Type.IsInvoice() {
		return all
	}
	currencies := map[int][]string{} // by row, of the amounts outside brackets
	for _, c := range all {
		if c.Type == doc.Money && (c.Currency != "" || c.Decimals == 2) && !r.isBracketed(c) {
			currencies[c.Row] = append(currencies[c.Row], cmp.Or(c.Currency, r.Hints.Currency))
		}
	}
	return slices.DeleteFunc(all, func(c Candidate) bool {
		if c.Type != doc.Money {
			return false
		}
		if c.Currency == "" {
			return r.isMeasure(c)
		}
		beside := currencies[c.Row]
		if len(beside) == 0 && c.Currency != r.Hints.Currency {
			beside = currencies[c.Row-1]
		}
		return len(beside) > 0 && !slices.Contains(beside, c.Currency) && !slices.Contains(beside, "") && r.isBracketed(c)
	})
}

// isBracketed reports whether c is inside round brackets that open in its cell.
func (r *Page) isBracketed(c Candidate) bool {
	rw := r.Layout.Rows[c.Row]
	text := rw.TextOf(layout.Span{From: rw.CellOf(c.At.From).From, To: c.At.To})
	return strings.Contains(c.Raw, "(") || strings.Count(text, "(") > strings.Count(strings.TrimRight(text, ")"), ")")
}

// isMeasure reports whether a unit of weight or volume follows the number c. The unit may be in the next cell only
// on a row with the label of an amount: in the table of items, it is also the unit of a price.
func (r *Page) isMeasure(c Candidate) bool {
	rw := r.Layout.Rows[c.Row]
	_, rest, _ := strings.Cut(rw.Text[rw.Starts[c.At.From]:], c.Raw)
	if after, apart := strings.CutPrefix(rest, "\t"); apart && slices.ContainsFunc(r.rowLabels[c.Row], func(m LabelMatch) bool {
		return r.Fields[m.Field].Type == doc.Money && m.Sim == 1 && m.At.From == 0
	}) {
		rest = after
	}
	return measure.MatchString(rest)
}
