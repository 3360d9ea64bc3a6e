package office

import (
	"fmt"
	"strconv"
	"strings"
)

// maxDataElements limits the elements of an HTML file that is read as data, because its whole tree is in memory.
const maxDataElements = 4_000_000

// ReadHTMLRows calls visit for the rows of each table element in a decoded HTML file. The tables are named by their
// numbers. A cell does not include the tables within it.
func ReadHTMLRows(text string, visit RowVisitor) error {
	if lower := strings.ToLower(text); strings.Count(lower, "<table") > strings.Count(lower, "</table") {
		return fmt.Errorf("%w: a table does not end", ErrDamaged)
	}
	page := &htmlPage{maxElements: maxDataElements, maxText: MaxUnpacked, maxColumns: maxDataColumns, visit: visit}
	if _, err := page.parse(text); err != nil {
		return err
	}
	return page.visitErr
}

// visitRow passes a row of the table with the given index to the visitor.
func (p *htmlPage) visitRow(table int, l Line, row Row) {
	column := 0
	l.Values = make([]Value, 0, min(len(row), maxDataColumns))
	for _, c := range row {
		if v := newValue(c.Blocks, c.hasHiddenText); !v.isEmpty() && column < maxDataColumns {
			v.Column, v.RowsBelow = column, min(c.mergedRows, maxDataRows)-1
			l.Values = append(l.Values, v)
		}
		column += max(c.Span, 1)
	}
	if len(l.Values) > 0 && p.visitErr == nil {
		p.visitErr = p.visit(table, strconv.Itoa(table+1), l)
	}
}
