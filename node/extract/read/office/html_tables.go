package office

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"github.com/recto-edge/recto/node/doc"
)

// convertTable appends the captions of the table e and the table, without its empty and hidden rows.
func (w *htmlConverter) convertTable(e element) {
	var t Block
	var footer []element
	spanned, number, index := map[int]int{}, 0, w.tables
	w.tables++
	addRow := func(tr element, inHead bool) {
		row, onlyHeadings := w.convertRow(tr, spanned)
		if number++; w.visit != nil {
			w.visitRow(index, Line{Number: number, Hidden: tr.isHiddenRow}, row)
		} else if hasText(row) {
			if (inHead || onlyHeadings && len(row) > 1) && t.HeaderRows == len(t.Rows) {
				t.HeaderRows++
			}
			t.Rows, t.rowNumbers = append(t.Rows, row), append(t.rowNumbers, number)
		}
	}
	for k := range w.children(e) {
		switch {
		case k.Type != html.ElementNode:
		case k.Data == "caption":
			w.convertBlock(k)
		case k.Data == "tr":
			addRow(k, false)
		case k.Data == "tfoot": // it is displayed last, wherever it stands
			footer = slices.AppendSeq(footer, w.children(k))
		case k.Data == "thead" || k.Data == "tbody":
			for tr := range w.children(k) {
				if tr.Type == html.ElementNode {
					addRow(tr, k.Data == "thead")
				}
			}
			clear(spanned)
		}
	}
	for _, tr := range footer {
		if tr.Type == html.ElementNode {
			addRow(tr, false)
		}
	}
	if len(t.Rows) > maxRows {
		t = overLimit(errRows)
	}
	if len(t.Rows) > 0 || t.exceeded != nil {
		w.out = append(w.out, t)
	}
}

// convertRow converts the table row e. spanned holds, by column, the number of rows that cells above still cover.
// onlyHeadings reports that the row has text only in th elements.
func (w *htmlConverter) convertRow(e element, spanned map[int]int) (row Row, onlyHeadings bool) {
	column, onlyHeadings := 0, true
	for c := range w.children(e) {
		if c.Type != html.ElementNode || c.Data != "td" && c.Data != "th" {
			continue
		}
		for ; spanned[column] > 0; column++ {
			row = append(row, Cell{})
		}
		columns, _ := strconv.Atoi(cmp.Or(c.attribute("colspan"), "0")) // an error would allocate
		rows, _ := strconv.Atoi(cmp.Or(c.attribute("rowspan"), "0"))
		columns = min(max(columns, 1), w.maxColumns)
		hiddenWords := w.hiddenWords
		blocks := applyCellAlignment(w.convert(c, (*htmlConverter).convertContent), c)
		row = append(row, Cell{Blocks: blocks, Span: columns, mergedColumns: columns, mergedRows: rows, hasHiddenText: w.hiddenWords > hiddenWords})
		onlyHeadings = onlyHeadings && (c.Data == "th" || len(blocks) == 0)
		for end := column + columns; column < end; column++ {
			if rows > 1 && column < w.maxColumns {
				spanned[column] = rows
			}
		}
	}
	for column := range spanned {
		spanned[column]--
	}
	return row, onlyHeadings
}

// applyCellAlignment sets the alignment of the paragraphs in blocks to that of the HTML cell, and returns blocks.
func applyCellAlignment(blocks []Block, cell element) []Block {
	align := map[string]Align{"right": Right, "center": Centre}[cell.attribute("align")]
	switch style := cell.attribute("style"); {
	case strings.Contains(style, "text-align:right"):
		align = Right
	case strings.Contains(style, "text-align:center"):
		align = Centre
	}
	for i := range blocks {
		if len(blocks[i].Rows) == 0 {
			blocks[i].Align = align
		}
	}
	return blocks
}

// convertContent converts the content of e. The items of a flexbox, a grid or a CSS table become the rows of a table.
func (w *htmlConverter) convertContent(e element) {
	display := strings.TrimPrefix(e.style.Display, "inline-")
	if display != "flex" && display != "grid" && display != "table-row" && display != "table" {
		w.convertChildren(e)
		return
	}
	var items []element
	for k := range w.children(e) {
		if k.Type == html.ElementNode || strings.TrimSpace(k.Data) != "" {
			items = append(items, k)
		}
	}
	isColumn := strings.Contains(e.style.Declared("flex-direction"), "column")
	hasCells := slices.ContainsFunc(items, func(k element) bool { return k.Type == html.ElementNode && k.style.Display == "table-cell" })
	if display == "table" && !hasCells || display == "flex" && (len(items) < 2 || !isColumn && (!e.isBlock() || !spreadsItems(e, items))) {
		gap := e.style.Declared("column-gap")
		w.writeGenerated(e, "before")
		for _, k := range items {
			w.convertNode(k)
			w.separateIf(gap != "" && gap != "0" || k.Type == html.TextNode && strings.HasSuffix(k.Data, " "))
		}
		w.writeGenerated(e, "after")
		return
	}
	w.endParagraph()
	for _, row := range w.arrangeItems(e, display, items) {
		w.appendRow(row)
	}
}

// spreadsItems reports whether the items of a flexbox stand apart, unlike the parts of a word or a price.
func spreadsItems(e element, items []element) bool {
	return strings.HasPrefix(e.style.Declared("justify-content"), "space-") || slices.ContainsFunc(items, func(k element) bool {
		return k.Type == html.ElementNode && (k.isBlock() || k.style.HasWidth())
	})
}

var (
	repeatedTracks = regexp.MustCompile(`repeat\(\s*(\d+|auto-\w+)\s*,([^()]*)\)`)
	otherFunctions = regexp.MustCompile(`\b(?:minmax|fit-content|calc|var)\([^()]*\)`)
	lineNames      = regexp.MustCompile(`\[[^\]]*\]`)
	gridColumn     = regexp.MustCompile(`^(?:(\d+)|span (\d+)|auto)(?:/(?:(-?\d+)|span (\d+)))?`)
)

// countGridColumns returns the number of columns of the grid e, which has the given number of items.
func countGridColumns(e element, items int) int {
	if strings.Contains(e.style.Declared("grid-auto-flow"), "column") {
		return min(items, maxColumns)
	}
	tracks := otherFunctions.ReplaceAllString(lineNames.ReplaceAllString(e.style.Declared("grid-template-columns"), " "), " track ")
	count := len(strings.Fields(repeatedTracks.ReplaceAllString(tracks, " ")))
	for _, m := range repeatedTracks.FindAllStringSubmatch(tracks, -1) {
		times, _ := strconv.Atoi(m[1]) // 0 if the count depends on the width
		count += min(times, maxColumns) * len(strings.Fields(m[2]))
	}
	return min(max(count, 1), maxColumns)
}

// placeInGrid returns the 0-based column at which the item e of a grid begins, or -1 for the next free column, and the
// number of its columns.
func placeInGrid(e element, columns int) (start, span int) {
	m := gridColumn.FindStringSubmatch(e.style.Declared("grid-column"))
	if m == nil || e.Type != html.ElementNode {
		return -1, 1
	}
	var n [4]int
	for i := range n {
		n[i], _ = strconv.Atoi(m[i+1]) // 0 for an omitted number
	}
	if n[2] < 0 {
		n[2] += columns + 2
	}
	if span = cmp.Or(n[1], n[3]); span == 0 && n[0] > 0 {
		span = n[2] - n[0]
	}
	start = min(n[0], columns) - 1
	return start, min(max(span, 1), columns-max(start, 0))
}

// arrangeItems converts the items of the flexbox, grid or CSS table e, and returns them in rows.
func (w *htmlConverter) arrangeItems(e element, display string, items []element) (rows []Row) {
	columns, used, percent := maxColumns, 0, 0.0
	if display == "grid" {
		columns = countGridColumns(e, len(items))
	} else if strings.Contains(e.style.Declared("flex-direction"), "column") {
		columns = 1
	}
	wrap := e.style.Declared("flex-wrap")
	for _, k := range items {
		start, span, share := -1, 1, 0.0
		if display == "grid" {
			start, span = placeInGrid(k, columns)
		} else if strings.Contains(wrap, "wrap") && !strings.Contains(wrap, "nowrap") {
			share = max(parsePercentage(k.style.Declared("width")), parsePercentage(k.style.Declared("flex-basis")))
		}
		if rows == nil || used+span > columns || start >= 0 && start < used || percent+share > 100.5 {
			rows, used, percent = append(rows, nil), 0, 0
		}
		row := &rows[len(rows)-1]
		if start > used {
			*row, used = append(*row, Cell{Span: start - used}), start
		}
		blocks := w.convert(k, (*htmlConverter).convertNode)
		if len(blocks) == 1 && len(blocks[0].Rows) == 1 && display == "flex" && columns > 1 { // a group of cells
			*row = append(*row, blocks[0].Rows[0]...)
		} else {
			*row = append(*row, Cell{Blocks: blocks, Span: span, mergedColumns: span})
		}
		used, percent = used+span, percent+share
	}
	return rows
}

// parsePercentage returns the number in a value such as "25%", or 0 for another value.
func parsePercentage(value string) float64 {
	number, ok := strings.CutSuffix(value, "%")
	if x, valid := parseLength(number); ok && valid {
		return x
	}
	return 0
}

// appendRow appends a row of a flexbox or grid. It continues a directly preceding table with as many columns. The cells
// of a row that arranges whole passages are appended one below the other.
func (w *htmlConverter) appendRow(row Row) {
	last := len(w.out) - 1
	continues := w.rowsEnd > 0 && w.rowsEnd == len(w.out) && countColumns(w.out[last].Rows[0]) == countColumns(row)
	switch filled, isTabular := classifyRow(row); {
	case filled == 0:
	case !isTabular || filled == 1 && !continues:
		for _, c := range row {
			for _, b := range c.Blocks {
				if w.role.Kind != "" && b.Kind == doc.BlockParagraph {
					b.Kind, b.Level, b.Marker, w.role.Marker = w.role.Kind, w.role.Level, w.role.Marker, ""
				}
				if w.out = append(w.out, b); len(b.Rows) > 0 && b.rowNumbers == nil {
					w.out = w.out[:len(w.out)-1]
					for _, nested := range b.Rows { // rows in a column of rows
						w.appendRow(nested)
					}
				}
			}
		}
	case continues && len(w.out[last].Rows) < maxRows:
		w.out[last].Rows = append(w.out[last].Rows, row)
	default:
		w.out = append(w.out, Block{Rows: []Row{row}})
		w.rowsEnd = len(w.out)
	}
}

func countColumns(row Row) (n int) {
	for _, c := range row {
		n += c.columnSpan(n)
	}
	return n
}

// classifyRow returns the number of cells of row that have content. isTabular is true if no cell has a table or a
// passage, and at least half of them have a single line.
func classifyRow(row Row) (filled int, isTabular bool) {
	const maxLines = 8
	single, isTabular := 0, true
	for _, c := range row {
		lines := 0
		for _, b := range c.Blocks {
			lines += 1 + strings.Count(b.Text, "\n")
			isTabular = isTabular && len(b.Rows) == 0 && lines <= maxLines && (b.Kind != doc.BlockHeading || b.Level > 2)
		}
		if filled += min(lines, 1); lines == 1 {
			single++
		}
	}
	return filled, isTabular && 2*single >= filled
}
