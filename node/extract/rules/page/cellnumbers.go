package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// A spreadsheet states the number of a cell, and the cell's text always has a decimal point.

// hasCellThousandths reports whether a cell has a number such as 1.125, which only a decimal point reads correctly.
func (o originEvidence) hasCellThousandths() bool {
	return slices.ContainsFunc(o, func(r originRow) bool {
		return slices.ContainsFunc(r.Tokens, func(t layout.Token) bool {
			return t.Number != "" && value.IsAmbiguousAmount(t.Number, value.Hints{})
		})
	})
}

// contradictsCell reports whether the amount c, in the row r, is read from a cell that has another number. The sign is
// not compared, because a format may add one.
func contradictsCell(r *layout.Row, c Candidate, h value.Hints) bool {
	h.Decimal = '.'
	return slices.ContainsFunc(r.Tokens[c.At.From:c.At.To], func(t layout.Token) bool {
		if t.Number == "" {
			return false
		}
		stated, _ := value.ParseMoney(strings.TrimPrefix(t.Number, "-"), h)
		return stated.Value != strings.TrimPrefix(c.Value, "-")
	})
}
