package structure

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// draft is a table to which further pieces may be added.
type draft struct {
	Table
	frame *frame // of the last piece
	order []int  // for each column, that of the last piece or -1
	above []Row  // the text above the first piece
	words int    // assembler.words at the last row
}

func (d *draft) lastRow() Row { return d.Rows[len(d.Rows)-1] }

// hasFrame reports whether lines can be placed in the columns of d.
func (d *draft) hasFrame() bool {
	return d.frame != nil && len(d.frame.cuts) == slices.Max(d.order)
}

// assembler joins the pieces of tables in reading order.
type assembler struct {
	drafts  []*draft
	open    *draft // received the last piece
	pending []Row  // the text since the last piece, with one cell for each line or stated paragraph
	words   int    // counts the words outside tables, except for running headers and footers
	running runningText
}

func assembleTables(pages []*arrangedPage) []*Table {
	a := assembler{running: findRunningText(pages)}
	joined := -1 // the last page whose first block was added with an earlier page
	for n, page := range pages {
		var lines []line // since the last table
		for i, b := range page.blocks {
			switch {
			case i == 0 && n <= joined:
			case b.Stated && b.Kind == doc.BlockTable:
				blocks := collectContinued(page.blocks[i:], pages[n+1:])
				joined = n + len(blocks) - 1
				a.addRows(readStatedRows(blocks, n), nil)
			case b.Stated:
				a.addPending(Row{Page: n, Cells: []TableCell{newTableCell(b.Rows[0][0], n)}, level: b.Level})
			case b.Kind == doc.BlockTable:
				a.addLines(lines, page.sheet, n)
				a.addFrame(newFrame(b.origin.grid, page.sheet, n))
				lines = nil
			default:
				lines = append(lines, b.origin.lines...)
			}
		}
		a.addLines(lines, page.sheet, n)
	}
	return a.finish()
}

func (a *assembler) finish() (tables []*Table) {
	for _, d := range a.drafts {
		if d.HasHeadings() || slices.ContainsFunc(d.Rows, Row.isDivided) {
			tables = append(tables, d.finish())
		}
	}
	return tables
}

// collectContinued returns the first of blocks, and the blocks of later pages that the file states to continue it.
func collectContinued(blocks []Block, later []*arrangedPage) []Block {
	parts := []Block{blocks[0]}
	for _, page := range later {
		if len(blocks) > 1 || len(page.blocks) == 0 || !page.blocks[0].Stated || !page.blocks[0].Continues(parts[0]) {
			break
		}
		parts, blocks = append(parts, page.blocks[0]), page.blocks
	}
	return parts
}

func (a *assembler) addPending(r Row) {
	if r.Cells, r.isOutside = []TableCell{r.firstCell()}, true; !value.HasAlnum(r.Text()) {
		return
	}
	if r.lines != nil && isPageNumber(r.Text()) {
		return
	}
	if a.pending = append(a.pending, r); !a.running.has(r) {
		a.words += value.CountWords(r.Text())
	}
}

// isWithinReach reports whether so little text has followed d that it may continue on the given page.
func (a *assembler) isWithinReach(d *draft, page int) bool {
	const maxWordsOnPage, maxWordsAtBreak = 30, 80
	pages, words := page-d.lastRow().Page, a.words-d.words
	return pages <= 0 && words <= maxWordsOnPage || pages == 1 && words <= maxWordsAtBreak
}

// adjoins reports whether only group headings or a page break are between the inferred table d and r.
func (a *assembler) adjoins(d *draft, r Row) bool {
	between := filter(a.pending, func(o Row) bool { return o.Page == r.Page && !a.running.has(o) })
	if last := d.lastRow(); last.Page == r.Page {
		s := d.frame.sheet
		reach := s.maxRowDistance(last.lines[0].parts(s.cellGap), r.lines[0].parts(s.cellGap))
		if gap := r.top() - last.bottom(); gap < 0 || gap > reach*(len(between)+1) {
			return false
		}
	}
	return len(between) <= maxGroupDepth && !slices.ContainsFunc(between, func(o Row) bool {
		return o.lines != nil && len(o.lines[0].parts(d.frame.sheet.wideGap)) >= MinCells // another header
	})
}

// addRows adds the rows of a table block. f is nil if the file states them.
func (a *assembler) addRows(rows []Row, f *frame) {
	for i, p := range dividePieces(rows, f) {
		for _, r := range p.lead {
			a.addPending(r)
		}
		if f != nil {
			a.pending = p.adoptHeadings(p.adoptFirstLine(p.adoptUprightHeadings(a.pending)))
		}
		p.nameColumns(len(rows[0].Cells))
		for _, part := range p.divideSideways() {
			part.isWithinBlock = i > 0
			a.addPiece(part)
		}
	}
}

func (a *assembler) addPiece(p *piece) {
	const maxInterrupting = 6 // tables in the header and footer of a page
	rows, page := slices.Concat(p.header, p.body), p.firstRow().Page
	hasCaption := slices.ContainsFunc(a.pending, func(r Row) bool { return isCaption(r.Text()) && !a.running.has(r) })
	for _, d := range slices.Backward(a.drafts[max(0, len(a.drafts)-maxInterrupting):]) {
		isInterrupted := d != a.open && (d.Stated || d.lastRow().Page == page)
		isApart := (d.Stated || d.lastRow().Page == page) && len(a.pending) > maxGroupDepth+1
		isNear := !hasCaption && !isInterrupted && !isApart && a.isWithinReach(d, page)
		if !isNear || d.Stated != (p.frame == nil) || d.isCopy(p) {
			continue
		}
		if order := matchColumns(d.Columns, p.columns); order != nil {
			d.frame, d.order = p.frame, order
			a.extend(d, selectColumns(rows, order))
			return
		}
		if fitted := a.fitPiece(d, p); fitted != nil {
			a.extend(d, fitted)
			return
		}
	}
	d := &draft{frame: p.frame, above: a.pending, words: a.words}
	d.Table = Table{Columns: p.columns, Rows: rows, Stated: p.frame == nil, Ruled: p.frame != nil && p.frame.isRuled}
	for k := range p.columns {
		d.order = append(d.order, k)
	}
	if a.open != nil && a.mayContinue(a.open, p) {
		d.MayContinue = &a.open.Table
	}
	a.drafts, a.open, a.pending = append(a.drafts, d), d, nil
}

// isOpen reports whether only tables that are as small as a page's header or footer have followed d.
func (a *assembler) isOpen(d *draft) bool {
	return d == a.open || len(d.Rows) > sampleRows && len(a.open.Rows) <= MinCells
}

// hasEnded reports whether the only total of d is at its end, before the given page.
func (a *assembler) hasEnded(d *draft, page int) bool {
	isFinal := func(r Row) bool {
		label := strings.TrimRightFunc(r.Text(), func(c rune) bool { return !unicode.IsLetter(c) })
		return r.Page < page && r.Kind != RowHeader && locale.Is("sums", label)
	}
	isSection := func(r Row) bool { return !r.isDivided() || isFinal(r) }
	return (isFinal(d.lastRow()) || slices.ContainsFunc(a.pending, isFinal)) &&
		!slices.ContainsFunc(d.Rows[:len(d.Rows)-1], isSection)
}

// isCopy reports whether p repeats all of d on a later page, as a letterhead does.
func (d *draft) isCopy(p *piece) bool {
	return d.lastRow().Page < p.firstRow().Page && len(d.Rows) == len(p.header)+len(p.body) && len(d.Rows) < sampleRows &&
		slices.EqualFunc(d.Rows[len(p.header):], p.body, Row.hasSameText)
}

// matchColumns returns for each of columns the one of other with the same heading, or nil if the headings differ. A
// column without a heading may be missing from other.
func matchColumns(columns, other []Column) (order []int) {
	free := map[string][]int{}
	for k, c := range other {
		free[c.key()] = append(free[c.key()], k)
	}
	if len(free[""]) == len(other) {
		return nil
	}
	for _, c := range columns {
		switch key := c.key(); {
		case len(free[key]) > 0:
			order, free[key] = append(order, free[key][0]), free[key][1:]
		case key == "":
			order = append(order, -1)
		default:
			return nil
		}
	}
	if count(order, func(k int) bool { return k >= 0 }) < len(other) {
		return nil
	}
	return order
}

// fitPiece returns the rows of p in the columns of d, or nil unless their positions and content continue d.
func (a *assembler) fitPiece(d *draft, p *piece) []Row {
	first, rows := p.firstRow(), slices.Concat(p.header, p.body)
	repeatsHeader := !d.Stated && len(p.header) > 0 && !slices.ContainsFunc(p.header, func(r Row) bool {
		return count(r.lines, d.hasHeaderLine) < len(r.lines)
	})
	if !repeatsHeader {
		isEntry := len(p.header) == 1 && len(a.pending) == 0 && isPlainEntry(first, d.Rows[0], d.Rows, p.body)
		hasOwnHeader := len(p.header) > 0 && (p.isHeaderCertain && !isEntry || d.Stated)
		if hasOwnHeader || !a.isOpen(d) || a.hasEnded(d, first.Page) || !d.Stated && !a.adjoins(d, first) {
			return nil
		}
		for i := range p.header {
			rows[i].Kind = RowData
		}
	}
	f := p.frame
	if len(p.columns) != slices.Max(d.order)+1 || f != nil && !f.hasColumnsOf(d.frame) {
		if !d.hasFrame() || !layout.InColumn(f.box, d.frame.box) {
			return nil
		}
		if f = d.frame.on(f.sheet, f.page); !f.replaceRows(rows) {
			return nil
		}
	}
	rows = selectColumns(rows, d.order)
	known, sample := newProfile(lastRows(d.Rows), len(d.Columns)), filter(firstRows(rows), Row.isDivided)
	fits := func(r Row) bool { return (known.rows == 0 || known.accepts(r)) && (f == p.frame || d.isAligned(r)) }
	if !repeatsHeader && 2*count(sample, fits) <= len(sample) {
		return nil
	}
	d.frame = f
	return rows
}

// hasColumnsOf reports whether each column of f overlaps the same column of other.
func (f *frame) hasColumnsOf(other *frame) bool {
	if len(f.cuts) != len(other.cuts) {
		return false
	}
	edges := func(f *frame) cuts { return slices.Concat(cuts{f.box[0]}, f.cuts, cuts{f.box[2]}) }
	a, b := edges(f), edges(other)
	for k := 1; k < len(a); k++ {
		if min(a[k], b[k])-max(a[k-1], b[k-1]) < min(a[k]-a[k-1], b[k]-b[k-1])/2 {
			return false
		}
	}
	return true
}

// replaceRows distributes rows over the columns of f, and reports whether nearly all of them fit.
func (f *frame) replaceRows(rows []Row) bool {
	misfits := 0
	for i, r := range rows {
		placed, fits := f.placeLines(r.lines)
		if i > 0 {
			placed.restoreMergedCells(r, rows[i-1])
		}
		if rows[i].Cells = placed.Cells; r.isData() && r.isDivided() && (!fits || placed.countFilled() < r.countFilled()) {
			misfits++
		}
	}
	return 5*misfits < len(rows)
}

// extend appends to d the pending text that belongs to it, and rows.
func (a *assembler) extend(d *draft, rows []Row) {
	d.continueMergedCells(rows)
	last := d.lastRow()
	for _, r := range widenRows(a.pending, len(d.Columns)) {
		if !d.Stated && r.Page < rows[0].Page { // only text directly below the table is not a footer
			if d != a.open || r.lines == nil || r.top()-last.bottom() > d.frame.sheet.ems(3) {
				continue
			}
			last = r
		}
		if !a.running.repeats(r) && (d.Stated || r.lines != nil) {
			d.Rows = append(d.Rows, r)
		}
	}
	d.Rows, d.words = append(d.Rows, rows...), a.words
	a.open, a.pending = d, nil
}

// widenRows returns rows of one cell with the given number of cells.
func widenRows(rows []Row, width int) []Row {
	return selectColumns(rows, append([]int{0}, slices.Repeat([]int{-1}, width-1)...))
}

var numberedCaption = pattern.New(`(?i)^(?:tab(?:le|elle|leau|ella|la|el)?|exhibit)\.? ?\pL?\.?\d`)

// isCaption reports whether text is the caption of a new table.
func isCaption(text string) bool {
	return numberedCaption.MatchString(text) && !locale.Has("continued", text)
}
