package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// maxWrapGap is the maximum distance between the lines of a double-spaced text, in word heights.
const maxWrapGap = 3

// mayWrap reports whether the line below c, the text of the label m, may continue that text. Such a line is too far
// away, or too differently aligned, for collectTextLines to include it.
func (r Reader) mayWrap(m page.LabelMatch, c page.Scored) bool {
	spec, label, first := r.Page.Fields[m.Field], labelCell(m), line{r.Page.Layout.Rows[c.Row], c.At}
	isOption := hasCheckbox(first.row, layout.Span{From: max(0, c.At.From-1), To: first.row.CellOf(c.At.From).To})
	if !r.takesWords(m) || mayHaveOptions(spec) || isOption {
		return false
	}
	last := r.lastLine(c)
	area := last.box()
	area[0] = min(area[0], label.box()[0])
	next, ok := r.cellUnder(last.row, area)
	if !ok || r.gapBetween(last, next) > maxWrapGap || !value.HasAlnum(next.text()) || hasCheckbox(next.row, next.at) || r.hasOtherFont(last, next) {
		return false
	}
	if lines := []line{last, next}; len(r.linesForField(m, lines)) < len(lines) || spec.Type == doc.Name && value.HasDigit(next.text()) {
		return false // the address below a name
	}
	isHanging := c.Relation == page.RightOf && next.box()[0] > label.box()[0] && !r.startsAt(next, label.box()[0]) &&
		(r.sharesEdge(next, first) || next.box()[0] > m.Row.BoxOf(m.At)[2])
	if r.beginsWithLabel(next) {
		return isHanging && startsLowerCase(next) || r.mayContinueProse(last, next, isHanging)
	}
	if r.headsCheckboxes(next) && !r.startsAt(next, first.box()[0]) {
		return false
	}
	if isHanging {
		return true
	}
	if beside, ok := r.plainTextBeside(next); ok && c.Relation == page.RightOf && r.sharesEdge(beside, first) {
		return false // the next entry of a list
	}
	if c.Relation == page.Below && r.startsAt(next, first.box()[0]) && !isFigure(c.Raw) &&
		pitch(last, next) < pitch(label, first)+r.Page.Layout.Heights[c.Page]/3 {
		return true
	}
	isAddress := spec.Type == doc.Address || locale.Has("addresses", m.Row.TextOf(m.At))
	return r.gapBetween(last, next) < blankLineGap && (startsLowerCase(next) || isUnfinished(last) || isAddress)
}

// mayContinueProse reports whether next, which begins like an entry, may be a further line of the text that ends with
// last: next completes the sentence of last, or is a sentence itself.
func (r Reader) mayContinueProse(last, next line, isHanging bool) bool {
	if !containsLabel(next) || r.beginsWithField(next) || r.gapBetween(last, next) > lineGap {
		return false
	}
	isProse := last.at.To-last.at.From >= minProseWords
	isSentence := next.at.To-next.at.From > maxBareLabelWords && strings.HasSuffix(next.text(), ".")
	return isProse && startsLowerCase(next) || isSentence && (isProse || isHanging || strings.HasSuffix(last.text(), "."))
}

// headsCheckboxes reports whether l is the heading of a column of tick boxes without captions.
func (r Reader) headsCheckboxes(l line) bool {
	below, ok := r.cellUnder(l.row, l.box())
	return ok && l.at.To-l.at.From <= maxBareLabelWords && below.at.To-below.at.From == 1 && hasCheckbox(below.row, below.at)
}

// isUnfinished reports whether l ends in a comma or a hyphen, or is running text without a full stop.
func isUnfinished(l line) bool {
	text := l.text()
	end := text[len(text)-1:]
	return strings.Contains(",;-&/", end) || l.at.To-l.at.From >= minProseWords && !strings.Contains(".!?", end)
}

// lastLine returns the last line of c on its first page.
func (r Reader) lastLine(c page.Scored) line {
	last := line{r.Page.Layout.Rows[c.Row], c.At}
	isInside := func(t layout.Token) bool { return c.Box.Union(t.Box) == c.Box }
	for _, row := range r.Page.Layout.Below(last.row, len(r.Page.Layout.Rows)) {
		if row.Box[1] >= c.Box[3] {
			break
		}
		if from := slices.IndexFunc(row.Tokens, isInside); from >= 0 {
			last = lineOf(row, from, row.CellOf(from).To)
		}
	}
	return last
}
