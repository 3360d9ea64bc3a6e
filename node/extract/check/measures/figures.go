package measures

import (
	"math"
	"slices"
	"sort"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/measure"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// document analyses its pages only as far as a check needs them.
type document struct {
	pages      []doc.Page
	layout     *layout.Text
	tables     *structure.TableSet
	statements []statement // see findStatements
}

func (d *document) text() *layout.Text {
	if d.layout == nil {
		d.layout = layout.Arrange(doc.Reading{Pages: d.pages})
	}
	return d.layout
}

// figure is a printed number with the words around it.
type figure struct {
	row    *layout.Row
	box    doc.Box
	digits string
	start  int    // the offset of the digits in the text of the row
	isBare bool   // the wanted number is the digits alone, and not their product with a multiplier
	label  string // the text before the digits in their cell, or else the nearest cell with a word
	after  string // the rest of the cell, or else the next cell if that is one word
}

// figuresAt returns the figures within the box of f that have its magnitude.
func (d *document) figuresAt(f doc.Field) (out []figure) {
	page := slices.IndexFunc(d.pages, func(p doc.Page) bool { return p.Number == f.Page })
	if page < 0 {
		return nil
	}
	rows := structure.PageRows(d.text(), page)
	for _, row := range rows[sort.Search(len(rows), func(i int) bool { return rows[i].Box[3] > f.Box[1] }):] {
		if row.Box[1] > f.Box[3] {
			break
		}
		for _, p := range findFigures(row, math.Abs(numberOf(f.Value))) {
			if x, y := (p.box[0]+p.box[2])/2, (p.box[1]+p.box[3])/2; f.Box.Overlaps(doc.Box{x, y, x + 1, y + 1}) {
				out = append(out, p)
			}
		}
	}
	return out
}

// findFigures returns the figures of row that have the magnitude n in either notation.
func findFigures(row *layout.Row, n float64) (out []figure) {
	for _, span := range value.NumberSpans(row.Text) {
		printed := row.Text[span[0]:span[1]]
		start, end := span[0]+strings.IndexFunc(printed, value.IsDigit), span[0]+strings.LastIndexFunc(printed, value.IsDigit)+1
		p := figure{row: row, digits: row.Text[start:end], start: start, after: textAfter(row.Text[end:])}
		factor, _ := measure.MultiplierAfter(p.after)
		hasValue := func(want float64) bool {
			return slices.ContainsFunc([]byte(".,"), func(decimal byte) bool {
				parsed, _ := value.Parse(doc.Number, p.digits, value.Hints{Decimal: decimal})
				return math.Abs(numberOf(parsed.Value)-want) <= 1e-9*want
			})
		}
		if p.isBare = hasValue(n); p.isBare || factor > 1 && hasValue(n/factor) {
			p.box, p.label = row.BoxOf(row.SpanAt(start, end)), labelBefore(row.Text[:start])
			out = append(out, p)
		}
	}
	return out
}

func textAfter(rest string) string {
	cells := strings.Split(rest, "\t")
	if cells[0] == "" && len(cells) > 1 && !strings.Contains(cells[1], " ") && !measure.UnitsAfter(cells[1]).IsRate() {
		return " " + cells[1]
	}
	return cells[0]
}

func labelBefore(text string) string {
	const minLetters = 4 // more than a currency code has
	cells := strings.Split(text, "\t")
	for _, cell := range slices.Backward(cells) {
		if value.HasLetters(cell, minLetters) {
			return cell
		}
	}
	return cells[0]
}

func (d *document) findTables() *structure.TableSet {
	if d.tables == nil {
		d.tables = structure.FindTables(d.text())
	}
	return d.tables
}

// headingOf returns the heading of the table column in which p stands, or "".
func (d *document) headingOf(p figure) string {
	if at, isInTable := d.findTables().At(p.row.Page, p.box); isInTable {
		return at.Table.Columns[at.Column].Heading()
	}
	return ""
}
