package office

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// Column widths, in characters.
const (
	defaultColumnWidth = 8.43 // for a column without a declared width
	minColumnWidth     = 0.1
	maxColumnWidth     = 80
)

// sheetHeading returns the heading with the name of a sheet. It is not printed, because a name such as "Sheet1" would
// compete with the letterhead below it.
func sheetHeading(name string) Block {
	return Block{Kind: doc.BlockHeading, Level: 1, Text: name, unprinted: name != ""}
}

// sheetConverter converts the sheets of a workbook to tables.
type sheetConverter struct {
	Document
	formatter cellFormatter
	size      expansion
	values    int // that have been converted, each of which is at least one word
}

// document returns each visible, non-empty sheet of b as a heading and a table, with its objects.
func (b *Workbook) document() (Document, error) {
	c := sheetConverter{Document: Document{HiddenSheets: b.hiddenSheets}, formatter: cellFormatter{uses1904: b.uses1904}}
	if b.hasChartSheet {
		c.omit(omittedSheetChart)
	}
	for _, s := range b.Sheets {
		var lines []Line
		layout, err := b.readSheet(s, func(l Line) error {
			l.Values = slices.DeleteFunc(l.Values, func(v Value) bool { return v.Text == "" && v.result == noFormula })
			for _, v := range l.Values {
				if !c.size.add(elementSize + len(v.Text)) {
					return errExpansion
				}
			}
			if len(l.Values) > 0 {
				lines = append(lines, l)
			}
			return nil
		})
		if err != nil {
			return Document{}, err
		}
		if err := c.addSheet(s.Name, lines, layout); err != nil {
			return Document{}, err
		}
		if c.size.exceeded() {
			return Document{}, errExpansion
		}
	}
	c.Blocks = moveBackdrops(c.Blocks)
	return c.Document, nil
}

// addSheet adds the cells and the objects of a sheet, unless it has neither.
func (c *sheetConverter) addSheet(name string, lines []Line, layout sheetLayout) error {
	drawing, err := layout.readDrawing(c)
	if err != nil {
		return err
	}
	slices.SortStableFunc(lines, func(a, b Line) int { return a.Number - b.Number })
	newMerges(layout.merged).dropCovered(lines)
	if len(drawing.tickBoxes) > maxTickBoxes {
		c.omit(omittedControl)
	} else {
		lines = drawing.insertTickBoxes(lines)
	}
	switch table := c.convertSheet(lines, layout); {
	case table.exceeded != nil:
		c.Blocks = append(c.Blocks, overLimit(table.exceeded.inSheet(name)))
	case len(table.Rows)+len(drawing.objects) > 0:
		c.appendSheet(name, table, layout, drawing)
	}
	return nil
}

// inSheet returns e with the name of the sheet, if e is about a limit for each sheet.
func (e *LimitError) inSheet(name string) *LimitError {
	name = fmt.Sprintf("%.40s", name)
	switch {
	case errors.Is(e, errRows):
		return NewLimitError("the sheet %q has more than %d rows: save the document as PDF, or split it", name, maxRows)
	case errors.Is(e, errColumns):
		return NewLimitError("the sheet %q has content beyond column %d: remove these columns, or save the document as PDF",
			name, maxColumns)
	}
	return e
}

// convertSheet converts the rows of a sheet to a table block, omitting hidden rows and columns.
func (c *sheetConverter) convertSheet(lines []Line, layout sheetLayout) (t Block) {
	rightmost, last, isCalculated := maxColumns, 0, false
	for _, l := range lines {
		for _, v := range l.Values {
			rightmost, isCalculated = max(rightmost, min(v.Column, lastColumn)), isCalculated || v.result == resultStored
		}
	}
	widths, visibleBefore := layout.measureColumns(rightmost)
	for _, l := range lines {
		var row Row
		for _, v := range l.Values {
			v.Column = min(v.Column, lastColumn)
			column := visibleBefore[v.Column]
			switch {
			case l.Hidden || column == visibleBefore[v.Column+1]:
				c.HiddenWords += len(strings.Fields(v.Text))
				continue
			case v.result == resultMissing, v.result == resultDefault && !isCalculated:
				c.addUncalculated(cellPosition{l.Number, v.Column})
				continue
			case v.isPicture:
				c.omit(omittedImage)
				continue
			case column < len(row), strings.TrimSpace(v.Text) == "":
				continue
			case v.Column >= maxColumns:
				return overLimit(errColumns)
			case c.values > maxWords:
				return overLimit(errWords)
			}
			if layout.recoloured {
				v.font.ground = colour.Unknown
			}
			b := c.convertValue(v)
			if c.values++; !c.size.add(max(0, len(b.Text)-len(v.Text)) + elementSize*(column-len(row))) {
				return overLimit(errExpansion)
			}
			if b.Text == "" {
				continue
			}
			row, last = append(row, make(Row, column+1-len(row))...), max(last, column+1)
			row[column].Blocks = []Block{b}
			if end, ok := layout.merged[cellPosition{l.Number, v.Column}]; ok {
				row[column].mergedColumns, row[column].mergedRows = visibleBefore[min(end.column, rightmost)+1]-column, end.row-l.Number+1
			}
		}
		if len(row) > 0 {
			t.Rows, t.rowNumbers = append(t.Rows, spanEmptyCells(row)), append(t.rowNumbers, l.Number)
		}
		if len(t.Rows) > maxRows {
			return overLimit(errRows)
		}
	}
	if len(layout.columns) > 0 {
		t.Widths = widths[:last]
	}
	return t
}

// convertValue returns v as a paragraph. Numbers are formatted and right-aligned.
func (c *sheetConverter) convertValue(v Value) Block {
	var text styledText
	b := Block{Kind: doc.BlockParagraph}
	if v.IsNumber {
		b.Align = Right
	}
	formatted, ink := c.formatter.format(v)
	if formatted == "" && (!v.IsNumber || v.Number != 0) {
		c.HiddenWords += len(strings.Fields(v.Text))
	}
	if v.font.ink = cmp.Or(ink, v.font.ink); formatted != v.Text {
		v.Text, v.runs = formatted, shiftRuns(v.runs, strings.Index(formatted, v.Text))
	}
	at, end := len(v.Text)-len(strings.TrimLeft(v.Text, " \t\r\n")), len(strings.TrimRight(v.Text, " \t\r\n"))
	for _, r := range append(slices.Clip(v.runs), textRun{from: end, to: end}) {
		if from, to := max(r.from, at), min(r.to, end); from <= to {
			r.font.ground = v.font.ground
			text.writeFormatted(v.Text[at:from], v.font)
			text.writeFormatted(v.Text[from:to], r.font)
			at = to
		}
	}
	if b = text.paragraph(b); v.IsNumber {
		if number, plain := findNumber(b.Text, v.Number); plain == b.Text { // otherwise it is an identifier: 26.042
			b.number = number
		}
	}
	c.HiddenWords += text.hiddenWords()
	return b
}

// shiftRuns returns the runs of a text that its format displays at the given offset, or nil if offset is negative.
func shiftRuns(runs []textRun, offset int) (shifted []textRun) {
	if offset < 0 {
		return nil
	}
	for _, r := range runs {
		shifted = append(shifted, textRun{r.from + offset, r.to + offset, r.font})
	}
	return shifted
}

// addUncalculated records a cell whose formula has no stored result.
func (d *Document) addUncalculated(at cellPosition) {
	const maxNamed = 10
	name := strconv.Itoa(at.row)
	for n := at.column; n >= 0; n = n/26 - 1 {
		name = string(rune('A'+n%26)) + name
	}
	if len(d.Uncalculated) == maxNamed {
		name = "…"
	}
	if len(d.Uncalculated) <= maxNamed {
		d.Uncalculated = append(d.Uncalculated, name)
	}
}

// spanEmptyCells extends each left-aligned text cell over the empty cells to its right, as a spreadsheet displays
// it. A number fills the cells with which it is merged.
func spanEmptyCells(row Row) Row {
	var out Row
	for i := 0; i < len(row); i++ {
		c := row[i]
		c.Span = 1
		if len(c.Blocks) > 0 {
			spills := c.Blocks[0].Align == Left
			for i+1 < len(row) && len(row[i+1].Blocks) == 0 && (spills || c.Span < c.mergedColumns) {
				c.Span++
				i++
			}
			if i == len(row)-1 && spills {
				c.Span += maxColumns - len(row)
			} else if i == len(row)-1 {
				c.Span = min(max(c.Span, c.mergedColumns), maxColumns)
			}
		}
		out = append(out, c)
	}
	return out
}

// measureColumns returns the widths of the first visible columns, and for each column up to the one after
// rightmost the number of visible columns before it.
func (l sheetLayout) measureColumns(rightmost int) (widths []float64, visibleBefore []int) {
	visibleBefore = make([]int, rightmost+2)
	ranges := slices.SortedStableFunc(slices.Values(l.columns), func(a, b columnRange) int { return a.first - b.first })
	for column := range rightmost + 1 {
		for len(ranges) > 0 && ranges[0].last < column {
			ranges = ranges[1:]
		}
		own := columnRange{width: defaultColumnWidth}
		if len(ranges) > 0 && ranges[0].first <= column {
			own = ranges[0]
		}
		if visibleBefore[column+1] = visibleBefore[column]; own.hidden || own.width == 0 {
			continue
		}
		if visibleBefore[column+1]++; len(widths) < maxColumns {
			widths = append(widths, min(max(own.width, minColumnWidth), maxColumnWidth))
		}
	}
	return widths, visibleBefore
}
