package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

const (
	maxSuggestedFields = 20
	maxTitleLength     = 100 // bytes
)

// SuggestType drafts a document type from an example: its heading as the title and keyword, a field for each likely
// label, and the first table. The type and its fields have no names yet.
func SuggestType(reading doc.Reading) doc.Type {
	reading, _ = layout.Deskew(reading)
	found := analyse(layout.Arrange(reading), nil)
	t := doc.Type{Title: found.guessHeading()}
	if t.Title != "" {
		t.Keywords = []string{strings.Join(strings.Fields(strings.ReplaceAll(t.Title, ",", " ")), " ")}
	}
	seen := map[string]bool{value.Squash(t.Title): true}
	for _, p := range found.likelyPairs() {
		if form := value.Squash(p.Label()); !seen[form] && !strings.HasPrefix(p.Label(), "(") && len(t.Fields) < maxSuggestedFields && len(p.Label()) <= maxTitleLength {
			t.Fields, seen[form] = append(t.Fields, suggestField(p.Label(), joinLines(p.value))), true
		}
	}
	if len(found.tables) > 0 {
		t.Fields = append(t.Fields, suggestTable(found.tables[0]))
	}
	return t
}

// suggestTable returns a table field with a column for each cell of the header, which is the first of rows.
func suggestTable(rows []*layout.Row) doc.FieldSpec {
	table := doc.FieldSpec{Title: "Line items", Type: doc.Table}
	for _, head := range rows[0].Cells {
		var values []string
		for _, row := range rows[1:] {
			if cells := cellsUnder(row, rows[0].BoxOf(head)); len(cells) > 0 {
				values = append(values, row.TextOf(cells[0]))
			}
		}
		table.Columns = append(table.Columns, suggestField(rows[0].TextOf(head), values...))
	}
	return table
}

// suggestField returns a field with a printed label, in the most specific format that all its values have.
func suggestField(label string, values ...string) doc.FieldSpec {
	spec := doc.FieldSpec{Title: label, Labels: []string{label}, Type: doc.Text}
	for _, format := range []doc.FieldType{doc.Date, doc.IBAN, doc.Email, doc.Percent, doc.Money, doc.Number, doc.Identifier} {
		if len(values) > 0 && !slices.ContainsFunc(values, func(text string) bool { return !hasFormat(format, text) }) {
			spec.Type = format
			break
		}
	}
	if spec.Type == doc.Number && hasNumberWord(label) && hasFormat(doc.Identifier, values[0]) {
		spec.Type = doc.Identifier
	}
	return spec
}

// hasFormat reports whether the whole of text is a value of the given format.
func hasFormat(format doc.FieldType, text string) bool {
	isWhole := func(f value.Found) bool { return !value.HasAlnum(text[:f.Start] + text[f.End:]) }
	switch format {
	case doc.Identifier:
		return value.HasDigit(text) && !strings.Contains(text, " ")
	case doc.Number:
		isPadded := len(text) > 1 && text[0] == '0' && value.HasDigit(text[1:2])
		return !isPadded && slices.ContainsFunc(value.FindQuantities(text, value.Hints{}), func(q value.Quantity) bool { return isWhole(q.Found) })
	case doc.Money:
		amount, ok := value.ParseMoney(text, value.Hints{})
		return ok && isFigure(text) && (amount.Currency != "" || strings.ContainsFunc(text, isCurrencySymbol) || !value.HasLetters(text, 1) && value.CentsForm.MatchString(text))
	}
	return slices.ContainsFunc(value.Find(format, text, value.Hints{}), isWhole)
}
