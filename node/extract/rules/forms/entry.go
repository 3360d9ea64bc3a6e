package forms

import (
	_ "embed"
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file decides whether text near a label belongs to that label's entry, or to another entry of the form.

// IsOwnValue reports whether c, which was found at the label m, may be the value of m. In a user-defined type, a value
// beside the label excludes all text below it, and a blank entry takes nothing from a neighbouring entry.
func (r Reader) IsOwnValue(m page.LabelMatch, c page.Scored) bool {
	isWrapped := c.Relation == page.RightOf && c.Row != m.Row.Index // the end of a range
	return isWrapped || r.isOwnText(m, line{r.Page.Layout.Rows[c.Row], c.At})
}

// isOwnText is IsOwnValue for the first line of a value.
func (r Reader) isOwnText(m page.LabelMatch, l line) bool {
	switch {
	case !types.IsCustom(r.Page.Type) || l.at.From >= l.at.To:
		return true
	case l.row == m.Row:
		return !r.reachesNextEntry(m, l)
	}
	isNear := r.isCloseBelow(m.Row, m.Row.BoxOf(m.At), l.row, page.Reach) // unlike the total of the column that m heads
	return !r.hasValueBeside(m, l) && !r.isNextEntry(m, l) && !(isNear && r.followsOtherLabel(l))
}

// reachesNextEntry reports whether another entry begins between the label m and the end of l, which is on the same row.
// A text such as "Brakes: worn" is a value if it stands close to m, or where other labels have their values.
func (r Reader) reachesNextEntry(m page.LabelMatch, l line) bool {
	row, first := m.Row, skipPunctuation(m.Row, skipBrackets(m.Row, m.At.To))
	return hasMark(m, colonMarks) && slices.ContainsFunc(row.Cells, func(cell layout.Span) bool {
		if cell.From < first || cell.From > l.at.From || !r.beginsEntry(m, line{row, cell}) {
			return false
		}
		entry := line{row, cell}
		if cell.From == first && r.mayIntroduceFigure(m, entry) {
			return false
		}
		return cell.From > first || endsWithColon(entry) || !r.standsAsValue(m, entry) && !r.mayBeTextBeside(m, entry)
	})
}

// standsAsValue reports whether l, which follows the label m on its row, is close to m or where other labels have
// their values.
func (r Reader) standsAsValue(m page.LabelMatch, l line) bool {
	return r.followsClosely(l) || r.isValueColumn(m, l.box()[0])
}

// followsClosely reports whether l is too close to the text on its left to be in another column of the page.
func (r Reader) followsClosely(l line) bool {
	return l.box()[0]-l.row.Tokens[l.at.From-1].Box[2] < page.ColumnGap*r.Page.Layout.Heights[l.row.Page]
}

// beginsEntry reports whether l begins with a label and a colon. "Name:" and the labels of the same field only
// divide the entry of m.
func (r Reader) beginsEntry(m page.LabelMatch, l line) bool {
	label, rest, _ := strings.Cut(l.text(), ":")
	if !containsLabel(l) || strings.HasPrefix(rest, "//") {
		return false
	}
	isOwn := func(o page.LabelMatch) bool { return o.Field == m.Field && o.At.From == l.at.From && o.Edge }
	return !locale.Is("names", label) && !slices.ContainsFunc(r.Page.LabelsOnRow(l.row), isOwn)
}

// hasValueBeside reports whether the text beside the label m is its value, whatever the line below has. Without a colon,
// that text may also be the label of the next box.
func (r Reader) hasValueBeside(m page.LabelMatch, below line) bool {
	beside, ok := r.textRightOf(m)
	if !ok || !r.mayBeAnswer(m, beside, below) {
		return false
	}
	if hasMark(m, colonMarks) {
		wraps := sameCell(m, beside) && r.reachesRightEdge(beside.box(), m.Row.Page) && !hasCheckbox(below.row, below.at)
		return !wraps || r.labelsText(m) // a text includes its further lines
	}
	standsAlone := hasCheckbox(below.row, below.at) && len(cellsUnder(below.row, beside.box())) == 0
	return m.Edge && (standsAlone || r.isValueColumn(m, beside.box()[0]) && !r.Page.IsBoxLabel(m))
}

//go:embed instructions.json
var instructionsJSON []byte

// instructions returns the phrases that tell a person how to fill in tick boxes.
var instructions = sync.OnceValue(func() (phrases []string) {
	if err := json.Unmarshal(instructionsJSON, &phrases); err != nil {
		panic("forms: instructions.json: " + err.Error())
	}
	return phrases
})

// mayBeAnswer reports whether the text beside the label m may be an answer. An instruction is none, nor is a unit or a
// note above the figure or the tick boxes that the field requires.
func (r Reader) mayBeAnswer(m page.LabelMatch, beside, below line) bool {
	text, cell := beside.text(), below.row.TextOf(below.row.CellOf(below.at.From))
	switch spec := r.Page.Fields[m.Field]; {
	case spec.Type == doc.YesNo:
		word, _, _ := strings.Cut(text, ",")
		_, ok := value.Canonical(doc.YesNo, word, r.Page.Hints)
		return ok
	case spec.Type == doc.Date && isFigure(cell):
		return len(value.FindDates(text, r.Page.Hints)) > 0 || statesNoValue(text)
	case holdsFigures(spec) && isFigure(cell):
		return value.HasDigit(text) || statesNoValue(text)
	case mayHaveOptions(spec) && hasCheckbox(below.row, below.at):
		isChoice := func(l line) bool {
			found := r.valueFromLines(spec, []line{l}, page.Below)
			return len(found) > 0 && !r.Page.Score(spec, found[0].Candidate, page.Features{}).Unfit
		}
		group, _ := r.optionSpan(below.row, below.at.From)
		if slices.ContainsFunc(splitOptions(group), func(o option) bool { return o.at.From < o.at.To && isChoice(o.line) }) {
			return isChoice(beside) && !isInstruction(text) || statesNoValue(text)
		}
	}
	return !isInstruction(text)
}

// mayHaveOptions reports whether the field allows only certain values. An enumeration is a text with a pattern.
func mayHaveOptions(spec doc.FieldSpec) bool {
	return spec.Type == doc.Choice || spec.Type == doc.Text && spec.Pattern != ""
}

// isInstruction reports whether text asks for an answer.
func isInstruction(text string) bool {
	words := " " + strings.Join(normalisedWords(text), " ") + " "
	return isQuestion(text) || slices.ContainsFunc(instructions(), func(phrase string) bool { return strings.Contains(words, " "+phrase+" ") })
}

func isQuestion(text string) bool { return strings.HasSuffix(text, "?") }

// labelLeft returns the left edge of the cell in which the label m begins.
func labelLeft(m page.LabelMatch) int { return m.Row.BoxOf(m.Row.CellOf(m.At.From))[0] }

// isNextEntry reports whether l, which is below the label m, is part of an entry whose label is left-aligned with m.
func (r Reader) isNextEntry(m page.LabelMatch, l line) bool {
	cell := line{l.row, l.row.CellOf(l.at.From)}
	if !r.startsAt(cell, labelLeft(m)) {
		return false
	}
	if hasMark(m, colonMarks) && r.beginsEntry(m, cell) { // without a colon, m may be a heading above the details of its value
		return !r.mayBeValueBelow(m, cell)
	}
	if cell.at.To == len(l.row.Tokens) || !mayBeLabel(cell) {
		return false
	}
	next := l.row.BoxOf(l.row.CellOf(cell.at.To))
	return len(cellsUnder(m.Row, next)) == 0 && (isQuestion(cell.text()) || r.isValueColumn(m, next[0]))
}

// followsOtherLabel reports whether l is the value, or one of the tick boxes, of a label in its own row.
func (r Reader) followsOtherLabel(l line) bool {
	row, from := l.row, l.row.CellOf(l.at.From).From
	if first := slices.IndexFunc(row.Tokens[:from], func(t layout.Token) bool { return isCheckboxText(t.Text) }); first > 0 {
		group, _ := r.optionSpan(row, first)
		if group.at.To > from && isCheckbox(row, from) {
			return true
		}
	}
	if from == 0 || containsLabel(line{row, row.CellOf(from)}) {
		return false
	}
	label := line{row, row.CellOf(from - 1)}
	return endsWithColon(label) && l.box()[0]-label.box()[2] <= maxLabelGap*r.Page.Layout.Heights[row.Page]
}

// isValueColumn reports whether another label that is left-aligned with m has its value beside it, starting at x.
func (r Reader) isValueColumn(m page.LabelMatch, x int) bool {
	left := labelLeft(m)
	return slices.ContainsFunc(r.rowsOfPage(m), func(row *layout.Row) bool {
		k := slices.IndexFunc(row.Cells, func(c layout.Span) bool { return r.startsAt(line{row, c}, x) })
		if row == m.Row || k < 1 {
			return false
		}
		label, entry := line{row, row.Cells[k-1]}, line{row, row.Cells[k]}
		if !r.startsAt(label, left) || containsLabel(entry) || r.hasOnlyLabels(row, entry.at.From, entry.at.To) {
			return false
		}
		return endsWithColon(label) || slices.ContainsFunc(r.Page.LabelsOnRow(row), func(o page.LabelMatch) bool {
			if o.At != label.at || r.Page.IsBoxLabel(o) {
				return false
			}
			below, ok := r.cellBelow(o)
			return isFigure(entry.text()) || !ok || r.hasOnlyLabels(below.row, below.at.From, below.at.To)
		})
	})
}

// startsAt reports whether l is left-aligned at x.
func (r Reader) startsAt(l line, x int) bool {
	return float64(value.Abs(l.box()[0]-x)) < maxIndentDiff*float64(r.Page.Layout.Heights[l.row.Page])
}
