package structure

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// piece is a run of rows with at most one header. A table consists of one or more pieces.
type piece struct {
	lead, header, body []Row // lead holds the titles above the header
	columns            []Column
	// isHeaderCertain is false if only its position distinguishes the header from data.
	isHeaderCertain bool
	isWithinBlock   bool   // another piece of the same block precedes it
	frame           *frame // nil if the file states the cells
}

// readStatedRows returns the rows of a table that the file states. blocks holds its part of each page, from firstPage.
func readStatedRows(blocks []Block, firstPage int) (rows []Row) {
	for n, b := range blocks {
		stated := b.origin.stated
		for i, cells := range b.Rows {
			r := Row{Page: firstPage + n, Cells: make([]TableCell, len(cells))}
			r.isAfterBlank = slices.Contains(stated.AfterBlank, i)
			for k, c := range cells {
				r.Cells[k] = newTableCell(c, r.Page)
			}
			for k, c := range stated.Rows[i] {
				r.Cells[k].addStated(c)
			}
			if i < stated.HeaderRows {
				r.Kind = RowHeader
			}
			if i > 0 || n == 0 || !stated.ContinuesRow {
				rows = append(rows, r)
				continue
			}
			for k, c := range r.Cells {
				rows[len(rows)-1].Cells[k].appendPart(c)
			}
		}
	}
	repeatMergedCells(rows)
	for i := 1; i < len(rows); i++ {
		rows[i].isAfterBlank = rows[i].isAfterBlank || rows[i-1].isBlank()
	}
	return slices.DeleteFunc(rows, Row.isBlank)
}

func (r Row) isBlank() bool {
	return !slices.ContainsFunc(r.Cells, func(c TableCell) bool { return c.isFilled() && !c.isRepeated })
}

// addStated sets the number and the extent that the file states for c.
func (c *TableCell) addStated(stated doc.BlockCell) {
	if stated.LaterRows > 0 {
		c.Rows = max(c.Rows, 1) + stated.LaterRows
	}
	if c.Number = stated.Number; c.Number != "" || !c.isFilled() {
		return
	}
	for _, w := range c.Words() { // a cached reading may have the number only there
		c.Number = cmp.Or(c.Number, w.Number)
	}
}

// repeatMergedCells copies each cell that is merged over several rows into these rows.
func repeatMergedCells(rows []Row) {
	for i, r := range rows {
		for k, c := range r.Cells {
			if c.isRepeated || !c.isFilled() {
				continue
			}
			c.isRepeated = true
			for n := 1; n < c.Rows && i+n < len(rows) && !rows[i+n].Cells[k].isFilled(); n++ {
				rows[i+n].Cells[k] = c
			}
		}
	}
}

// dividePieces divides rows at each header.
func dividePieces(rows []Row, f *frame) (pieces []*piece) {
	p, widest := &piece{frame: f}, 0
	for i := 0; i < len(rows); {
		if n := len(p.header); n > 0 && slices.EqualFunc(p.header, rows[i:min(i+n, len(rows))], Row.hasSameText) {
			p.body, i = append(p.body, markHeader(rows[i:i+n])...), i+n
			continue
		}
		n, isCertain := p.countHeaderRows(rows[i:], widest)
		if n == 0 {
			p.body, widest, i = append(p.body, rows[i]), max(widest, rows[i].countFilled()), i+1
			continue
		}
		next := &piece{frame: f, lead: p.cutTitles(rows[i]), header: rows[i : i+n], isHeaderCertain: isCertain}
		if last := len(next.lead) - 1; last >= 0 && isUpperHeading(next.lead[last], rows[i]) {
			next.lead, next.header = next.lead[:last], rows[i-1:i+n]
		} else if last < 0 && p.cutUpperHeadings(rows[i]) {
			next.header = rows[i-1 : i+n]
		}
		pieces, p, widest, i = append(pieces, p), next, 0, i+n
		for _, r := range markHeader(p.header) {
			widest = max(widest, r.countFilled())
		}
	}
	return filter(append(pieces, p), func(p *piece) bool { return len(p.header)+len(p.body) > 0 })
}

func markHeader(rows []Row) []Row {
	for i := range rows {
		rows[i].Kind = RowHeader
	}
	return rows
}

// cutTitles removes the last rows of p that are titles above the next header, and returns them.
func (p *piece) cutTitles(header Row) (titles []Row) {
	from := len(p.body)
	for from > 0 && !p.body[from-1].isDivided() {
		from--
	}
	if len(p.header) > 0 {
		if n := slices.IndexFunc(p.body[from:], func(r Row) bool { return r.isAfterBlank }); n >= 0 {
			from += n
		} else if header.isAfterBlank {
			return nil
		}
	}
	p.body, titles = p.body[:from], p.body[from:]
	return titles
}

// selectColumns returns rows with the given columns, where -1 is an empty one. Rows without text are left out.
func selectColumns(rows []Row, columns []int) (selected []Row) {
	for _, r := range rows {
		cells := make([]TableCell, len(columns))
		for k, from := range columns {
			if cells[k].Page = r.Page; from >= 0 {
				cells[k] = r.Cells[from]
			}
		}
		if r.Cells = cells; !r.isBlank() {
			selected = append(selected, r)
		}
	}
	return selected
}

// divideSideways returns the tables that stand side by side in p, without their empty columns. They are separate if an
// empty column is between them and their rows do not match, or if they have the same headings.
func (p *piece) divideSideways() (pieces []*piece) {
	var used []int
	for k, c := range p.columns {
		if len(c.Headings) > 0 || slices.ContainsFunc(p.body, func(r Row) bool { return r.Cells[k].isFilled() }) {
			used = append(used, k)
		}
	}
	parts := split(used, func(a, b int) bool { return b > a+1 })
	if n := p.findRepetition(used); n > 0 {
		parts = slices.Collect(slices.Chunk(used, n))
	} else if p.frame != nil || len(used) == len(p.columns) {
		return []*piece{p}
	} else if !p.areSeparateTables(parts) {
		parts = [][]int{used}
	}
	for _, columns := range parts {
		part := &piece{header: selectColumns(p.header, columns), body: selectColumns(p.body, columns), isHeaderCertain: true}
		for _, k := range columns {
			part.columns = append(part.columns, p.columns[k])
		}
		part.frame = p.frame
		pieces = append(pieces, part)
	}
	return filter(pieces, func(p *piece) bool { return len(p.header)+len(p.body) > 0 })
}

// findRepetition returns the number of columns, at least two, after which all headings repeat, or 0.
func (p *piece) findRepetition(columns []int) int {
	isSame := func(a, b int) bool { return p.columns[a].key() != "" && p.columns[a].key() == p.columns[b].key() }
	for n := 2; 2*n <= len(columns) && !isSame(columns[0], columns[1]); n++ {
		if len(columns)%n == 0 && slices.EqualFunc(columns[n:], columns[:len(columns)-n], isSame) {
			return n
		}
	}
	return 0
}

// areSeparateTables reports whether each of parts has several columns that begin with names, and one part ends early.
func (p *piece) areSeparateTables(parts [][]int) bool {
	if len(parts) < 2 || len(p.header) == 0 {
		return false
	}
	body := newProfile(p.body, len(p.columns))
	var lengths []int
	for _, columns := range parts {
		if len(columns) < 2 || body.columns[columns[0]].isNumeric() {
			return false
		}
		rows := selectColumns(p.body, columns)
		if len(selectColumns(p.body[:len(rows)], columns)) < len(rows) {
			return false
		}
		lengths = append(lengths, count(selectColumns(p.body, columns[:1]), Row.isData))
	}
	return slices.Max(lengths)-slices.Min(lengths) > 1
}

// key returns the form in which headings are compared.
func (c Column) key() string { return cmp.Or(value.Squash(c.Heading()), c.Heading()) }
