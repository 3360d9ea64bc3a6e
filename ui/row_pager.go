package ui

import "html/template"

// RowPager describes a long table, of which the document page shows one range of rows at a time.
type RowPager struct {
	Total   int // rows in the whole table
	Ranges  []RowRange
	Current int // index of the range that is shown
	// Values is a JSON array of the rows of each range, from which the editor completes a correction. A row has a
	// string or null for each column. Values is empty on a read-only page.
	Values string
}

// RowRange is a run of consecutive rows, counted from 1.
type RowRange struct {
	First, Last int
	Doubts      int // rows with a doubtful cell
	Link        template.URL
}

// Shown returns the range that is shown.
func (p RowPager) Shown() RowRange { return p.Ranges[p.Current] }

// Doubts returns the number of rows with a doubtful cell in the whole table.
func (p RowPager) Doubts() (n int) {
	for _, r := range p.Ranges {
		n += r.Doubts
	}
	return n
}

// RowCount returns the number of rows, including the rows that are not shown.
func (t EditableTable) RowCount() int {
	if t.Pager != nil {
		return t.Pager.Total
	}
	return len(t.Rows)
}

// IsMarked reports whether the row with the given index is highlighted as a doubtful row of a long table.
func (t EditableTable) IsMarked(row int) bool { return t.Pager != nil && t.Doubted[row] }
