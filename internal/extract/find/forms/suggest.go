package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

const (
	maxSuggestedFields = 20
	maxTitleLength     = 100 // bytes
)

// SuggestType drafts a document type from an example: its heading as the title and keyword, a field for each likely
// label, and the first table. The type and its fields have no names yet.
func SuggestType(reading doc.Reading) doc.Type {
	reading, _ = layout.Deskew(reading)
	found := analyse(layout.Arrange(attachColons(reading)), nil)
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

// Outline returns the heading of a document of unknown type, or "", and its likely pairs in reading order.
func Outline(reading doc.Reading) (heading string, pairs []Pair) {
	reading, _ = layout.Deskew(reading)
	found := analyse(layout.Arrange(attachColons(reading)), nil)
	return found.guessHeading(), found.likelyPairs()
}

// attachColons returns a copy of reading in which each colon that stands apart is appended to the label before it.
// Forms often align their colons in a column, where a colon would be taken for the label's value.
func attachColons(reading doc.Reading) doc.Reading {
	reading.Pages = slices.Clone(reading.Pages)
	for n, page := range reading.Pages {
		words := slices.Clone(page.Words)
		for i, colon := range page.Words {
			if colon.Text != ":" {
				continue
			}
			if last := wordBefore(page.Words, colon.Box); last >= 0 && strings.TrimRight(words[last].Text, "0123456789:") == words[last].Text {
				words[last].Text += ":"
				words[i].Text = ""
			}
		}
		reading.Pages[n].Words = slices.DeleteFunc(words, func(w doc.Word) bool { return w.Text == "" })
	}
	return reading
}

// wordBefore returns the index of the nearest word to the left of box on the same line, or -1.
func wordBefore(words []doc.Word, box doc.Box) int {
	nearest, middle := -1, (box[1]+box[3])/2
	for i, w := range words {
		if w.Box[2] <= box[0] && w.Box[1] <= middle && middle <= w.Box[3] && (nearest < 0 || w.Box[2] > words[nearest].Box[2]) {
			nearest = i
		}
	}
	return nearest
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

// suggestField returns a field with a printed label.
func suggestField(label string, values ...string) doc.FieldSpec {
	return doc.FieldSpec{Title: label, Labels: []string{label}, Type: FormatOf(label, values)}
}

// FormatOf returns the most specific format that all the printed values have. Their label only distinguishes an
// identifier from a number.
func FormatOf(label string, values []string) doc.FieldType {
	formats := []doc.FieldType{doc.Date, doc.IBAN, doc.Email, doc.Percent, doc.Money, doc.Number, doc.Identifier, doc.YesNo}
	for _, format := range formats {
		if len(values) == 0 || slices.ContainsFunc(values, func(text string) bool { return !hasFormat(format, text) }) {
			continue
		}
		if format == doc.Number && isLabelledIdentifier(label, values[0]) {
			return doc.Identifier
		}
		return format
	}
	return doc.Text
}

// isLabelledIdentifier reports whether label marks a number as an identifier, as "Order no." and "Serial #" do.
func isLabelledIdentifier(label, number string) bool {
	endsWithSign := slices.ContainsFunc([]string{"#", "№", "n°", "nº"}, func(sign string) bool { return strings.HasSuffix(strings.ToLower(label), sign) })
	return hasNumberWord(label) && hasFormat(doc.Identifier, number) || endsWithSign && strings.Trim(number, "0123456789") == ""
}

// hasFormat reports whether the whole of text is a value of the given format.
func hasFormat(format doc.FieldType, text string) bool {
	isWhole := func(f value.Found) bool { return !value.HasAlnum(text[:f.Start] + text[f.End:]) }
	switch format {
	case doc.Identifier:
		return value.HasDigit(text) && !strings.ContainsAny(text, " ,:") && text == strings.ToUpper(text)
	case doc.YesNo:
		_, ok := value.Canonical(doc.YesNo, text, value.Hints{})
		return ok && value.HasLetters(text, 2) && !strings.Contains(text, " ")
	case doc.Number:
		isPadded := len(text) > 1 && text[0] == '0' && value.HasDigit(text[1:2])
		isCode := value.HasLetters(text, 1) && !strings.Contains(text, " ") // a number would lose the letter of "19b"
		return !isPadded && !isCode && slices.ContainsFunc(value.FindQuantities(text, value.Hints{}), func(q value.Quantity) bool { return isWhole(q.Found) })
	case doc.Money:
		amount, ok := value.ParseMoney(text, value.Hints{})
		return ok && isFigure(text) && (amount.Currency != "" || strings.ContainsFunc(text, isCurrencySymbol) || !value.HasLetters(text, 1) && value.CentsForm.MatchString(text))
	}
	return slices.ContainsFunc(value.Find(format, text, value.Hints{}), isWhole)
}
