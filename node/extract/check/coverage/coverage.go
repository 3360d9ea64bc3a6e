// Package coverage checks a finished table against its pages. Each word inside the table must belong to a returned
// cell, a heading, a total, another field or a column that was not requested.
//
// The check sees only the words and the places of the returned cells, so it works in the same way for every reader.
// Package structure identifies headings and totals.
package coverage

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// Document holds the straightened pages against which tables are checked.
type Document struct {
	text      *layout.Text
	transform layout.Transform
	tables    *structure.TableSet
	strips    map[strip][]*layout.Row

	handwriting [][]doc.Box // the handwritten words, by page index
}

// strip is a horizontal band of the page with the given number, by which lines are indexed.
type strip struct{ page, number int }

const stripHeight = 32 // in pixels

// NewDocument prepares the original pages of a document.
func NewDocument(pages []doc.Page) *Document {
	reading, transform := layout.Deskew(doc.Reading{Pages: pages})
	d := FromText(layout.Arrange(reading))
	d.transform = transform
	return d
}

// FromText prepares pages that are already straightened and arranged. All places are then those of text.
func FromText(text *layout.Text) *Document {
	d := &Document{text: text, tables: structure.FindTables(text), strips: map[strip][]*layout.Row{}}
	d.handwriting = findHandwriting(text.Pages)
	for _, row := range d.text.Rows {
		for n := row.Box[1] / stripHeight; n <= row.Box[3]/stripHeight; n++ {
			at := strip{d.pageNumber(row.Page), n}
			d.strips[at] = append(d.strips[at], row)
		}
	}
	return d
}

func (d *Document) pageNumber(index int) int { return cmp.Or(d.text.Pages[index].Number, index+1) }

// Finding is printed text and its place on the original page.
type Finding struct {
	doc.Place
	Text string

	// The other fields are set only for a whole row or line.
	Line      int  // the index of its first line in the text
	Cells     int  // the number of the table's usual columns in which it has a like value
	IsPartial bool // it lacks cells that all returned rows have, so it may be another kind of record

	// These fields are set only in Report.Nearby.
	Columns  int  // the number of phrases of any kind in returned columns
	IsWithin bool // the line is between two records, touches a record, or is a data row of the printed table
	IsAtEnd  bool // the line stands where a record before the first or after the last would be
}

func (d *Document) newFinding(page int, box doc.Box, text string) Finding {
	return Finding{Place: d.transform.ToOriginal(doc.Place{Page: d.pageNumber(page), Box: box}), Text: value.Tidy(text)}
}

// Report lists what a table does not account for.
type Report struct {
	// Rows holds the printed records that the table lacks. For a table without rows, these are all unread records.
	Rows []Finding
	// Words holds the left-over text in returned columns, and the cells that are printed in another row or column.
	Words []Finding
	// TextRows holds the returned rows that have only text, among rows with figures.
	TextRows []Finding
	// Columns holds the first cell of each unread column that could fill an empty column of the table.
	Columns []Finding
	// Skipped holds the rows near the table that are probably totals or a summary. They are no cause for doubt.
	Skipped []Finding
	// Nearby holds each line without a record that is in or near the table and has text in its columns, even a total or
	// a note. These lines are no cause for doubt, but a caller may require an explanation before it accepts the table.
	Nearby []Finding

	isEmpty bool // the table has no rows
}

// IsComplete reports whether the table accounts for all of its words.
func (r Report) IsComplete() bool {
	return len(r.Rows)+len(r.Words)+len(r.TextRows)+len(r.Columns) == 0
}

// Findings returns the findings that the warning with the given code reports.
func (r Report) Findings(code doc.WarningCode) []Finding {
	if r.isEmpty { // the printed table may have another subject, so the result is doubtful rather than incomplete
		r.Rows, r.Words = nil, r.Rows
	}
	return map[doc.WarningCode][]Finding{
		doc.WarnRowsOmitted: r.Rows, doc.WarnTextOmitted: r.Words, doc.WarnRowsWithoutFigures: r.TextRows,
		doc.WarnColumnsUnread: r.Columns, doc.WarnRowsSkipped: r.Skipped,
	}[code]
}

// Warnings returns one warning about the named table for each kind of finding.
func (r Report) Warnings(table string) (warnings []doc.Warning) {
	const maxQuoteLength = 80
	for _, code := range []doc.WarningCode{
		doc.WarnRowsOmitted, doc.WarnTextOmitted, doc.WarnRowsWithoutFigures, doc.WarnColumnsUnread, doc.WarnRowsSkipped,
	} {
		if found := r.Findings(code); len(found) > 0 {
			quote := []rune(found[0].Text)
			quote = quote[:min(len(quote), maxQuoteLength)]
			warnings = append(warnings, doc.NewWarning(code, table, len(found), found[0].Page, string(quote)))
		}
	}
	return warnings
}

// checker holds the state of one check.
type checker struct {
	*Document
	spec    doc.FieldSpec
	report  Report
	lines   []*line // one for each row of the text
	records []*record
	filled  map[string]bool // the names of the columns that have a cell
	labels  map[string]bool // of the requested columns, normalised

	// The printed tables, rows and columns from which cells were returned.
	ownTables   map[*structure.Table]bool
	ownRows     map[*structure.Row]bool
	ownColumns  map[*structure.Column]bool
	hasHeadings bool // a table in ownTables has headings
	// otherTables holds the printed tables from which another list has cells.
	otherTables map[*structure.Table]bool
	reported    map[*structure.Row]bool
	linesOf     map[*structure.Row][]*line // the lines with left-over words
}

// Check compares table, which spec defines and which may have no rows, with the pages. fields holds the document's
// values, which account for their own words. The report is empty if the table has rows, but none is on a page.
func (d *Document) Check(spec doc.FieldSpec, table doc.Field, fields []doc.Field) Report {
	c := &checker{
		Document: d, spec: spec, labels: labelsOf(spec), filled: map[string]bool{}, reported: map[*structure.Row]bool{},
		ownTables: map[*structure.Table]bool{}, otherTables: map[*structure.Table]bool{},
		ownRows: map[*structure.Row]bool{}, ownColumns: map[*structure.Column]bool{}, linesOf: map[*structure.Row][]*line{},
	}
	c.markWords(table, fields)
	if c.report.isEmpty = len(table.Rows) == 0; c.report.isEmpty {
		c.checkEmptyList()
		return c.report
	}
	blocks := c.findBlocks()
	c.checkLines(blocks)
	for _, b := range blocks {
		c.checkPlacement(b)
		c.checkUnreadColumns(b)
	}
	c.checkSparseRows()
	c.checkSimilarTables()
	slices.SortStableFunc(c.report.Rows, func(a, b Finding) int { return a.Page - b.Page })
	return c.report
}

func count[T any](list []T, match func(T) bool) (n int) {
	for _, x := range list {
		if match(x) {
			n++
		}
	}
	return n
}
