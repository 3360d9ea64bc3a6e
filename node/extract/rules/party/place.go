package party

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// place is the parsed last line of a postal address: postcode, town and country.
type place struct {
	postcode, town, country string
}

// isBritish reports whether p is in Britain or Ireland, where addresses have counties and named houses.
func (p place) isBritish() bool { return p.country == "GB" || p.country == "IE" }

// placeFormat is one way to write the postcode line of an address, such as the postcode followed by the town. It
// lists the countries that write the line that way.
type placeFormat struct {
	line         *pattern.Pattern // matches the line; its named groups, where present, are land (country prefix), code (postcode), town and region
	postcodeLast bool             // the postcode follows the town
	countries    []placeCountry
}

// placeCountry is a country with the pattern of its postcodes.
type placeCountry struct {
	*locale.Entry
	code *pattern.Pattern
}

const townForm = `[\p{L}][\p{L}\s.'’()/\-]{1,40}?`

// districtForm matches a district or surrounding area on the same line as a known town.
const districtForm = `\pL[\pL .]{1,24}`

// placeFormats returns the postcode line formats of all countries. Formats with the postcode before the town come
// first.
var placeFormats = sync.OnceValue(func() []placeFormat {
	return []placeFormat{
		newPlaceFormat(`^(?P<land>[A-Z]{1,3}\s?[-–]?\s?)?{code}\s+(?P<town>`+townForm+`(?:\s(?i:cedex)?\s?\d{0,2})?)(?:\s*,\s*(?P<tail>[A-Z]{2}))?$`, digitsFirst, "postcode town", "postcode town region"),
		newPlaceFormat(`^{code}\s+(?P<town>`+townForm+`)$`, lettersFirst, "postcode town"),
		newPlaceFormat(`^(?P<town>`+townForm+`),?\s+{region}\.?,?\s+{code}(?:,?\s+{country})?$`, anyCode, "town region postcode"),
		newPlaceFormat(`^(?P<town>`+townForm+`)(?:,?\s+|\s*[-–]\s*){code},?\s+{region}(?:,?\s+{country})?$`, anyCode, "town postcode region"),
		newPlaceFormat(`^(?P<town>`+townForm+`(?:\s\d{1,2})?),?\s+{code}$`, lettersFirst, "town postcode"),
		newPlaceFormat(`^(?:`+districtForm+`,\s*){0,2}?(?P<town>{known})(?:\s*[,\-–]\s*`+districtForm+`){0,2}(?:,?\s+|\s*[-–]\s*){code}(?:,?\s+{country})?$`, digitsFirst, "town postcode"),
	}
})

func anyCode(string) bool { return true }

// digitsFirst reports whether the postcode pattern code starts with a digit.
func digitsFirst(code string) bool  { return strings.HasPrefix(code, `\d`) }
func lettersFirst(code string) bool { return !digitsFirst(code) }

// newPlaceFormat builds a matcher for one style of postcode line, such as "80333 München". layouts names the word
// orders to cover, such as "postcode town". A country is covered if it uses one of the layouts and include returns
// true for its postcode pattern. expr is the regular expression for the line. Its placeholders {code}, {region},
// {country} and {known} expand to the covered countries' postcodes, regions, names and known towns.
func newPlaceFormat(expr string, include func(code string) bool, layouts ...string) placeFormat {
	f := placeFormat{postcodeLast: strings.HasPrefix(layouts[0], "town")}
	var codes, regions, names, known []string
	for _, e := range locale.All() {
		if !slices.ContainsFunc(e.Place.Lines, func(l string) bool { return slices.Contains(layouts, l) }) || !include(e.Place.Postcode) {
			continue
		}
		f.countries = append(f.countries, placeCountry{e, pattern.New(`^(?:` + e.Place.Postcode + `)$`)})
		codes, regions, known = append(codes, e.Place.Postcode), append(regions, e.Place.Regions...), append(known, e.Suggests...)
		names = append(append(names, e.Code, e.Name), e.Names...)
	}
	slices.SortFunc(codes, func(a, b string) int { return len(b) - len(a) }) // 1234 AB before 1234
	expr = strings.NewReplacer(`{code}`, `(?P<code>`+strings.Join(slices.Compact(codes), `|`)+`)`, `{region}`, `(?P<region>(?i:`+strings.Join(regions, `|`)+`))`,
		`{country}`, `(?i:`+strings.Join(names, `|`)+`)`, `{known}`, `(?i:`+strings.Join(known, `|`)+`)`).Replace(expr)
	f.line = pattern.New(expr)
	return f
}

// country infers an address's country from its postcode and region, among the countries that use the format f.
// region may be empty. It returns the country code, or "" if no country or several countries match.
func (f placeFormat) country(postcode, region string) string {
	found := ""
	for _, e := range f.countries {
		if !e.code.MatchString(postcode) || region != "" && !slices.ContainsFunc(e.Place.Regions, func(r string) bool { return strings.EqualFold(r, region) }) {
			continue
		}
		if found != "" {
			return ""
		}
		found = e.Code
	}
	return found
}

// province matches the province after the town in Italian and Spanish addresses.
var province = sync.OnceValue(func() *pattern.Pattern {
	var regions []string
	for _, e := range locale.All() {
		if slices.Contains(e.Place.Lines, "postcode town region") {
			regions = append(regions, e.Place.Regions...)
		}
	}
	return pattern.New(`\s*\((?:[A-Z]{2}|(?i:` + strings.Join(regions, `|`) + `))\)$|(\p{Ll})\s[A-Z]{2}$|(\p{Lu}{3})\s(?:` + strings.Join(regions, `|`) + `)$`)
})

// codeUnderTown matches a lone postcode, with an optional region, of a country that writes the postcode after the
// town.
var codeUnderTown = sync.OnceValue(func() *pattern.Pattern {
	return newPlaceFormat(`^(?:{region},?\s+)?{code}$`, digitsFirst, "town postcode", "town region postcode").line
})

// isCodeAlone reports whether s is a postcode that may be on its own line under the town. An Irish postcode needs
// its space, because without the space it looks like any other number.
func isCodeAlone(s string) bool {
	country := placeFormats()[1].country(s, "") // the format for postcodes that start with letters
	return country == "GB" || country == "IE" && strings.Contains(s, " ") || codeUnderTown().MatchString(s)
}

// beginsWithPlace reports whether s is, or begins with, a postcode and town.
func beginsWithPlace(s string) bool {
	if _, whole := parsePlace(s); whole || !value.HasDigit(s) {
		return whole
	}
	_, first := parsePlace(partSeparator.Split(s, 2)[0])
	return first
}

// commaAfterPostcode matches a postcode that is printed in two groups and followed by a comma: "602 00, Brno".
var commaAfterPostcode = pattern.New(`^(\d{3} \d{2}), `)

// parsePlace splits the postcode line of an address into postcode, town and country. It returns false if s is not
// such a line. Examples are "80333 München", "DE 80333 München", "75018 PARIS, FR", "M1 1AA Manchester" and
// "Fremont, CA 94538".
func parsePlace(s string) (place, bool) {
	if !value.HasDigit(s) {
		return place{}, false
	}
	s = strings.TrimSpace(strings.Trim(value.Tidy(s), ",;.·•|"))
	s = commaAfterPostcode.ReplaceAllString(s, "$1 ")
	for _, f := range placeFormats() {
		m := f.line.FindStringSubmatch(s)
		if m == nil {
			continue
		}
		part := func(name string) string {
			if i := f.line.SubexpIndex(name); i >= 0 {
				return strings.TrimSpace(m[i])
			}
			return ""
		}
		p := place{part("code"), part("town"), f.country(part("code"), part("region"))}
		if f.postcodeLast {
			p.postcode = strings.Replace(p.postcode, " O", " 0", 1) // OCR misreads 0 as O in British postcodes
			return p, true
		}
		prefix := strings.Trim(part("land"), " -–")
		if prefix == "" && endsInStreet(p.town) {
			continue
		}
		if digits, letters, _ := strings.Cut(p.postcode, " "); prefix == "" && locale.IsExactly("town articles", letters) && value.AllUpper(s) { // "2300 LA CHAUX-DE-FONDS"
			p = place{digits, letters + " " + p.town, ""}
		}
		for _, name := range []string{prefix, part("tail")} {
			if name == "" {
				continue
			}
			code, ok := countryOf(name)
			if !ok {
				return place{}, false
			}
			p.country = code
		}
		p.town = strings.TrimSpace(province().ReplaceAllString(p.town, "$1$2"))
		return p, !value.IsMonth(p.town)
	}
	return place{}, false
}

// countryOf returns the ISO code of the country that a postcode prefix denotes, such as D in "D-10115", or false
// if the prefix is neither a vehicle registration code nor a country code.
func countryOf(prefix string) (string, bool) {
	for _, e := range locale.All() {
		if prefix == e.Car {
			return e.Code, true
		}
	}
	return value.CanonicalCountry(prefix)
}

var partSeparator = pattern.New(`\s*[·•●∙|◦■*]\s*|\s+[-–—:/]\s+|\s*,\s+|\s*;\s*`)

// oneLineAddress is a parsed single-line address.
type oneLineAddress struct {
	name, street string
	place
}

// parseOneLine parses a postal address written on one line, such as "Ash GmbH, Hundsberg 13, 97950 Ulm". The name
// may be missing, as in a letterhead that prints it on the line above. It returns false if s is not an address.
func parseOneLine(s string) (oneLineAddress, bool) {
	if !value.HasDigit(s) {
		return oneLineAddress{}, false
	}
	parts := partSeparator.Split(strings.TrimSpace(s), -1)
	if len(parts) == 1 {
		parts = splitUnseparatedAddress(parts[0])
	}
	if len(parts) == 2 && hasStreetWord(parts[1]) && value.HasDigit(parts[1]) && !hasStreetWord(parts[0]) { // "6728 Szeged, Bor utca 8."
		if p, ok := parsePlace(parts[0]); ok {
			return oneLineAddress{"", parts[1], p}, true
		}
	}
	for n := len(parts) - 1; n >= 1; n-- {
		before := parts[:n]
		p, ok := parsePlace(parts[n])
		if !ok && n > 1 { // "Ludlow, SY8 1AB", "Eugene, OR 97401"
			p, ok = parsePlace(parts[n-1] + ", " + parts[n])
			before = parts[:n-1]
		}
		if !ok {
			continue
		}
		if k := len(before) - 1; k > 0 && p.isBritish() && locale.Is("counties", p.town) && !value.HasDigit(before[k]) && !endsInStreet(before[k]) {
			p.town, before = before[k], before[:k]
		}
		first := before[0]
		if len(before) == 1 && !looksLikeStreet(first) && !endsInStreet(first) && !beginsWithKeyword(first, "streets before") {
			continue
		}
		if len(before) == 1 || bothOfStreet(first, before[1]) {
			return oneLineAddress{"", strings.Join(before, ", "), p}, true
		}
		return oneLineAddress{first, strings.Join(before[1:], ", "), p}, first != ""
	}
	return oneLineAddress{}, false
}

// streetAndPlace matches a street followed by postcode and town, separated only by white space.
var streetAndPlace = pattern.New(`^\s+(\pL.{2,40}\d\s?[a-z]?)\s+((?:[A-Z]{1,2}-)?\d{4,5}\s+\pL\D+)$`)

// splitUnseparatedAddress splits a one-line address that has no commas or other separators, such as "Ash GmbH
// Hundsberg 13 97950 Ulm". It cuts after the legal form ("GmbH") and before the postcode. It returns nil if s
// cannot be cut that way.
func splitUnseparatedAddress(s string) []string {
	forms := value.LegalForm.FindAllStringIndex(s, -1)
	if len(forms) == 0 {
		return nil
	}
	end := forms[len(forms)-1][1]
	if m := streetAndPlace.FindStringSubmatch(s[end:]); m != nil {
		return []string{s[:end], m[1], m[2]}
	}
	return nil
}

// bothOfStreet reports whether the first two parts of a single-line address both belong to the street: true for
// "Avenida Baleares, 2", false for "Studio 54 · Hauptstr. 1".
func bothOfStreet(first, second string) bool {
	return houseNumber.MatchString(second) ||
		looksLikeStreet(first) && (!looksLikeStreet(second) || Street.MatchString(first) || beginsWithKeyword(first, "estates"))
}
