package pages

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// This file finds the items that a model has skipped in a list that is not printed as one table.

// SkippedItem returns the first line of the list s that belongs to none of items, and false if there is none or the page prints
// no such list. fields are all fields of the type, whose labels end the list.
func (f *Finder) SkippedItem(s doc.FieldSpec, items []Location, fields []doc.FieldSpec) (Location, bool) {
	if len(items) == 0 || slices.ContainsFunc(items, func(p Location) bool { return !f.fillsLine(p) }) {
		return Location{}, false
	}
	first, top := f.text.Rows[items[0].Row], items[0].Row
	for top > 0 && f.isNextLine(top) && !isLabelOf(s, f.text.Rows[top-1]) {
		top--
	}
	if top == 0 || !f.isNextLine(top) {
		return Location{}, false
	}
	for i := top; i < len(f.text.Rows) && f.isNextLine(i); i++ {
		line := f.text.Rows[i]
		switch middle := (line.Box[1] + line.Box[3]) / 2; {
		case slices.ContainsFunc(items, func(p Location) bool { return p.Page == line.Page && p.Box[1] <= middle && middle <= p.Box[3] }):
		case !f.resemblesItem(line, first) || slices.ContainsFunc(fields, func(o doc.FieldSpec) bool { return isLabelOf(o, line) }):
			return Location{}, false
		default:
			return locate.WholeLine(line), true
		}
	}
	return Location{}, false
}

// fillsLine reports whether p covers all words of its line, apart from a bullet or a number before them.
func (f *Finder) fillsLine(p Location) bool {
	return !slices.ContainsFunc(f.text.Rows[p.Row].Tokens, func(word layout.Token) bool {
		return value.HasLetters(word.Text, 2) && !inside(word.Box, p.Box)
	})
}

// isNextLine reports whether line i follows the line above it without a blank line.
func (f *Finder) isNextLine(i int) bool {
	above, line := f.text.Rows[i-1], f.text.Rows[i]
	return above.Page == line.Page && float64(line.Box[1]-above.Box[3]) < maxContinuationGap*float64(f.text.Heights[line.Page])
}

// resemblesItem reports whether line has the indentation, the bullet and the punctuation of the line item.
func (f *Finder) resemblesItem(line, item *layout.Row) bool {
	hasBullet := func(row *layout.Row) bool { return !value.HasLetters(row.Tokens[0].Text, 1) }
	return absDiff(line.Box[0], item.Box[0]) <= f.text.Heights[line.Page]/2 && len(line.Cells) == len(item.Cells) &&
		hasBullet(line) == hasBullet(item) && strings.Contains(line.Text, ":") == strings.Contains(item.Text, ":") &&
		strings.HasSuffix(line.Text, ".") == strings.HasSuffix(item.Text, ".")
}

// isLabelOf reports whether line is short and has all words of a label of field s, or of its only column.
func isLabelOf(s doc.FieldSpec, line *layout.Row) bool {
	labels := labelWords(s)
	if len(s.Columns) == 1 {
		labels = append(labels, labelWords(s.Columns[0])...)
	}
	return value.CountWords(line.Text) <= maxLabelWords && matchHeading(labels, wordSet(line.Text)) == 1
}

// hasTotalsLabel reports whether a line outside a table is labelled as a total or as an amount that is carried over.
func hasTotalsLabel(line *layout.Row) bool {
	return value.HasDigit(line.Text) && (locale.HasPrefix("sums", line.Text) ||
		locale.HasPrefix("subtotals", line.Text) || locale.Has("carried over", line.Text))
}
