package office

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/extract/decode/markup"
)

// Column widths, in characters.
const (
	defaultColumnWidth = 8.43 // for a column without a declared width
	hiddenWidth        = 0.1
	maxColumnWidth     = 80
)

// readXlsx reads each visible, non-empty sheet of an Excel workbook as a table.
func readXlsx(p *officePackage) (out []Block, err error) {
	b, err := openWorkbook(p, strings.TrimSpace)
	if err != nil {
		return nil, err
	}
	var size expansion
	for _, s := range b.Sheets {
		var lines []Line
		rest, err := b.Lines(s, func(l Line) error {
			lines = append(lines, l)
			return nil
		})
		if err != nil {
			return nil, err
		}
		if len(lines) == 0 {
			continue
		}
		table := []Block{b.sheetTable(lines, rest.All("worksheet/cols/col"))}
		if !size.addBlocks(table) {
			return nil, ErrLarge
		}
		if !Empty(table) {
			out = append(out, table...)
		}
	}
	return out, nil
}

// sheetTable converts the rows of a sheet to a table block, omitting hidden rows and columns.
func (b *Workbook) sheetTable(lines []Line, cols []*markup.Node) (t Block) {
	widths, hidden := columnWidths(cols)
	last := 0
	for _, l := range lines {
		if l.Hidden {
			continue
		}
		var row Row
		for _, v := range l.Values {
			if v.Column >= maxColumns && v.Text != "" && !hidden[min(v.Column, lastColumn)] {
				return overLimit(errColumns)
			}
			if v.Column >= maxColumns || v.Column < len(row) {
				continue
			}
			row = append(row, make(Row, v.Column+1-len(row))...)
			if v.Text != "" && !hidden[v.Column] {
				row[v.Column].Blocks, last = []Block{b.cellBlock(v)}, max(last, v.Column+1)
			}
		}
		if hasText(row) {
			t.Rows = append(t.Rows, spanEmptyCells(row))
		}
		if len(t.Rows) > maxRows {
			return overLimit(errRows)
		}
	}
	if len(cols) > 0 {
		t.Widths = widths[:last]
	}
	return t
}

// cellBlock returns v as a paragraph. Numbers are formatted and right-aligned.
func (b *Workbook) cellBlock(v Value) Block {
	if v.IsNumber {
		return Block{Text: b.formatNumber(v.Number, v.Format), Align: Right}
	}
	return Block{Text: v.Text}
}

// spanEmptyCells extends each left-aligned text cell over the empty cells to its right, as a spreadsheet displays
// it.
func spanEmptyCells(row Row) Row {
	var out Row
	for i := 0; i < len(row); i++ {
		c := row[i]
		c.Span = 1
		if len(c.Blocks) > 0 && c.Blocks[0].Align == Left {
			for i+1 < len(row) && len(row[i+1].Blocks) == 0 {
				c.Span++
				i++
			}
			if i == len(row)-1 {
				c.Span += maxColumns - len(row)
			}
		}
		out = append(out, c)
	}
	return out
}

// columnWidths returns the width and hidden flag of each column, from the col elements of a sheet.
func columnWidths(cols []*markup.Node) (widths []float64, hidden []bool) {
	widths, hidden = slices.Repeat([]float64{defaultColumnWidth}, maxColumns), make([]bool, lastColumn+1)
	next := 1 // ranges of columns are in ascending order
	for _, c := range cols {
		width, ok := parseLength(c.Attr("width"))
		if !ok || width < 0 || isTrue(c.Attr("hidden")) {
			width = hiddenWidth
		}
		for i := max(c.Int("min"), 1); i <= min(c.Int("max"), maxColumns); i++ {
			widths[i-1], hidden[i-1] = min(width, maxColumnWidth), isTrue(c.Attr("hidden"))
		}
		for next = max(next, c.Int("min")); next <= min(c.Int("max"), lastColumn); next++ {
			hidden[next-1] = isTrue(c.Attr("hidden"))
		}
	}
	return widths, hidden
}

// formatLiterals matches the literal text, currency, colour and padding parts of a number format.
var formatLiterals = regexp.MustCompile(`"([^"]*)"|\\(.)|\[\$([^\]-]*)[^\]]*\]|\[[^\]]*\]|_.|\*.`)

// formatNumber formats x according to an Excel format code, but unambiguously: with a decimal point, no thousands
// separators, and dates with the year first.
func (b *Workbook) formatNumber(x float64, code string) string {
	code, _, _ = strings.Cut(code, ";")
	signs := ""
	for _, m := range formatLiterals.FindAllStringSubmatch(code, -1) {
		signs += m[1] + m[2] + m[3]
	}
	plain := strings.ToLower(formatLiterals.ReplaceAllString(code, ""))
	for _, s := range []string{"€", "$", "£", "¥"} {
		if strings.Contains(plain, s) {
			signs += s
		}
	}
	if plain != "general" && strings.ContainsAny(plain, "ymdhs") {
		return b.formatDate(x, plain)
	}
	percent := strings.Contains(plain, "%")
	if percent {
		x *= 100
	}
	out := strconv.FormatFloat(x, 'f', -1, 64)
	if _, decimals, _ := strings.Cut(plain, "."); strings.ContainsAny(plain, "0#") || strings.HasPrefix(decimals, "?") {
		out = strconv.FormatFloat(x, 'f', min(len(decimals)-len(strings.TrimLeft(decimals, "0#?")), 10), 64)
	} else if len(out) > 12 { // round off floating-point noise
		out = strconv.FormatFloat(math.Round(x*1e6)/1e6, 'f', -1, 64)
	}
	if percent {
		return out + " %"
	}
	return strings.TrimSpace(out + " " + strings.TrimSpace(signs))
}

// formatDate formats the date serial number x as an ISO date, a time or both, depending on the format code.
func (b *Workbook) formatDate(x float64, code string) string {
	if x < 0 || x > 3e6 {
		return strconv.FormatFloat(x, 'f', -1, 64)
	}
	at := time.Unix(b.epoch.Unix()+int64(math.Round(x*86400)), 0).UTC() // a time.Duration ends after 292 years
	switch {
	case !strings.ContainsAny(code, "yd"):
		return at.Format("15:04")
	case strings.Contains(code, "h"):
		return at.Format("2006-01-02 15:04")
	}
	return at.Format("2006-01-02")
}
