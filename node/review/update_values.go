package review

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// convertField returns the stored values of a field under its new definition spec, and updates the review to match. It
// returns false if spec cannot hold the values.
func (u *typeUpdate) convertField(stored []doc.Field, former, spec doc.FieldSpec) (out []doc.Field, fits bool) {
	if former.Repeated && !spec.Repeated && len(stored) > 1 {
		return nil, false
	}
	var values []string
	for _, f := range stored {
		if f, fits = u.convertValue(f, former, spec); !fits {
			return nil, false
		}
		out, values = append(out, f), append(values, f.Value)
	}
	u.review = typechange.RenameInReview(u.review, former.Name, spec.Name)
	for _, labels := range []map[string]string{u.review.Labels, u.review.Approved} {
		if former.Type != spec.Type && labels[spec.Name] != "" {
			labels[spec.Name] = doc.JoinValues(values)
		}
	}
	return out, true
}

// convertValue returns the value, table or cell f under its new definition spec, or false if spec cannot hold it.
func (u *typeUpdate) convertValue(f doc.Field, former, spec doc.FieldSpec) (doc.Field, bool) {
	f.Name = spec.Name
	switch {
	case (f.Type == doc.Table) != (spec.Type == doc.Table):
		return f, false
	case f.Type == doc.Table:
		f.Rows = slices.Clone(f.Rows)
		for i, row := range f.Rows {
			f.Rows[i] = u.convertRow(row, former, spec)
		}
	case former.Type != spec.Type && f.Value != "":
		converted, ok := u.reinterpret(f, spec)
		if !ok {
			return f, false
		}
		f.Currency = cmp.Or(namedCurrency(spec.Type, f.Value+" "+f.Unit, u.hints), converted.Currency)
		f.Value, f.Type, f.Unit = converted.Value, spec.Type, converted.Unit
	}
	return f, true
}

// reinterpret returns the value of f in the format of spec. The new reading of the same text takes precedence, because
// the page shows how its numbers and dates are written.
func (u *typeUpdate) reinterpret(f doc.Field, spec doc.FieldSpec) (doc.Field, bool) {
	if read := u.extracted.Field(spec.Name); read != nil && read.Type == spec.Type && read.Raw == f.Value {
		return *read, jsonschema.Check(spec, read.Value) == nil
	}
	if spec.Type == doc.Text || spec.Type == doc.Identifier {
		f.Value = u.printedText(f)
	}
	hints := u.hints
	if f.Type == doc.Money || f.Type == doc.Number || f.Type == doc.Percent {
		hints.Decimal = '.'
	}
	text, err := canonical(spec, f.Value, hints)
	out := doc.Field{Value: text, Unit: enteredUnit(spec.Type, f.Value, hints)}
	if spec.Type == doc.Money {
		out.Currency = cmp.Or(f.Currency, hints.Currency)
	}
	return out, err == nil && !jsonschema.BreaksConstraint(spec, text)
}

// printedText returns the value of f as it is printed, with the leading zeros and the unit that its format left out.
// An amount keeps a currency that is not the currency of its document.
func (u *typeUpdate) printedText(f doc.Field) string {
	text := f.Value
	if parsed, ok := value.Parse(f.Type, f.Raw, u.hints); ok && parsed.Value == f.Value {
		text = f.Raw
	}
	if !strings.Contains(text, f.Unit) {
		text += " " + f.Unit
	}
	if f.Currency != "" && f.Currency != u.hints.Currency && namedCurrency(f.Type, text, u.hints) == "" {
		text += " " + f.Currency
	}
	return text
}

// convertRow returns row without the cells of removed columns. A cell that its column cannot hold needs a review.
func (u *typeUpdate) convertRow(row []doc.Field, former, spec doc.FieldSpec) (out []doc.Field) {
	for _, column := range spec.Columns {
		old, _ := typechange.FormerSpec(former.Columns, spec.Columns, column)
		cell := validate.Cell(row, old.Name)
		if cell == nil {
			continue
		}
		if converted, fits := u.convertValue(*cell, old, column); fits {
			if u.isHeld(former.Name, old.Name) {
				converted = u.restoreCell(converted, column)
			}
			out = append(out, converted)
		} else {
			out = append(out, withDisplaced(nil, []doc.Field{*cell}, column)...)
			u.markAdded(spec.Name, column.Name, true)
		}
	}
	for i, cell := range row { // an e-invoice has further cells, such as the base quantity of a price
		if validate.Column(former, cell.Name) < 0 && validate.Column(spec, cell.Name) < 0 {
			out = slices.Insert(out, min(i, len(out)), cell)
		}
	}
	return out
}

// withAlternatives returns read, or else an empty value, with the former values as its alternatives.
func withAlternatives(read, former []doc.Field, spec doc.FieldSpec) []doc.Field {
	if read = slices.Clone(read); len(read) == 0 {
		read = []doc.Field{{Name: spec.Name, Type: spec.Type, Source: doc.FromText}}
	}
	read[0].Alternatives = nil
	for _, f := range former {
		read[0].Alternatives = append(read[0].Alternatives, doc.Alternative{Value: f.Value, Confidence: f.Confidence})
	}
	return read
}

// addColumns returns table with the cells of its new columns. Its rows stay. If a column has values, but a row is not
// among those that were read, the column needs a review.
func (u *typeUpdate) addColumns(table doc.Field, spec doc.FieldSpec) doc.Field {
	read := *cmp.Or(u.extracted.Field(spec.Name), &doc.Field{})
	matches, all := alignRows(table.Rows, read.Rows), slices.Concat(read.Rows...)
	for _, a := range u.ToRead {
		if a.Field != spec.Name {
			continue
		}
		isMissing := slices.Contains(matches, -1) && validate.HasField(all, a.Column)
		staysHeld := u.isHeld(a.Field, a.Column)
		var cells []doc.Field
		for i, row := range table.Rows {
			var cell *doc.Field
			if matches[i] >= 0 {
				cell = validate.Cell(read.Rows[matches[i]], a.Column)
			}
			old := validate.Cell(row, a.Column)
			if cell != nil && (old == nil || old.Value != cell.Value && u.mayReplaceCell(*old)) {
				added := *cell
				staysHeld = false
				if accept.IsGuessed(read) {
					accept.Record(&added, accept.GuessedLabel)
				}
				table.Rows[i] = validate.SortCells(spec, append(without(row, a.Column), added))
			}
			if cell = validate.Cell(table.Rows[i], a.Column); cell != nil {
				cells, isMissing = append(cells, *cell), isMissing || len(displacedEntries(*cell)) > 0
			}
		}
		isMissing = isMissing || len(cells) < len(table.Rows) && spec.Columns[validate.Column(spec, a.Column)].Required
		wasCorrected := u.offerCorrectedCells(table, spec, a.Column)
		u.markAdded(a.Field, a.Column, isMissing || staysHeld || wasCorrected || u.isInDoubt(spec, cells))
	}
	return table
}

// mayReplaceCell reports whether a new reading may replace the stored cell.
func (u *typeUpdate) mayReplaceCell(cell doc.Field) bool {
	return !isEntered(cell) && len(displacedEntries(cell)) == 0 && (u.wasAnswered() || !isAnswer(cell))
}

// alignRows returns for each stored row the index of the same row in read, or -1. Rows with equal cells match in their
// order. A row that a reviewer has corrected matches the only remaining row that shares the most cells, and at least half.
// If a reviewer has deleted one of several rows that differ only in new columns, the others have no match.
func alignRows(stored, read [][]doc.Field) []int {
	key := func(cell doc.Field) [2]string { return [2]string{cell.Name, value.CompareForm(cell.Type, cell.Value)} }
	rowsWith := map[[2]string][]int{}
	for k, row := range read {
		for _, cell := range row {
			rowsWith[key(cell)] = append(rowsWith[key(cell)], k)
		}
	}
	matches, isTaken := slices.Repeat([]int{-1}, len(stored)), make([]bool, len(read))
	shared := make([]int, len(read))
	for _, isExact := range []bool{true, false} {
		for i, row := range stored {
			if matches[i] >= 0 || len(read) == 0 || len(row) == 0 {
				continue
			}
			clear(shared)
			for _, cell := range row {
				for _, k := range rowsWith[key(cell)] {
					if !isTaken[k] {
						shared[k]++
					}
				}
			}
			most := slices.Max(shared)
			k := slices.Index(shared, most)
			if most == len(row) || !isExact && 2*most >= len(row) && !slices.Contains(shared[k+1:], most) {
				matches[i], isTaken[k] = k, true
			}
		}
	}
	hasCells := func(k int, row []doc.Field) bool {
		return !slices.ContainsFunc(row, func(cell doc.Field) bool {
			_, isFound := slices.BinarySearch(rowsWith[key(cell)], k)
			return !isFound
		})
	}
	for i, match := range matches {
		isRival := func(k int) bool { return !isTaken[k] && hasCells(k, stored[i]) && !hasCells(k, read[match]) }
		if match >= 0 && slices.ContainsFunc(rowsWith[key(stored[i][0])], isRival) {
			matches[i] = -1
		}
	}
	return matches
}
