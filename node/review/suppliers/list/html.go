package list

import (
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"github.com/recto-edge/recto/node/doc"
)

// htmlTable is a table element that is being read.
type htmlTable struct {
	sheet        int // index in the sheetSet
	row          row
	column, span int // position and width of the open cell; span is 0 outside a cell
	text         cellText
	spannedUntil map[int]int // by column, the last line that a cell of an earlier row covers
}

// parseHTML returns a table for each non-empty table element. Web applications export such files with the
// extension .xls. name is used in errors.
func parseHTML(name, text string) ([]table, error) {
	const maxNesting = 100
	var sheets sheetSet
	var open []*htmlTable
	styles := newHTMLStyles(text)
	z := html.NewTokenizer(strings.NewReader(text))
	for inScript := false; z.Next() != html.ErrorToken; { // reading a string fails only at its end
		token := z.Token()
		styles.pass(token)
		isStart := token.Type == html.StartTagToken || token.Type == html.SelfClosingTagToken
		switch {
		case isStart && token.Data == "table":
			if len(open) == maxNesting {
				return nil, notTableError(name)
			}
			open = append(open, &htmlTable{sheet: sheets.addSheet(strconv.Itoa(len(sheets.tables) + 1))})
		case len(open) == 0:
		case token.Type == html.TextToken:
			if t := open[len(open)-1]; t.span > 0 && !inScript {
				t.text.write(token.Data, styles.isStruck())
			}
		case isStart || token.Type == html.EndTagToken:
			if err := open[len(open)-1].readTag(token, isStart, &sheets); err != nil {
				return nil, workbookError(name, err)
			}
			if token.Data == "table" {
				open = open[:len(open)-1]
			}
		}
		inScript = isStart && (token.Data == "script" || token.Data == "style")
	}
	switch tables := sheets.filledTables(); {
	case len(open) > 0:
		return nil, damagedWorkbookError()
	case styles.sheet.Err() != nil:
		return nil, doc.Errorf(doc.TooLarge, "the styles of %s are too complex to find struck-out accounts: save the list as .xlsx", name)
	case len(tables) == 0:
		return nil, notTableError(name)
	default:
		return tables, nil
	}
}

// readTag processes a start or end tag inside the table, and adds a completed row to sheets. The end tags of cells
// and rows are optional.
func (t *htmlTable) readTag(tag html.Token, isStart bool, sheets *sheetSet) error {
	switch tag.Data {
	case "br", "p", "div":
		t.text.write(" ", false)
	case "td", "th":
		if t.closeCell(); isStart {
			t.openCell(tag)
		}
	case "tr", "table":
		t.closeCell()
		done := t.row
		if t.row, t.column = (row{line: done.line}), 0; isStart {
			t.row.line++
			t.row.hidden = strings.Contains(strings.ReplaceAll(htmlAttribute(tag, "style"), " ", ""), "display:none")
		}
		return sheets.addRow(t.sheet, done)
	}
	return nil
}

// openCell starts a cell in the next column that no cell of an earlier row covers.
func (t *htmlTable) openCell(tag html.Token) {
	t.row.line = max(t.row.line, 1)
	for t.spannedUntil[t.column] >= t.row.line {
		t.column++
	}
	columns, _ := strconv.Atoi(htmlAttribute(tag, "colspan")) // 0 if it is missing
	rows, _ := strconv.Atoi(htmlAttribute(tag, "rowspan"))
	t.span = min(max(columns, 1), maxColumns)
	for k := t.column; rows > 1 && k < min(t.column+t.span, maxColumns); k++ {
		if t.spannedUntil == nil {
			t.spannedUntil = map[int]int{}
		}
		t.spannedUntil[k] = t.row.line + min(rows, maxSheetRows) - 1
	}
}

// closeCell stores the text of the open cell, if there is one.
func (t *htmlTable) closeCell() {
	if t.span > 0 {
		t.row.setText(t.column, &t.text)
		t.row.setRowsBelow(t.column, t.spannedUntil[t.column]-t.row.line)
	}
	t.column, t.span, t.text = t.column+t.span, 0, cellText{}
}

// htmlAttribute returns the value of the named attribute, or "".
func htmlAttribute(tag html.Token, name string) string {
	for _, a := range tag.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}
