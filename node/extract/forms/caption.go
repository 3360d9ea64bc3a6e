package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// caption is a text that leads to something.
type caption struct {
	text string
	box  string // the number before it on a form: "2 Federal income tax withheld"
	head bool   // it goes over several lines, as over a column
	day  bool   // a date follows it
}

const (
	underCaption = 3   // heights of letters from a caption down to what it leads to
	captionLines = 3   // of one over a column
	mostStacked  = 10  // words of these together
	nextLine     = 0.6 // heights of letters between them
)

// said gives a caption without what explains it: "Rent per square foot (net)".
func (c caption) said() string {
	if i := strings.IndexAny(c.text, "(["); i > 0 && strings.ContainsAny(c.text[len(c.text)-1:], ")]") {
		return strings.TrimSpace(c.text[:i])
	}
	return c.text
}

// labels gives what to look for where a caption stands. Over the next table another explanation may follow it.
func (c caption) labels() []string {
	if said := c.said(); c.head && said != c.text {
		return []string{c.text, said}
	}
	return []string{c.text}
}

// Captions gives the texts that lead to something: words before a value in its cell, in a cell beside others, or over some, and
// behind the number of a box.
func Captions(text *layout.Text) []string {
	var out []string
	for _, c := range captionsOn(text) {
		if !c.head && !slices.Contains(out, c.text) {
			out = append(out, c.text)
		}
	}
	return out
}

// captionsOn gives these, and those that go over several lines.
func captionsOn(text *layout.Text) []caption {
	var out []caption
	seen := map[caption]bool{}
	add := func(c caption) {
		if !seen[c] {
			out, seen[c] = append(out, c), true
		}
	}
	for _, rw := range text.Rows {
		if len(rw.Text) > mostHeight {
			continue // running text
		}
		for k, cell := range rw.Cells {
			for from := cell.From; from < cell.To; from++ {
				box := ""
				if k > 0 && from == cell.From { // the number may have a cell to itself
					box = numberAlone(rw, rw.Cells[k-1])
				}
				if boxNumber.MatchString(rw.Tokens[from].Text) {
					box = strings.TrimRight(rw.Tokens[from].Text, ".)")
					from++
				} else if from > cell.From {
					continue
				}
				to := from
				for to < cell.To && !value.HasDigit(rw.Tokens[to].Text) && (to == from || !strings.HasSuffix(rw.Tokens[to-1].Text, ":")) {
					to++
				}
				behind := layout.Span{From: to, To: cell.To}
				if to == cell.To && k+1 < len(rw.Cells) {
					behind = rw.Cells[k+1]
				}
				leads := behind.To > behind.From || under(text, rw, rw.BoxOf(cell))
				said := strings.TrimRight(rw.TextOf(layout.Span{From: from, To: max(from, to)}), " .:#")
				if leads && to > from && to-from <= mostLike && speaks(said) {
					add(caption{text: said, box: box, day: len(value.FindDates(rw.TextOf(behind), value.Hints{})) > 0})
				}
			}
			for _, c := range stacked(text, rw, cell) {
				add(c)
			}
		}
	}
	return out
}

// numberAlone gives the number of a box where a cell has nothing else.
func numberAlone(rw *layout.Row, cell layout.Span) string {
	if text := rw.TextOf(cell); boxNumber.MatchString(text) {
		return strings.TrimRight(text, ".)")
	}
	return ""
}

// stacked gives the captions that a cell begins and those right below it go on with, as over the columns of a table.
func stacked(text *layout.Text, rw *layout.Row, cell layout.Span) []caption {
	box, said, words := rw.BoxOf(cell), rw.TextOf(cell), cell.To-cell.From
	if value.HasDigit(said) || !speaks(said) || words > mostLike {
		return nil
	}
	var out []caption
	h := float64(text.Heights[rw.Page])
	for i := rw.Index + 1; i < len(text.Rows) && len(out)+1 < captionLines && text.Rows[i].Page == rw.Page; i++ {
		next := text.Rows[i]
		if float64(next.Box[1]-box[3]) > nextLine*h {
			break
		}
		below := cellsUnder(next, box)
		if len(below) == 0 {
			continue // of a column beside it
		}
		at, more := next.BoxOf(below[0]), next.TextOf(below[0])
		words += below[0].To - below[0].From
		if len(below) > 1 || !centred(at, box) || float64(at[1]-box[3]) > nextLine*h || value.HasDigit(more) || words > mostStacked {
			break
		}
		said, box = said+" "+more, box.Union(at)
		out = append(out, caption{text: said, head: true})
	}
	return out
}

// under says whether something stands right below a cell.
func under(text *layout.Text, rw *layout.Row, box doc.Box) bool {
	for _, next := range text.Rows[rw.Index+1:] { // beside it, captions may have more lines
		if next.Page != rw.Page || next.Box[1]-box[3] > underCaption*text.Heights[rw.Page] {
			break
		}
		if len(cellsUnder(next, box)) > 0 {
			return true
		}
	}
	return false
}
