package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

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
