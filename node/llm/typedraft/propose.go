package typedraft

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Limits of a proposal.
const (
	maxProposedFields  = 40
	maxProposedTables  = 5
	maxProposedColumns = 40
	maxLabelLength     = 80 // characters
	maxValueWords      = 25 // a longer value is running text
	maxTitleWords      = 5  // of a table
)

const defaultTableTitle = "Line items"

// Propose drafts an unsaved type from the headings, labelled values, checkboxes and tables of first, and of the others
// that have its layout. Text that varies between them is never part of a name. The type contains only fields and
// columns for which Extract finds a value in some example, and so may have none.
func Propose(first Example, others ...Example) (doc.Type, error) {
	s := newSeries(first, others)
	t, tables := titledType(s.title()), s.tableRows()
	rows := append(s.fieldRows(tables), tables...)
	for changed := true; changed && len(rows) > 0; { // each field influences how the others are read
		isFound, err := s.findRows(t, rows)
		if err != nil {
			return t, err
		}
		if rows, changed = keepFound(rows, isFound); !changed {
			values := newFieldValues(rows, s)
			t = titledType(values.cut(t.Title))
			rows, changed = values.removeFrom(rows)
		}
	}
	return Apply(t, rows)
}

// titledType returns a type without fields that is recognised by its title.
func titledType(title string) doc.Type {
	t := doc.Type{Title: title}
	if title != "" {
		t.Keywords = []string{strings.Join(strings.Fields(strings.ReplaceAll(title, ",", " ")), " ")}
	}
	return t
}

// findRows returns the fields and columns for which extraction finds the printed value in some document.
func (s series) findRows(t doc.Type, rows []Row) (map[*Row]bool, error) {
	isFound := map[*Row]bool{}
	for _, d := range s {
		if len(isFound) == len(scalars(rows)) {
			break
		}
		found, err := d.find(t, rows)
		if err != nil {
			return nil, err
		}
		for i, r := range rows {
			if values := found[&rows[i]]; len(values) > 0 {
				if printed := d.field(r.Labels[0]); printed.value != "" && (printed.ticked > 0 || isSameValue(values[0], printed.value)) {
					isFound[&rows[i]] = true
				}
			}
			for k := range r.Children {
				if len(found[&r.Children[k]]) > 0 {
					isFound[&r.Children[k]] = true
				}
			}
		}
	}
	return isFound, nil
}

// keepFound returns rows without those that have no value, and reports whether it changed any. A row of a specific kind
// first becomes text.
func keepFound(rows []Row, isFound map[*Row]bool) (kept []Row, changed bool) {
	for i, r := range rows {
		switch {
		case r.Kind == kindTable:
			columns, columnsChanged := keepFound(r.Children, isFound)
			if r.Children, changed = columns, changed || columnsChanged; len(columns) < 2 {
				continue
			}
		case !isFound[&rows[i]] && r.Kind != kindText:
			r.Kind, changed = kindText, true
		case !isFound[&rows[i]]:
			continue
		}
		kept = append(kept, r)
	}
	return kept, changed || len(kept) < len(rows)
}

// isSameValue reports whether extraction has found the value that is printed at a label, perhaps with more or fewer lines.
func isSameValue(found, printed string) bool {
	a, b := value.Squash(found), value.Squash(printed)
	return len(strings.Fields(found)) <= maxValueWords && (strings.Contains(a, b) || strings.Contains(b, a))
}

// labelledRow returns the row for a printed label. The row keeps finding its value when the user renames it.
func (s series) labelledRow(label string, values []string) Row {
	return Row{Name: listMarker.ReplaceAllString(label, ""), Kind: s[0].kindOf(label, values), Labels: []string{label}}
}

func isUsableLabel(label string) bool {
	return value.HasLetters(listMarker.ReplaceAllString(label, ""), 1) && !strings.HasPrefix(label, "(") &&
		utf8.RuneCountInString(label) <= maxLabelLength && !includesValue(label)
}

// fieldRows returns a row for each distinct label that most documents print. A label that has no value in the first
// document needs a value in two others.
func (s series) fieldRows(tables []Row) (rows []Row) {
	seen := map[string]bool{value.Squash(s[0].heading): true}
	for _, d := range s {
		for _, f := range d.fields {
			form := value.Squash(f.label)
			if seen[form] || !isUsableLabel(f.label) || !s.isFixed(f.label) || len(rows) == maxProposedFields {
				continue
			}
			seen[form] = true
			var values []string
			for _, other := range s {
				if printed := other.field(f.label); printed.value != "" {
					values, f.ticked = append(values, strings.ReplaceAll(printed.value, "\n", " ")), max(f.ticked, printed.ticked)
				}
			}
			// A table of one row looks like values below their labels.
			isColumn := len(values) < len(s) && slices.ContainsFunc(tables, func(t Row) bool { return hasName(t.Children, f.label) })
			if isColumn || d != s[0] && len(values) < 2 || len(f.options) == 0 && s.isBoilerplate(values) {
				continue
			}
			r := s.labelledRow(f.label, values)
			if len(f.options) > 0 {
				r = s.withOptions(r, f)
			}
			rows = append(rows, r)
		}
	}
	return rows
}
