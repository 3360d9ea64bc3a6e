package sums

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/rules/page"
	"github.com/recto-edge/recto/node/doc"
)

// IsOneOfSeveralRows reports whether the amount c stands in a table row that has neighbours of the same shape, and does
// not sum them up. It needs no recognised table of line items.
//
// Deprecated: Extraction no longer calls it. It remains because a supported package exposes Reader.
func (r *Reader) IsOneOfSeveralRows(c page.Candidate) bool {
	rows := r.page.Layout.Rows
	columns := r.page.AmountsOn(rows[c.Row])
	if columns < 2 || locale.Has("sums", rows[c.Row].Text) {
		return false
	}
	amountIn := func(row int) int64 {
		if row < 0 || row >= len(rows) || rows[row].Page != c.Page || r.page.AmountsOn(rows[row]) != columns || locale.Has("sums", rows[row].Text) {
			return 0
		}
		on := r.page.CandidatesOnRow(row, doc.Money)
		i := slices.IndexFunc(on, func(o page.Candidate) bool {
			return o.Box[0] < c.Box[2] && c.Box[0] < o.Box[2] && o.Decimals == c.Decimals
		})
		if i < 0 {
			return 0
		}
		return on[i].Minor()
	}
	var above int64
	for row := c.Row - 1; amountIn(row) != 0; row-- {
		above += amountIn(row)
	}
	if above == c.Minor() && !isRepeatedRow(rows[c.Row-min(1, c.Row)], rows[c.Row]) {
		return false // a row of totals under a label that no locale has
	}
	return above != 0 || amountIn(c.Row+1) != 0
}

// isRepeatedRow reports whether two rows have the same words, apart from a row number or a date.
func isRepeatedRow(a, b *layout.Row) bool {
	words := func(row *layout.Row) (out []string) {
		for _, t := range row.Tokens {
			if !value.HasDigit(t.Text) {
				out = append(out, t.Text)
			}
		}
		return out
	}
	return slices.Equal(words(a), words(b))
}
