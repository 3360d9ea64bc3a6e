package jsonschema

import (
	"cmp"
	"regexp"
	"strings"
	"unicode"
)

var wordStart = regexp.MustCompile(`([\p{Ll}\d])(\p{Lu})|(\p{Lu})(\p{Lu}\p{Ll}{2})`)

// splitWords separates the words of an identifier such as netWeight or net_weight.
func splitWords(identifier string) string {
	return strings.Join(strings.Fields(wordStart.ReplaceAllString(strings.ReplaceAll(identifier, "_", " "), "$1$3 $2$4")), " ")
}

// titleOf returns a title for display. A title that a generator derived from an identifier, such as "NetWeight" or
// "Net Weight", becomes "Net weight". Without a title, the name serves.
func titleOf(title, name string) string {
	title, name = shorten(strings.TrimSpace(title), maxTitle), shorten(name, maxTitle)
	if strings.EqualFold(title, strings.ReplaceAll(name, "_", " ")) && len(splitWords(title)) < len(splitWords(name)) {
		title = "" // Pydantic titles ticketNumber "Ticketnumber"
	}
	if strings.Contains(title, " ") && !strings.EqualFold(title, splitWords(name)) {
		return title
	}
	words := strings.Fields(splitWords(cmp.Or(title, name)))
	for i, w := range words {
		words[i] = lowerFirst(w)
	}
	runes := []rune(strings.Join(words, " "))
	if len(runes) > 0 {
		runes[0] = unicode.ToUpper(runes[0])
	}
	return shorten(string(runes), maxTitle)
}

// lowerFirst lowers the first letter of text, unless text begins with an abbreviation such as "VAT".
func lowerFirst(text string) string {
	runes := []rune(text)
	if len(runes) > 1 && unicode.IsLower(runes[1]) {
		runes[0] = unicode.ToLower(runes[0])
	}
	return string(runes)
}
