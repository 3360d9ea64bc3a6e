package party

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Patterns for a house number or a range of two: 12, 12 a, 12-14. Three numbers would be a date, unless a street
// precedes them.
const (
	oneHouse  = `\d{1,4}\s?[a-zA-Z]?`
	nextHouse = `(?:\s?[-–/&]\s?` + oneHouse + `)`
	house     = oneHouse + nextHouse + `?`
)

// Patterns that classify a line. They match categories of words in many languages, never specific names.
var (
	// Trade matches a word for a type of business.
	Trade = locale.NewPattern(`(?i){trades}`)
	// Street matches any word or number of a street, a building or a part of a building; "#01-1377" is a floor and
	// unit in Singapore.
	Street = locale.NewPattern(`(?i){streets before}|{streets behind}|{buildings}|^\d{1,5}\s+[nsew]\.?\s+\w|(?:^|[,(])\W*no\s*[.:,]?\s*\d|\b(?:pt|lot|ptd)\d` +
		`|(?:^|[\pL,]\W*)\bkg\b\W+\pL|\pL\s+{streets at an end}\.?\s*(?:[,#\d]|$)|#\d{2}-\d{2,4}\b`)
	// startsNo matches a line that starts with a possible house or plot number.
	startsNo    = locale.NewPattern(`(?i)^\W*(?:no\.?\s*[:.]?\s*[a-z]{0,2}-?\d|{plots}|g[- ]?\d|\d{1,5}[a-z]?\s*[,&\-/]|\d{1,5}[a-z]?\s+[a-z]|[a-z]{1,2}-?\d{1,4}\b)`)
	houseNumber = pattern.New(`^\s*` + house + `\s*$`)
	houseAlone  = locale.NewPattern(`(?i)^\W*(?:no|{plots-})\W*[a-z]{0,2}-?` + oneHouse + `(?:\s*[&,/-]\s*` + oneHouse + `)*\W*$`)
	// housed matches words preceded or followed by a house number.
	housed = pattern.New(`\pL{2}(?:.*\pL)?\.?,?\s` + oneHouse + nextHouse + `*\s*$|^\s*\d?` + house + `,?\s+\pL{2}`)
	// postcode matches a postcode anywhere in a line, even a misread line; parsePlace parses a line that holds
	// only postcode and town.
	postcode = pattern.New(`(?i)(\b\d{5}(-\d{4})?\b|\bsingapore\W{0,2}\d{6}\b|\b[a-z]{1,2}\d{1,2}[a-z]?\s?\d[a-z]{2}\b|\b[a-z]\d[a-z]\s?\d[a-z]\d\b|\b[a-z]\d[\dw]\s[a-z][\da-z]{3}\b` +
		`|(^|[\s-])[1-9]\d{3}\s+[a-zäöüéèA-Z]{3,}|\b\d{4}\s?[a-z]{2}\s|\b\d{3}\s\d{2}\s+[a-z]|\b\d{2}-\d{3}\s+\pL{3})`)
	// numbered matches a plot, shop or order number, which may look like a postcode.
	numbered = locale.NewPattern(`(?i)(?:{plots}|{numbered things}|\bno\b)[\s.:#]*\d[\d-]*`)
	// contact matches the start of a telephone number, an e-mail or web address, or a company number.
	contact = locale.NewPattern(`(?i)(?:^|\W){contacts}|(?:^|\s)[tmf]\s?[.:]?\s?[+(]?\d[\d ()-]{6,}\d|\S@|@\S|\.com\b|www\.`)
	// caption matches text that is not a name: the label of a number or an address, or a salutation.
	caption = locale.NewPattern(`(?i){numbered things-}[.\s-]*(?:{-numbers}|id\b|#)|^(?:{buyers}\s)?{buyers-}\W*(?:#|{-numbers}|{-codes})(?:\W|$)` +
		`|\((?:{trade numbers}|0088)\)|^\W*{no names}|^(?:{address heads}\.?|{registered offices}|(?:{kinds of addresses-}\s?)?{-addresses})$`)
	// notLegal matches text that resembles or contains a legal form but is a village, a weight, a company number,
	// or an e-mail or web address.
	notLegal = locale.NewPattern(`(?i)(?:^\W*|\d\s?)kg\b|^\W*co\.\s?{register marks}|\S+@\S+|(?:www\s?\.|https?:)\s?\S+`)
)

// lineKind is the class of a text line, such as company name or address. Trained models depend on these numeric
// values.
type lineKind int

const (
	plainLine lineKind = iota
	companyLine
	addressLine
	contactLine
	headingLine
	noiseLine // on a receipt: too few letters to classify
	stopLine  // on a receipt: a date or an amount, which ends the header
	lineKinds
)

// minAddressBytes is the number of bytes before contact details on a line above which that text may be an address.
const minAddressBytes = 12

// classifyLine returns the class of a line, judged by its text alone.
func classifyLine(s string) lineKind {
	text := s
	if bare := bracketNo.ReplaceAllString(s, ""); value.HasLetters(bare, 3) {
		text = bare // a registration number is as long as a postcode
	} else if digits, _ := value.Counts(s); bare != s && digits >= 4 && !value.HasLetters(bare, 1) {
		return contactLine // the number stands alone, however the words before it were recognised
	}
	legal := isCompany(text)
	role, _ := cutRoleLabel(s)
	reach := contact.FindStringIndex(s)
	switch {
	case role == doc.PartySeller:
		return companyLine
	case role != doc.PartyNone:
		return headingLine
	case beginsWithKeyword(text, "former names"), !legal && (beginsWithKeyword(s, "ways") || isRoleLabel(s)):
		return contactLine
	case reach != nil && !legal && strings.ContainsAny(s, "@:.0123456789") && !startsWithStreet(s): // and not "Mobile Mart"
		if before := s[:reach[0]]; len(before) > minAddressBytes && (Street.MatchString(before) || postcode.MatchString(before)) {
			return addressLine
		}
		return contactLine
	case !legal && caption.MatchString(s) && !Street.MatchString(s):
		return headingLine
	case legal && !postcode.MatchString(text) && !startsWithStreet(text):
		return companyLine
	case addressScore(text) >= addressSign:
		return addressLine
	}
	return plainLine
}

// isCompany reports whether s contains a genuine legal form, as opposed to a lookalike such as a weight in kg.
func isCompany(s string) bool {
	return hasLegalForm(s) && hasLegalForm(notLegal.ReplaceAllString(s, ""))
}

// addressSign is the score of a street, a postcode or a state, each sufficient to mark an address. A leading
// number and a trailing comma score 1 each.
const addressSign = 2

// addressScore rates how much the text line s looks like part of a postal address; 0 means not at all. A street, a
// postcode and a leading word for an area each add addressSign points. A leading number and a trailing comma each
// add one point.
func addressScore(s string) int {
	n := 0
	for _, sign := range []bool{Street.MatchString(s), hasPostcode(s), beginsWithKeyword(s, "areas")} {
		if sign {
			n += addressSign
		}
	}
	for _, hint := range []bool{startsNo.MatchString(s), endsInComma(s)} {
		if hint {
			n++
		}
	}
	return n
}

func endsInComma(s string) bool { return strings.HasSuffix(strings.TrimSpace(s), ",") }

// hasPostcode reports whether s contains a postcode that is not a plot, shop or order number.
func hasPostcode(s string) bool {
	return postcode.MatchString(s) && postcode.MatchString(numbered.ReplaceAllString(s, ""))
}

func startsWithStreet(s string) bool { return startsNo.MatchString(s) && Street.MatchString(s) }

// looksLikeStreet reports whether s is a street with a house number, or a substitute such as an estate or PO box.
func looksLikeStreet(s string) bool {
	return !hasLegalForm(s) && (housed.MatchString(s) || beginsWithKeyword(s, "streets before") && value.HasDigit(s) || beginsWithKeyword(s, "estates", "post boxes"))
}

func hasStreetWord(s string) bool { return hasKeyword(s, "streets before", "streets behind") }

// endsInStreet reports whether s has several words and the last is a street word: "De Silva St".
func endsInStreet(s string) bool {
	i := strings.LastIndexByte(s, ' ')
	return i > 0 && (locale.Is("streets behind", s[i:]) || locale.Is("streets at an end", s[i:]))
}
