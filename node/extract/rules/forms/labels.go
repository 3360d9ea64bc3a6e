package forms

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// printedLabel is text on a page that introduces a value.
type printedLabel struct {
	text        string
	box         string // form box number: the 2 in "2 Federal income tax withheld"
	multiline   bool   // spans several lines, like a column heading
	beforeDate  bool   // followed by a date
	headsColumn bool   // in the header of a table, and so no label of a single value
}

const (
	maxValueDistanceBelow = 3   // maximum text heights from a label down to its value
	maxLabelLines         = 3   // maximum lines in a column heading
	maxStackedWords       = 10  // maximum words in those lines together
	maxStackedGap         = 0.6 // maximum text heights between those lines
)

// withoutNote returns the label's text without a trailing bracketed note, as in "Rent per square foot (net)".
func (c printedLabel) withoutNote() string {
	if i := strings.IndexAny(c.text, "(["); i > 0 && strings.ContainsAny(c.text[len(c.text)-1:], ")]") {
		return strings.TrimSpace(c.text[:i])
	}
	return c.text
}

// searchForms returns the spellings under which this label should be searched for in other documents. The first is
// the full text. A multi-line column heading is also returned without its trailing bracketed note, because the
// note may differ in the next table.
func (c printedLabel) searchForms() []string {
	if short := c.withoutNote(); c.multiline && short != c.text {
		return []string{c.text, short}
	}
	return []string{c.text}
}

// findPrintedLabels returns the labels in text, of one or more lines: words that precede a value in the same or the next
// cell, stand above a value, or follow a form box number. tables may be nil.
func findPrintedLabels(text *layout.Text, tables TableRows) []printedLabel {
	var out []printedLabel
	seen := map[printedLabel]bool{}
	add := func(rw *layout.Row, c printedLabel) {
		if c.headsColumn = tables[rw.Index] == headerRow; !seen[c] {
			out, seen[c] = append(out, c), true
		}
	}
	for _, rw := range text.Rows {
		if len(rw.Text) > maxRowChars {
			continue // running text
		}
		for k, cell := range rw.Cells {
			for from := cell.From; from < cell.To; from++ {
				box := ""
				if k > 0 && from == cell.From { // the box number may be in its own cell
					box = boxNumberInCell(rw, rw.Cells[k-1])
				}
				if boxNumber.MatchString(rw.Tokens[from].Text) && !beginsValue(rw, from) {
					box = strings.TrimRight(rw.Tokens[from].Text, ".)")
					from++
				} else if from > cell.From {
					continue
				}
				to := from
				for to < cell.To && !value.HasDigit(rw.Tokens[to].Text) && (to == from || !strings.HasSuffix(rw.Tokens[to-1].Text, ":")) {
					to++
				}
				after := layout.Span{From: to, To: cell.To}
				if to == cell.To && k+1 < len(rw.Cells) {
					after = rw.Cells[k+1]
				}
				leads := after.To > after.From || hasTextBelow(text, rw, rw.BoxOf(cell))
				label := strings.TrimRight(rw.TextOf(layout.Span{From: from, To: max(from, to)}), " .:#")
				if leads && to > from && to-from <= maxLabelWords && longEnoughForLabel(label) &&
					!page.InSentence(text, rw, layout.Span{From: from, To: to}) {
					add(rw, printedLabel{text: label, box: box, beforeDate: len(value.FindDates(rw.TextOf(after), value.Hints{})) > 0})
				}
			}
			for _, c := range stackedLabels(text, rw, cell) {
				add(rw, c)
			}
		}
	}
	return out
}

// beginsValue reports whether token i of rw is a plain number directly after a label in its cell, like the house number
// in "Street: 3 Mill Bank". That number is not the number of a form box.
func beginsValue(rw *layout.Row, i int) bool {
	return i > rw.CellOf(i).From && strings.HasSuffix(rw.Tokens[i-1].Text, ":") && !strings.ContainsAny(rw.Tokens[i].Text, ".)")
}

// boxNumberInCell returns the form box number if it is the only content of cell, and otherwise "".
func boxNumberInCell(rw *layout.Row, cell layout.Span) string {
	if text := rw.TextOf(cell); boxNumber.MatchString(text) {
		return strings.TrimRight(text, ".)")
	}
	return ""
}

// stackedLabels returns the multi-line labels, such as column headings, that start in cell and continue in the
// cells directly below it.
func stackedLabels(text *layout.Text, rw *layout.Row, cell layout.Span) []printedLabel {
	box, label, words := rw.BoxOf(cell), rw.TextOf(cell), cell.To-cell.From
	hasValue := value.HasDigit(label) || strings.Contains(label, ": ")
	if hasValue || !longEnoughForLabel(label) || words > maxLabelWords {
		return nil
	}
	var out []printedLabel
	h := float64(text.Heights[rw.Page])
	for i := rw.Index + 1; i < len(text.Rows) && len(out)+1 < maxLabelLines && text.Rows[i].Page == rw.Page; i++ {
		next := text.Rows[i]
		if float64(next.Box[1]-box[3]) > maxStackedGap*h {
			break
		}
		below := cellsUnder(next, box)
		if len(below) == 0 {
			continue // the row belongs to a neighbouring column
		}
		at, more := next.BoxOf(below[0]), next.TextOf(below[0])
		words += below[0].To - below[0].From
		if len(below) > 1 || !grid.IsCentred(at, box) || float64(at[1]-box[3]) > maxStackedGap*h || value.HasDigit(more) || words > maxStackedWords {
			break
		}
		label, box = label+" "+more, box.Union(at)
		out = append(out, printedLabel{text: label, multiline: true})
	}
	return out
}

// hasTextBelow reports whether the document text has any words directly below box, which lies in the row rw.
func hasTextBelow(text *layout.Text, rw *layout.Row, box doc.Box) bool {
	for _, next := range text.Rows[rw.Index+1:] { // neighbouring labels may have more lines
		if next.Page != rw.Page || next.Box[1]-box[3] > maxValueDistanceBelow*text.Heights[rw.Page] {
			break
		}
		if len(cellsUnder(next, box)) > 0 {
			return true
		}
	}
	return false
}
