package party

import (
	"strings"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// house is the number of a house, or of two: 12, 12 a, 12-14. With a third one it would be a date, unless a street stands before it.
const (
	oneHouse  = `\d{1,4}\s?[a-zA-Z]?`
	nextHouse = `(?:\s?[-–/&]\s?` + oneHouse + `)`
	house     = oneHouse + nextHouse + `?`
)

// Shapes and words that tell what a line is. They are kinds of words in many languages, never names.
var (
	// Trade is a word for a kind of business.
	Trade = locale.NewPattern(`(?i){trades}`)
	// Street is any word or number of a street, a building or a part of one; "#01-1377" is a floor and a shop in Singapore.
	Street = locale.NewPattern(`(?i){streets before}|{streets behind}|{buildings}|^\d{1,5}\s+[nsew]\.?\s+\w|(?:^|[,(])\W*no\s*[.:,]?\s*\d|\b(?:pt|lot|ptd)\d` +
		`|(?:^|[\pL,]\W*)\bkg\b\W+\pL|\pL\s+{streets at an end}\.?\s*(?:[,#\d]|$)|#\d{2}-\d{2,4}\b`)
	// startsNo begins with what may be the number of a house or plot.
	startsNo    = locale.NewPattern(`(?i)^\W*(?:no\.?\s*[:.]?\s*[a-z]{0,2}-?\d|{plots}|g[- ]?\d|\d{1,5}[a-z]?\s*[,&\-/]|\d{1,5}[a-z]?\s+[a-z]|[a-z]{1,2}-?\d{1,4}\b)`)
	houseNumber = pattern.New(`^\s*` + house + `\s*$`)
	houseAlone  = locale.NewPattern(`(?i)^\W*(?:no|{plots-})\W*[a-z]{0,2}-?` + oneHouse + `(?:\s*[&,/-]\s*` + oneHouse + `)*\W*$`)
	// housed is words with the number of a house behind or before them.
	housed = pattern.New(`\pL{2}(?:.*\pL)?\.?,?\s` + oneHouse + nextHouse + `*\s*$|^\s*\d?` + house + `,?\s+\pL{2}`)
	// postcode finds one anywhere in a line, however that was misread; parsePlace reads a line that is nothing but a place.
	postcode = pattern.New(`(?i)(\b\d{5}(-\d{4})?\b|\bsingapore\W{0,2}\d{6}\b|\b[a-z]{1,2}\d{1,2}[a-z]?\s?\d[a-z]{2}\b|\b[a-z]\d[a-z]\s?\d[a-z]\d\b|\b[a-z]\d[\dw]\s[a-z][\da-z]{3}\b` +
		`|(^|[\s-])[1-9]\d{3}\s+[a-zäöüéèA-Z]{3,}|\b\d{4}\s?[a-z]{2}\s|\b\d{3}\s\d{2}\s+[a-z]|\b\d{2}-\d{3}\s+\pL{3})`)
	// numbered is the number of a piece of land, a shop or an order, which may look like a postcode.
	numbered = locale.NewPattern(`(?i)(?:{plots}|{numbered things}|\bno\b)[\s.:#]*\d[\d-]*`)
	// contact begins a telephone number, a mail or web address, or a number of the company.
	contact = locale.NewPattern(`(?i)(?:^|\W){contacts}|(?:^|\s)[tmf]\s?[.:]?\s?[+(]?\d[\d ()-]{6,}\d|\S@|@\S|\.com\b|www\.`)
	// caption names nobody: it is that of a number or an address, or says how one is greeted.
	caption = locale.NewPattern(`(?i){numbered things-}[.\s-]*(?:{-numbers}|id\b|#)|^(?:{buyers}\s)?{buyers-}\W*(?:#|{-numbers}|{-codes})(?:\W|$)` +
		`|\((?:{trade numbers}|0088)\)|^\W*{no names}|^(?:{address heads}\.?|{registered offices}|(?:{kinds of addresses-}\s?)?{-addresses})$`)
	// notLegal looks like a legal form, or has one in it: a village, a weight, the number of a company, a mail or web address.
	notLegal = locale.NewPattern(`(?i)(?:^\W*|\d\s?)kg\b|^\W*co\.\s?{register marks}|\S+@\S+|(?:www\s?\.|https?:)\s?\S+`)
)

// lineKind is what a line is. Learned models know the kinds by these numbers.
type lineKind int

const (
	plainLine lineKind = iota
	companyLine
	addressLine
	contactLine
	headingLine
	noiseLine // on a till: too few letters to tell
	stopLine  // on a till: a date or an amount, with which the head is over
	lineKinds
)

// Where a contact begins on a line, so many bytes before it may be an address.
const leastAddress = 12

// classOf says what a line is by its own words.
func classOf(s string) lineKind {
	text := s
	if bare := bracketNo.ReplaceAllString(s, ""); value.HasLetters(bare, 3) {
		text = bare // a registration number is as long as a postcode
	} else if digits, _ := value.Counts(s); bare != s && digits >= 4 && !value.HasLetters(bare, 1) {
		return contactLine // it stands alone, whatever the words before it were read as
	}
	legal := isCompany(text)
	role, _ := underRole(s)
	reach := contact.FindStringIndex(s)
	switch {
	case role == "seller":
		return companyLine
	case role != "":
		return headingLine
	case begins(text, "former names"), !legal && (begins(s, "ways") || isRoleLabel(s)):
		return contactLine
	case reach != nil && !legal && strings.ContainsAny(s, "@:.0123456789") && !startsWithStreet(s): // and not "Mobile Mart"
		if before := s[:reach[0]]; len(before) > leastAddress && (Street.MatchString(before) || postcode.MatchString(before)) {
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

// isCompany says whether a legal form stands in a line, and nothing that only looks like one.
func isCompany(s string) bool { return hasForm(s) && hasForm(notLegal.ReplaceAllString(s, "")) }

// addressSign is what a street, a postcode or a state counts for, each enough for an address. A number in front and a comma at
// the end count 1.
const addressSign = 2

// addressScore counts what speaks for a line being part of an address.
func addressScore(s string) int {
	n := 0
	for _, sign := range []bool{Street.MatchString(s), hasPostcode(s), begins(s, "areas")} {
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

// hasPostcode says whether a postcode stands in a line.
func hasPostcode(s string) bool {
	return postcode.MatchString(s) && postcode.MatchString(numbered.ReplaceAllString(s, ""))
}

func startsWithStreet(s string) bool { return startsNo.MatchString(s) && Street.MatchString(s) }

// looksStreet says whether a line is a street with its number, or what stands in its place.
func looksStreet(s string) bool {
	return !hasForm(s) && (housed.MatchString(s) || begins(s, "streets before") && value.HasDigit(s) || begins(s, "estates", "post boxes"))
}

func hasStreetWord(s string) bool { return has(s, "streets before", "streets behind") }

// endsInStreet says whether a word for a street is the last of several: "De Silva St".
func endsInStreet(s string) bool {
	i := strings.LastIndexByte(s, ' ')
	return i > 0 && (locale.Is("streets behind", s[i:]) || locale.Is("streets at an end", s[i:]))
}
