package tablelayout

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// maxRowKeys limits the row keys in a Lesson.
const maxRowKeys = 64

// action is what a reviewer did with an extracted row.
type action string

const (
	keep         action = "keep"
	drop         action = "drop"
	joinPrevious action = "join_previous"
	joinNext     action = "join_next"
)

// Lesson holds the corrections that turn the extracted rows of a table into the confirmed ones. It is stored as JSON, and
// must not be changed.
type Lesson struct {
	Columns []column `json:"columns,omitempty"`
	// Reassigned names the columns that are read from their printed column, and Cleared those that are left empty.
	Reassigned []string `json:"reassigned,omitempty"`
	Cleared    []string `json:"cleared,omitempty"`
	// AddsRows means that extraction missed rows.
	AddsRows bool `json:"adds_rows,omitempty"`
	// Rows holds what happens to a row, by the keys that setKeys assigns.
	Rows map[string]action `json:"rows,omitempty"`
	// AddsAmounts means that a merged row has the sum of the amounts of its parts.
	AddsAmounts bool `json:"adds_amounts,omitempty"`
	// AddsUp means that the confirmed rows add up to a total on the document.
	AddsUp bool `json:"adds_up,omitempty"`
}

// Headings returns the printed headings of the table's columns, by column name.
func (l *Lesson) Headings() map[string]string {
	out := map[string]string{}
	for _, c := range l.Columns {
		if c.Name != "" && c.Heading != "" {
			out[c.Name] = c.Heading
		}
	}
	return out
}

// Combine returns the first of lessons, which are ordered newest first, with the row corrections of the others that no
// newer lesson contradicts. Not every document has every kind of row. It returns nil if there are no lessons.
func Combine(lessons []*Lesson) *Lesson {
	if len(lessons) == 0 {
		return nil
	}
	out := *lessons[0]
	out.Rows = map[string]action{}
	for _, l := range slices.Backward(lessons) {
		maps.Copy(out.Rows, l.Rows)
		if slices.ContainsFunc(slices.Collect(maps.Values(l.Rows)), isJoin) {
			out.AddsAmounts = l.AddsAmounts
		}
	}
	return &out
}

func isJoin(a action) bool { return a == joinPrevious || a == joinNext }

// placedRow is a row with the line of its figures, or -1.
type placedRow struct {
	anchor int
	cells  []doc.Field
	keys   [allKeys]string // identify the kind of row as it was extracted; a key may be empty
}

func cellsOf(rows []placedRow) (out [][]doc.Field) {
	for _, row := range rows {
		out = append(out, row.cells)
	}
	return out
}

// Learn returns the corrections that lead from the extracted rows to the confirmed rows. It keeps only those that
// reproduce confirmed values on this document, so a value that was merely retyped teaches nothing. It returns nil if most
// confirmed rows are not printed.
func (r *Reader) Learn(extracted, confirmed [][]doc.Field) *Lesson {
	t := r.LocateStored(confirmed)
	located := count(t.anchors, func(i int) bool { return i >= 0 })
	if !t.IsLocated() || 2*located < len(confirmed) {
		return nil
	}
	l := &Lesson{Columns: t.grid.columns, AddsUp: r.addsUp(confirmed)}
	rows, _ := r.collectRows(l, extracted)
	l.AddsRows = slices.Contains(t.matchRows(rows), -1)
	isMissed := !slices.ContainsFunc(t.matchRows(rows), func(k int) bool { return k >= 0 })
	rows, g := r.collectRows(l, extracted)
	matches := t.matchRows(rows)
	if !slices.ContainsFunc(matches, func(k int) bool { return k < 0 }) { // otherwise, an extracted row may be the one that was not found
		l.Rows = t.learnRowActions(rows, matches)
	}
	// gains reports whether candidate reproduces more values of a column than l. Some values may be misread, but then
	// it must gain in a quarter of the rows.
	gains := func(candidate Lesson, name string) bool {
		old := r.applyRowActions(l, g.correctColumns(l, rows), allKeys)
		corrected := r.applyRowActions(&candidate, g.correctColumns(&candidate, rows), allKeys)
		return slices.ContainsFunc([]equality{isSame, isSimilar}, func(equal equality) bool {
			now, before := t.countEqual(corrected, name, equal), t.countEqual(old, name, equal)
			if isMissed { // the rules may find the table of another document, and assign its columns differently
				before = 0
			}
			return now > before && (now == located || 3*now >= 2*located && 4*(now-before) >= located)
		})
	}
	if slices.ContainsFunc(slices.Collect(maps.Values(l.Rows)), isJoin) {
		countRight := func(addsAmounts bool) int {
			return t.countEqual(r.applyRowActions(&Lesson{Rows: l.Rows, AddsAmounts: addsAmounts}, rows, allKeys), r.amountColumn(), isSame)
		}
		l.AddsAmounts = countRight(true) > countRight(false)
	}
	for _, spec := range r.spec.Columns {
		candidate := *l
		switch {
		case g.index(spec.Name) >= 0:
			candidate.Reassigned = append(slices.Clip(l.Reassigned), spec.Name)
		case hasPrinted(extracted, spec.Name) && !hasPrinted(confirmed, spec.Name):
			candidate.Cleared = append(slices.Clip(l.Cleared), spec.Name)
		default:
			continue
		}
		if gains(candidate, spec.Name) {
			*l = candidate
		}
	}
	return l
}

// hasPrinted reports whether any of the rows has a value in the named column that was not derived.
func hasPrinted(rows [][]doc.Field, name string) bool {
	return slices.ContainsFunc(rows, func(row []doc.Field) bool {
		cell := validate.Cell(row, name)
		return cell != nil && isPrinted(*cell)
	})
}

// collectRows returns the extracted rows and, if l adds rows, the printed rows that they lack, with the columns of l.
func (r *Reader) collectRows(l *Lesson, extracted [][]doc.Field) ([]placedRow, *grid) {
	var rows []placedRow
	var anchors []int
	for _, cells := range extracted {
		anchor := r.anchorByBoxes(cells)
		rows, anchors = append(rows, placedRow{anchor: anchor, cells: cells}), append(anchors, anchor)
	}
	g := r.newGrid(l.Columns, -1, anchors)
	if l.AddsRows {
		at := 0
		for _, i := range g.addRows(anchors) {
			for at < len(rows) && rows[at].anchor < i {
				at++
			}
			if cells := g.readRow(i); len(cells) > 0 {
				rows = slices.Insert(rows, at, placedRow{anchor: i, cells: cells})
			}
		}
	}
	r.setKeys(rows)
	return rows, g
}

// matchRows returns, for each row of t, the index of the same printed row in rows, or -1. A row that was not located has -2.
func (t *Table) matchRows(rows []placedRow) []int {
	byAnchor := map[int]int{}
	for k, row := range slices.Backward(rows) {
		byAnchor[row.anchor] = k
	}
	out := make([]int, len(t.anchors))
	for i, anchor := range t.anchors {
		k, ok := byAnchor[anchor]
		switch {
		case anchor < 0:
			k = -2
		case !ok:
			k = -1
		}
		out[i] = k
	}
	return out
}

// equality compares two canonical values of a type.
type equality func(t doc.FieldType, a, b string) bool

// countEqual returns the number of rows of t whose value in the named column equals that of the same row in rows.
func (t *Table) countEqual(rows []placedRow, name string, equal equality) (n int) {
	kind := t.r.specOf(name).Type
	for i, k := range t.matchRows(rows) {
		if k < 0 {
			continue
		}
		want, got := validate.Cell(t.rows[i], name), validate.Cell(rows[k].cells, name)
		if want == nil && got == nil || want != nil && got != nil && equal(kind, got.Value, want.Value) {
			n++
		}
	}
	return n
}

// learnRowActions returns what the reviewer did with the rows, by their keys. matches is the result of matchRows. A key
// that a confirmed row shares identifies no row to remove.
func (t *Table) learnRowActions(rows []placedRow, matches []int) map[string]action {
	confirmedAs := map[int]int{}
	for i, k := range matches {
		confirmedAs[k] = i
	}
	isPartOf := func(k, step int) bool {
		text := value.Squash(longestText(rows[k].cells))
		for n := k + step; n >= 0 && n < len(rows); n += step {
			if i, ok := confirmedAs[n]; ok {
				return t.absorbs(t.rows[i], rows[n].cells, rows[k].cells, text)
			}
		}
		return false
	}
	removed, kept := map[string]action{}, map[string]action{}
	for k, row := range rows {
		_, isConfirmed := confirmedAs[k]
		to, a := removed, drop
		switch {
		case isConfirmed || row.anchor < 0:
			to, a = kept, keep
		case isPartOf(k, -1):
			a = joinPrevious
		case isPartOf(k, 1):
			a = joinNext
		}
		for _, key := range row.keys {
			if _, ok := to[key]; !ok && key != "" {
				to[key] = a
			}
		}
	}
	maps.DeleteFunc(removed, func(key string, _ action) bool { return kept[key] == keep })
	out := map[string]action{}
	for _, set := range []map[string]action{removed, kept} {
		for _, key := range slices.Sorted(maps.Keys(set))[:min(len(set), maxRowKeys)] {
			out[key] = set[key]
		}
	}
	return out
}

// absorbs reports whether the confirmed row, which was extracted as own, has gained the text or the amount of part.
func (t *Table) absorbs(confirmed, own, part []doc.Field, text string) bool {
	has := func(row []doc.Field) int {
		n := 0
		for _, cell := range row {
			n += strings.Count(value.Squash(cell.Value), text)
		}
		return n
	}
	if text != "" {
		return has(confirmed) > has(own)
	}
	name := t.r.amountColumn()
	want, got := validate.Cell(confirmed, name), validate.Cell(t.r.merge(own, part, false, true), name)
	return want != nil && got != nil && validate.HasField(part, name) && isSame(doc.Money, want.Value, got.Value)
}

func longestText(row []doc.Field) (text string) {
	for _, cell := range row {
		if isText(cell.Type) && isPrinted(cell) && cell.Name != "unit" && len(cell.Value) > len(text) {
			text = cell.Value
		}
	}
	return text
}

// The keys that identify a kind of row, from the most specific.
const (
	wordKey   = iota // the first word of its text
	headerKey        // the headings above it
	shapeKey         // the columns in which it has values
	allKeys
)

// setKeys sets the keys of the rows that stand on a page.
func (r *Reader) setKeys(rows []placedRow) {
	const minHeaderCells, minWordLetters = 3, 3
	headers, header := make([]string, len(r.lines)), ""
	for i, line := range r.lines {
		isWords := !slices.ContainsFunc(line.Cells, func(cell layout.Span) bool { return !value.HasLetters(line.TextOf(cell), 1) })
		if len(line.Cells) >= minHeaderCells && isWords && r.page.AmountsOn(line) == 0 {
			header = value.Squash(line.Text)
			header = "header:" + strings.ToValidUTF8(header[:min(len(header), maxHeadingLength)], "")
		}
		headers[i] = header
	}
	for k, row := range rows {
		if row.anchor < 0 {
			continue
		}
		words := strings.Fields(longestText(row.cells))
		if i := slices.IndexFunc(words, func(w string) bool { return value.HasLetters(w, minWordLetters) && !value.HasDigit(w) }); i >= 0 {
			rows[k].keys[wordKey] = "word:" + value.Squash(words[i])
		}
		rows[k].keys[headerKey], rows[k].keys[shapeKey] = headers[row.anchor], "shape:"
		for _, cell := range row.cells {
			if isPrinted(cell) {
				rows[k].keys[shapeKey] += cell.Name + " "
			}
		}
	}
}
