package statement

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// column is a heading of the table of transactions. Its role is empty if the heading is unknown.
type column struct {
	role role
	box  doc.Box
}

// columns are the headings of a table, from left to right.
type columns []column

const (
	maxColumns = 20
	// maxOffset is how far an amount may stand from the heading of its column, in text heights.
	maxOffset = 4
)

// parseHeader returns the columns of a row that heads a table of transactions, or nil for any other row.
func parseHeader(row *layout.Row) columns {
	if len(row.Cells) < 2 || len(row.Cells) > maxColumns || value.HasDigit(row.Text) {
		return nil
	}
	var out columns
	for _, cell := range row.Cells {
		if r, _ := matchPhrase(row.Tokens[cell.From:cell.To], roleOpening); r != "" { // the labels of a summary
			return nil
		}
		out = append(out, parseHeadings(row, cell)...)
	}
	known := 0
	for i, c := range out {
		if c.role == roleDate && out[:i].has(roleDate) { // the lower line of "Date | Date" may say "valeur"
			out[i].role = roleValueDate
		}
		if c.role != "" {
			known++
		}
	}
	if known < 2 || len(out) > maxColumns || !out.has(roleAmount, roleDebit, roleCredit) {
		return nil
	}
	return out
}

// parseHeadings returns the columns that one cell of a header names. Closely set headings share a cell.
func parseHeadings(row *layout.Row, cell layout.Span) columns {
	var out columns
	for at := cell.From; at < cell.To; {
		r, n := matchPhrase(row.Tokens[at:cell.To], columnRoles...)
		switch last := len(out) - 1; {
		case last >= 0 && n <= 1 && isFiller(row.Tokens[at]) && (n == 0 || out[last].role == roleAmount || out[last].role == roleBalance):
			out[last].box, n = out[last].box.Union(row.Tokens[at].Box), 1 // as in "Betrag in EUR"
		case n > 0 && last >= 0 && r == out[last].role: // "Withdrawals / Debits"
			out[last].box = out[last].box.Union(row.BoxOf(layout.Span{From: at, To: at + n}))
		case n > 0:
			out = append(out, column{r, row.BoxOf(layout.Span{From: at, To: at + n})})
		case last >= 0 && !out[last].role.isMoney():
			out[last].box = out[last].box.Union(row.BoxOf(layout.Span{From: at, To: cell.To}))
			return out
		default: // other text, such as "Debit card"
			return columns{{box: row.BoxOf(cell)}}
		}
		at += n
	}
	return out
}

// has reports whether a column has one of roles.
func (cs columns) has(roles ...role) bool {
	return slices.ContainsFunc(cs, func(c column) bool { return slices.Contains(roles, c.role) })
}

// roleAt returns the role of the column in which a box stands: the column whose heading the box overlaps most, or
// else the nearest column to the left.
func (cs columns) roleAt(b doc.Box) role {
	found, most := role(""), 0
	for _, c := range cs {
		if overlap := min(b[2], c.box[2]) - max(b[0], c.box[0]); overlap > most {
			found, most = c.role, overlap
		} else if most == 0 && c.box[2] <= b[0] {
			found = c.role
		}
	}
	return found
}

// moneyRoleAt returns the role of the money column that holds the amount in a box, or "" if the amount is part of
// a text. height is the text height. An amount that fills its cell may stand somewhat left of its heading.
func (cs columns) moneyRoleAt(b doc.Box, fillsCell bool, height int) role {
	if r := cs.roleAt(b); r.isMoney() {
		return r
	}
	found, nearest := role(""), math.MaxInt
	for _, c := range cs {
		if gap := max(c.box[0]-b[2], b[0]-c.box[2]); fillsCell && c.role.isMoney() && gap < min(nearest, maxOffset*height) {
			found, nearest = c.role, gap
		}
	}
	return found
}
