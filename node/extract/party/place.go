package party

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// place is the last line of a postal address.
type place struct {
	postcode, town, country string
}

// isBritish says whether a place is one of Britain or Ireland, whose addresses have counties and houses with names.
func (p place) isBritish() bool { return p.country == "GB" || p.country == "IE" }

// placeForm is a way to write the last line of an address.
type placeForm struct {
	line   *pattern.Pattern // with groups named land, code, town and region, as far as it has them
	behind bool             // the postcode stands behind the town
	by     []placeCountry
}

// placeCountry is a country with the form of its postcodes.
type placeCountry struct {
	*locale.Entry
	code *pattern.Pattern
}

const townForm = `[\p{L}][\p{L}\s.'’()/\-]{1,40}?`

// districtForm is a part of a town, or the area around it, on the line of a town that is known.
const districtForm = `\pL[\pL .]{1,24}`

// placeForms are the ways of all countries, those first whose postcode stands before the town.
var placeForms = sync.OnceValue(func() []placeForm {
	return []placeForm{
		formOf(`^(?P<land>[A-Z]{1,3}\s?[-–]?\s?)?{code}\s+(?P<town>`+townForm+`(?:\s(?i:cedex)?\s?\d{0,2})?)(?:\s*,\s*(?P<tail>[A-Z]{2}))?$`, digitsFirst, "postcode town", "postcode town region"),
		formOf(`^{code}\s+(?P<town>`+townForm+`)$`, lettersFirst, "postcode town"),
		formOf(`^(?P<town>`+townForm+`),?\s+{region}\.?,?\s+{code}(?:,?\s+{country})?$`, anyCode, "town region postcode"),
		formOf(`^(?P<town>`+townForm+`)(?:,?\s+|\s*[-–]\s*){code},?\s+{region}(?:,?\s+{country})?$`, anyCode, "town postcode region"),
		formOf(`^(?P<town>`+townForm+`(?:\s\d{1,2})?),?\s+{code}$`, lettersFirst, "town postcode"),
		formOf(`^(?:`+districtForm+`,\s*){0,2}?(?P<town>{known})(?:\s*[,\-–]\s*`+districtForm+`){0,2}(?:,?\s+|\s*[-–]\s*){code}(?:,?\s+{country})?$`, digitsFirst, "town postcode"),
	}
})

func anyCode(string) bool           { return true }
func digitsFirst(code string) bool  { return strings.HasPrefix(code, `\d`) }
func lettersFirst(code string) bool { return !digitsFirst(code) }

// formOf makes a form of the countries that write one of some lines, with postcodes of a kind. In the expression
// {code}, {region}, {country} and {known} stand for what these countries have.
func formOf(expr string, kind func(code string) bool, lines ...string) placeForm {
	f := placeForm{behind: strings.HasPrefix(lines[0], "town")}
	var codes, regions, names, known []string
	for _, e := range locale.All() {
		if !slices.ContainsFunc(e.Place.Lines, func(l string) bool { return slices.Contains(lines, l) }) || !kind(e.Place.Postcode) {
			continue
		}
		f.by = append(f.by, placeCountry{e, pattern.New(`^(?:` + e.Place.Postcode + `)$`)})
		codes, regions, known = append(codes, e.Place.Postcode), append(regions, e.Place.Regions...), append(known, e.Suggests...)
		names = append(append(names, e.Code, e.Name), e.Names...)
	}
	slices.SortFunc(codes, func(a, b string) int { return len(b) - len(a) }) // 1234 AB before 1234
	expr = strings.NewReplacer(`{code}`, `(?P<code>`+strings.Join(slices.Compact(codes), `|`)+`)`, `{region}`, `(?P<region>(?i:`+strings.Join(regions, `|`)+`))`,
		`{country}`, `(?i:`+strings.Join(names, `|`)+`)`, `{known}`, `(?i:`+strings.Join(known, `|`)+`)`).Replace(expr)
	f.line = pattern.New(expr)
	return f
}

// country gives the country that writes a postcode and region so; "" where several do.
func (f placeForm) country(code, region string) string {
	found := ""
	for _, e := range f.by {
		if !e.code.MatchString(code) || region != "" && !slices.ContainsFunc(e.Place.Regions, func(r string) bool { return strings.EqualFold(r, region) }) {
			continue
		}
		if found != "" {
			return ""
		}
		found = e.Code
	}
	return found
}

// province is what Italian and Spanish addresses have behind the town.
var province = sync.OnceValue(func() *pattern.Pattern {
	var regions []string
	for _, e := range locale.All() {
		if slices.Contains(e.Place.Lines, "postcode town region") {
			regions = append(regions, e.Place.Regions...)
		}
	}
	return pattern.New(`\s*\((?:[A-Z]{2}|(?i:` + strings.Join(regions, `|`) + `))\)$|(\p{Ll})\s[A-Z]{2}$|(\p{Lu}{3})\s(?:` + strings.Join(regions, `|`) + `)$`)
})

// codeUnderTown is a postcode of a country that writes it behind the town, perhaps with its region.
var codeUnderTown = sync.OnceValue(func() *pattern.Pattern {
	return formOf(`^(?:{region},?\s+)?{code}$`, digitsFirst, "town postcode", "town region postcode").line
})

// isCodeAlone says whether a line is a postcode that may stand by itself under the town. Without its blank an
// Irish one looks like any other number.
func isCodeAlone(s string) bool {
	country := placeForms()[1].country(s, "") // of those with letters first
	return country == "GB" || country == "IE" && strings.Contains(s, " ") || codeUnderTown().MatchString(s)
}

// beginsWithPlace says whether a line is a place, or begins with one.
func beginsWithPlace(s string) bool {
	_, whole := parsePlace(s)
	_, first := parsePlace(partSeparator.Split(s, 2)[0])
	return whole || first
}

// parsePlace reads a line such as "80333 München", "DE 80333 München",
// "75018 PARIS, FR", "M1 1AA Manchester" or "Fremont, CA 94538".
func parsePlace(s string) (place, bool) {
	if !value.HasDigit(s) {
		return place{}, false
	}
	s = strings.TrimSpace(strings.Trim(value.Tidy(s), ",;.·•|"))
	for _, f := range placeForms() {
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
		if f.behind {
			p.postcode = strings.Replace(p.postcode, " O", " 0", 1) // as OCR reads a British one
			return p, true
		}
		land := strings.Trim(part("land"), " -–")
		if land == "" && endsInStreet(p.town) {
			continue
		}
		if digits, letters, _ := strings.Cut(p.postcode, " "); land == "" && locale.Exactly("town articles", letters) && value.AllUpper(s) { // "2300 LA CHAUX-DE-FONDS"
			p = place{digits, letters + " " + p.town, ""}
		}
		for _, name := range []string{land, part("tail")} {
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

// countryOf gives the country by the letters before a postcode: those of its cars, or its code.
func countryOf(letters string) (string, bool) {
	for _, e := range locale.All() {
		if letters == e.Car {
			return e.Code, true
		}
	}
	return value.CanonicalCountry(letters)
}

var partSeparator = pattern.New(`\s*[·•●∙|◦■*]\s*|\s+[-–—:/]\s+|\s*,\s+|\s*;\s*`)

// oneLine is an address on one line.
type oneLine struct {
	name, street string
	place
}

// parseOneLine reads one, with separators: name, street and place as in the
// window of an envelope, or only street and place, as under the name of a letterhead.
func parseOneLine(s string) (oneLine, bool) {
	parts := partSeparator.Split(strings.TrimSpace(s), -1)
	if len(parts) == 1 {
		parts = unmarkedParts(parts[0])
	}
	if len(parts) == 2 && hasStreetWord(parts[1]) && value.HasDigit(parts[1]) && !hasStreetWord(parts[0]) { // "6728 Szeged, Bor utca 8."
		if p, ok := parsePlace(parts[0]); ok {
			return oneLine{"", parts[1], p}, true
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
		if len(before) == 1 && !looksStreet(first) && !endsInStreet(first) && !begins(first, "streets before") {
			continue
		}
		if len(before) == 1 || bothOfStreet(first, before[1]) {
			return oneLine{"", strings.Join(before, ", "), p}, true
		}
		return oneLine{first, strings.Join(before[1:], ", "), p}, first != ""
	}
	return oneLine{}, false
}

// streetAndPlace are these two with nothing but a blank between them.
var streetAndPlace = pattern.New(`^\s+(\pL.{2,40}\d\s?[a-z]?)\s+((?:[A-Z]{1,2}-)?\d{4,5}\s+\pL\D+)$`)

// unmarkedParts cuts an address without separators behind its legal form and before its postcode: "Ash GmbH Hundsberg 13 97950 Ulm".
func unmarkedParts(s string) []string {
	if !value.HasDigit(s) {
		return nil
	}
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

// bothOfStreet says whether the first two parts of an address on one line are both of its street: "Avenida Baleares, 2", and
// not "Studio 54 · Hauptstr. 1".
func bothOfStreet(first, second string) bool {
	return houseNumber.MatchString(second) ||
		looksStreet(first) && (!looksStreet(second) || Street.MatchString(first) || begins(first, "estates"))
}
