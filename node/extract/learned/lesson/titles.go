package lesson

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/forms"
)

// withTitleLabels returns t with labels for the fields and columns that have none: their title and their name. If the
// document prints neither, the most similar printed label is added, such as "Net amount payable" for "Net pay".
// The second result lists those guesses. Built-in types are returned unchanged.
func withTitleLabels(reading doc.Reading, t doc.Type, wordingOf func(field string) Wording) (doc.Type, GuessedLabels) {
	if !types.ReliesOnLayouts(t.Name) || !slices.ContainsFunc(t.Fields, lacksLabels) {
		return t, nil
	}
	original, guessed := t.Fields, GuessedLabels{}
	t.Fields = titlesAsLabels(original)
	for i, adapted := range forms.AdaptLabels(reading, t).Fields {
		spec := original[i]
		isTaught := slices.ContainsFunc(slices.Collect(maps.Values(wordingOf(spec.Name)[spec.Name])), func(s CaptionStats) bool { return s.Right > 0 })
		// A cross-check accepts a needed value by its label, so the label must not be a guess.
		if needsLabel(spec) && !isTaught && !slices.Contains(t.Needed, spec.Name) {
			guessed.add(labelOwner{field: spec.Name}, t.Fields[i], adapted.Labels)
			t.Fields[i].Labels = adapted.Labels
		}
		for k, column := range spec.Columns {
			if needsLabel(column) {
				guessed.add(labelOwner{spec.Name, column.Name}, t.Fields[i].Columns[k], adapted.Columns[k].Labels)
				t.Fields[i].Columns[k].Labels = adapted.Columns[k].Labels
			}
		}
	}
	return t, guessed
}

// GuessedLabels holds the printed labels that only resemble the name of their field or column, as in page.Label.Form.
type GuessedLabels map[labelOwner][]string

// labelOwner names a field, or a column of a table.
type labelOwner struct{ field, column string }

// add records the labels that spec neither has nor quotes in its description.
func (g GuessedLabels) add(owner labelOwner, spec doc.FieldSpec, labels []string) {
	for _, label := range labels {
		if !slices.Contains(spec.Labels, label) && !forms.IsQuotedLabel(spec, label) {
			g[owner] = append(g[owner], value.Squash(label))
		}
	}
}

// HasLabel reports whether form is a guessed label of the named field.
func (g GuessedLabels) HasLabel(field, form string) bool {
	return slices.Contains(g[labelOwner{field: field}], form)
}

// HasColumn reports whether the heading of a table's column was guessed.
func (g GuessedLabels) HasColumn(table, column string) bool {
	return len(g[labelOwner{table, column}]) > 0
}

// ReadTable returns the table that spec defines, with warnings about the rows and cells that were left out.
func (r *Reader) ReadTable(spec doc.FieldSpec) (doc.Field, []doc.Warning) {
	guessed := map[string][]string{}
	for _, column := range spec.Columns {
		guessed[column.Name] = r.Guessed[labelOwner{spec.Name, column.Name}]
	}
	return forms.Reader{Page: r.Page}.Table(spec, guessed)
}

// NewWithoutGuesses is like New, but omits the costly search for printed labels that resemble the titles of fields.
func NewWithoutGuesses(reading doc.Reading, t doc.Type) *Reader {
	t.Fields = titlesAsLabels(t.Fields)
	return New(reading, t)
}

// needsLabel reports whether a field has no label, and cannot be found without one.
func needsLabel(spec doc.FieldSpec) bool {
	return learnsLabels(doc.FieldSpec{Type: spec.Type, Hint: spec.Hint}) &&
		!slices.ContainsFunc(spec.Labels, func(l string) bool { return !strings.HasPrefix(l, "!") })
}

func lacksLabels(spec doc.FieldSpec) bool {
	return needsLabel(spec) || slices.ContainsFunc(spec.Columns, needsLabel)
}

// titlesAsLabels returns a copy of specs in which the fields and columns without labels have their title and name as labels.
func titlesAsLabels(specs []doc.FieldSpec) []doc.FieldSpec {
	out := slices.Clone(specs)
	for i := range out {
		f := &out[i]
		if f.Columns = titlesAsLabels(f.Columns); !needsLabel(*f) {
			continue
		}
		name := strings.ReplaceAll(f.Name, "_", " ")
		f.Title = cmp.Or(f.Title, name)
		if f.Labels = slices.Concat([]string{f.Title}, f.Labels); value.Squash(name) != value.Squash(f.Title) {
			f.Labels = append(f.Labels, name)
		}
		f.Labels = append(f.Labels, numberSpellings(f.Title)...)
	}
	return out
}

// numberSpellings returns the other spellings of a title that ends in a word for "number": "Ticket no" for "Ticket number".
func numberSpellings(title string) (out []string) {
	words := []string{"no", "number", "nr", "nummer"}
	at := strings.LastIndexAny(title, " -")
	if last := value.Squash(title[at+1:]); at > 0 && slices.Contains(words, last) {
		for _, w := range slices.DeleteFunc(words, func(w string) bool { return w == last }) {
			out = append(out, title[:at]+" "+w)
		}
	}
	return out
}
