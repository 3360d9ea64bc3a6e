package grid

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file reads tables whose cells are separated only by spaces, so that they do not stand below their headings.

// IsSpaced reports whether the cells of rows follow each other in the order of the columns, without being aligned. Most
// entries must have a value for every column. Their cells must also be as far apart as the headings, or leave no room
// for a straight edge between two columns.
func (h *Header) IsSpaced(rows []*layout.Row, isEntry func(*layout.Row) bool) bool {
	entries, complete, even := 0, 0, 0
	extents := make([]doc.Box, len(h.Columns))
	for _, row := range rows {
		if !isEntry(row) {
			continue
		}
		entries++
		spans := h.splitByOrder(row)
		if spans == nil {
			continue
		}
		if complete++; h.hasGapsOfHeadings(row, spans) {
			even++
		}
		if slices.Equal(spans, row.Cells) {
			for k, at := range spans {
				extents[k] = extents[k].Union(row.BoxOf(at))
			}
		}
	}
	isRagged := false
	for k := 1; k < len(extents); k++ {
		isRagged = isRagged || extents[k][0] < extents[k-1][2]
	}
	return complete > 0 && 3*complete >= 2*entries && (even == complete || isRagged)
}

// hasGapsOfHeadings reports whether the gaps between the spans of row and between the headings are all alike.
func (h *Header) hasGapsOfHeadings(row *layout.Row, spans []layout.Span) bool {
	gaps := slices.Clone(h.gaps)
	for _, at := range spans[1:] {
		gaps = append(gaps, row.Tokens[at.From].Box[0]-row.Tokens[at.From-1].Box[2])
	}
	return len(h.gaps) > 0 && slices.Max(gaps)-slices.Min(gaps) <= h.height()*2/3
}

// splitByOrder returns the tokens of row for each column, or nil unless every column gets a value of its type. If row
// does not have one cell for each column, the columns around the first text take one value each.
func (h *Header) splitByOrder(row *layout.Row) []layout.Span {
	if len(h.Columns) < 2 {
		return nil
	}
	spans := row.Cells
	if len(spans) != len(h.Columns) {
		spans = h.splitAroundText(row)
	}
	for k, at := range spans {
		if !h.fitsColumn(k, row.TextOf(at)) {
			return nil
		}
	}
	return spans
}

// splitAroundText takes one value for each column from both ends of row, and leaves the rest to the first column of
// text. It returns nil if row has too few words.
func (h *Header) splitAroundText(row *layout.Row) []layout.Span {
	spans, from, to, text := make([]layout.Span, len(h.Columns)), 0, len(row.Tokens), 0
	for ; text < len(h.Columns) && (!h.holdsText(text) || h.Columns[text].Names["unit"] > 0); text++ {
		if from >= to {
			return nil
		}
		spans[text] = layout.Span{From: from, To: from + h.leadingLength(row, from, text)}
		from = spans[text].To
	}
	for k := len(h.Columns) - 1; k > text && from < to; k-- {
		spans[k] = layout.Span{From: to - 1, To: to}
		if h.holdsFigures(k) && to-2 > from &&
			(!value.HasDigit(row.Tokens[to-1].Text) || isCurrencySign(row.Tokens[to-2].Text) && h.finder.hints.Decimal != ',') {
			spans[k].From-- // with its currency or unit
		}
		to = spans[k].From
	}
	if text == len(h.Columns) || from >= to {
		return nil
	}
	spans[text] = layout.Span{From: from, To: to}
	return spans
}

// leadingLength returns the number of tokens that the value of column k takes at token i of row. A date may have several.
func (h *Header) leadingLength(row *layout.Row, i, k int) int {
	const maxDateTokens = 3
	for n := 2; h.typeOf(k) == doc.Date && n <= min(maxDateTokens, len(row.Tokens)-i); n++ {
		text := row.TextOf(layout.Span{From: i, To: i + n})
		if dates := value.FindDates(text, h.finder.hints); len(dates) > 0 && dates[0].Start == 0 && dates[0].End == len(text) {
			return n
		}
	}
	return 1
}

func isCurrencySign(s string) bool {
	found := value.FindCurrencies(s+" 1", value.Hints{})
	return !value.HasDigit(s) && len(found) == 1 && found[0].Start == 0 && found[0].End == len(s)
}

// fitsColumn reports whether text can be the value of column k.
func (h *Header) fitsColumn(k int, text string) bool {
	const maxUnitLetters = 6
	switch digits, letters := value.Counts(text); {
	case h.holdsFigures(k):
		return digits > 0 && letters <= maxUnitLetters && len(value.NumberSpans(text)) == 1
	case h.holdsText(k):
		return letters > 0
	case h.typeOf(k) == doc.Date:
		return digits > 0
	}
	return true
}
