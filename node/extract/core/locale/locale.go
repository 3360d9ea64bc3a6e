// Package locale holds country and language data: the formats of tax numbers, account numbers, addresses and
// currencies, and the words for streets, companies, taxes, months and invoice labels.
//
// There is one file per country in country/, and one per shared language in language/; docs/develop/countries.md explains
// how to add one. All other countries have one line each in world.json, with enough to identify their currency.
// The files are guaranteed to be well-formed and are parsed once, on first use.
//
// # File format
//
// All members are optional and may appear in both kinds of file.
//
//	name         the entry's name
//	code         ISO 3166-1 code of a country
//	names        other names of the country, in any language
//	car          postcode prefix used from abroad, as D in "D-10115 Berlin"
//	phone        calling code, as 49 in "+49 431 123"
//	site         domain suffix, if not the country code; "com.ly" because .ly is used worldwide
//	currencies   [{"code": "CAD", "signs": ["CA$"], "shared": ["$"]}], the current one first;
//	             a "shared" symbol counts only on a page that indicates this country;
//	             "names" are full names: "US dollars";
//	             "glued" are single letters that count only on such a page, before a digit: R100;
//	             "places" is 3 for currencies with thousandths;
//	             "beside": the code counts only next to an amount or in brackets;
//	             "word": even there, it counts only on a page that indicates the country
//	vat          VAT numbers: the "form" after the country code or another "prefix"
//	             ("none" for no prefix); "check", see below; "names" that precede a number
//	             printed without its prefix, and how the number is then "printed"
//	iban         format after the check digits: "n14" is 14 digits, a is letters, c is either
//	place        the last line of an address, see below
//	month first  true if 02/03 means 3 February
//	year first   true if 26-01-12 is likely to mean 12 January 2026
//	invoice number  the statutory form of an invoice number, on pages in the country's script
//	calendars    [{"eras": ["民國"], "offset": 1911, "years": [100, 145]}]; see Calendar
//	shows        text found only on this country's documents, in the word notation
//	suggests     common words and large towns, to choose among countries that share a symbol;
//	             in world.json, shows and suggests are single words, as written or in capitals
//	months       twelve names, each preceded by its variants, separated by spaces;
//	             "jan-" matches any word that begins with these letters
//	numerals     {"zwei": 2}
//	multipliers  {"Mio": 1000000}; only words that mean the same in every language
//	times        words for "day", "week", "month" and "year"
//	units        words by UN/ECE Recommendation 20 code
//	words        word lists by kind; Kinds describes them all
//	captions     field labels of the built-in document types, best first:
//	             {"invoice": {"invoice_number": ["fakturanr"]}}; "keywords" indicate the type;
//	             table columns are named like "line_items.quantity"
//
// # Words
//
// Words match case-insensitively. A space also matches a hyphen or nothing. Full stops, apostrophes and diacritics
// are optional: "S.A." matches SA, and "Geschäftsführer" matches Geschaeftsfuhrer. A leading or trailing hyphen
// stands for the rest of a longer word: "-straße" is a suffix and "Steuer-" a prefix. Anything else can be written
// as an RE2 expression between slashes: "/\\bco\\./".
//
// Rules refer to words by kind: through Has, HasPrefix, Is and IsExactly for simple tests, and through NewPattern
// within a larger expression.
//
// # Places
//
// "postcode" is a regular expression. "lines" lists the possible orders: "postcode town", "town postcode" and,
// with "regions", "postcode town region", "town region postcode" and "town postcode region". Many words are
// followed by a number, so an all-digit postcode identifies a preceding town only if the town is in the country's
// "suggests".
//
// # Check digits
//
// "2 7 6 5 4 3 2 1 mod 11" is satisfied if the sum of the digits times these weights is a multiple of 11. With
// "mod 11 or 0", a check digit of 10 is printed as 0. Other rules have a name and are implemented in Go.
package locale

import (
	"bytes"
	"cmp"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"sync"
)

//go:embed country/*.json language/*.json world.json
var files embed.FS

// Entry holds the data needed to read documents from one country or in one language. The package comment describes
// the format of each field. Entries are shared and must not be modified.
type Entry struct {
	Name string `json:"name"`
	// Code is the ISO 3166-1 country code.
	Code string `json:"code"`
	// Names lists other names of the country, in any language.
	Names []string `json:"names"`
	// Car is the postcode prefix used from abroad, such as D in "D-10115 Berlin".
	Car string `json:"car"`
	// Phone is the international calling code, such as 49.
	Phone string `json:"phone"`
	// Site is the internet domain suffix, if it is not the country code.
	Site string `json:"site"`
	// Currencies lists the country's currencies, the current one first.
	Currencies []Currency `json:"currencies"`
	VAT        VAT        `json:"vat"`
	// IBAN is the format after the check digits, such as "n14" for 14 digits.
	IBAN  string        `json:"iban"`
	Place AddressFormat `json:"place"`
	// MonthFirst is true if 02/03 means 3 February.
	MonthFirst bool `json:"month first"`
	// YearFirst is true if 26-01-12 is likely to mean 12 January 2026.
	YearFirst bool `json:"year first"`
	// InvoiceNumber is a regular expression for the statutory form of an invoice number, which needs no label.
	InvoiceNumber string `json:"invoice number"`
	// Calendars lists the ways of counting years that are used besides the Gregorian.
	Calendars []Calendar `json:"calendars"`
	// Suggests lists common words and large towns that hint at the country.
	Suggests []string `json:"suggests"`
	// Shows lists text that is found only on this country's documents.
	Shows  []string `json:"shows"`
	Months []string `json:"months"`
	// Numerals maps number words to their values, such as "zwei" to 2.
	Numerals map[string]int `json:"numerals"`
	// Multipliers maps words after a number to their factors, such as "Mio" to 1000000.
	Multipliers map[string]int64 `json:"multipliers"`
	// Times holds the words for "day", "week", "month" and "year".
	Times map[string][]string `json:"times"`
	// Units holds the words for units of measure, by UN/ECE code.
	Units map[string][]string `json:"units"`
	// Words holds the word lists, such as "taxes", by name.
	Words map[Kind][]string `json:"words"`
	// Captions holds field labels, by document type and field name.
	Captions map[string]map[string][]string `json:"captions"`

	fromWorldFile bool // defined in world.json rather than in its own file
}

// Calendar is a way of counting years from the start of an era.
type Calendar struct {
	Eras   []string `json:"eras"`   // the names of the era, as printed beside the year
	Offset int      `json:"offset"` // added to a year, gives the Gregorian year
	Years  [2]int   `json:"years"`  // the first and last year that is recognised without the era's name
	Lunar  bool     `json:"lunar"`  // dates cannot be converted, and are ignored
}

// Currency is a current or former currency of a country.
type Currency struct {
	Code   string   `json:"code"`   // ISO 4217
	Names  []string `json:"names"`  // full names, as in "all amounts in US dollars"
	Units  []string `json:"units"`  // stems of the words in "currency units" that can mean this currency: dollar-
	Signs  []string `json:"signs"`  // symbols as printed
	Shared []string `json:"shared"` // symbols shared with other currencies
	Glued  []string `json:"glued"`  // single letters that are symbols only right before a digit: R100
	Places int      `json:"places"` // decimal places, if not 2: 3 for a dinar
	Step   int64    `json:"step"`   // the multiple of hundredths to which totals are customarily rounded: 100 for whole crowns
	Whole  bool     `json:"whole"`  // amounts are usually printed without decimals
	Until  int      `json:"until"`  // the last year of a former currency that invoices print beside its successor
	Beside bool     `json:"beside"` // the currency code is recognised only beside an amount or in brackets
	Word   bool     `json:"word"`   // the code is also an ordinary word: TOP, ALL
}

// VAT describes the format of a country's VAT numbers.
type VAT struct {
	// Prefix precedes the number in place of the country code; "none" means no prefix.
	Prefix string `json:"prefix"`
	// Form is the format of the part after the prefix.
	Form string `json:"form"`
	// Check is the rule for the check digits.
	Check string `json:"check"`
	// Names lists the labels that precede a number printed without its prefix.
	Names []string `json:"names"`
	// Printed is the format of a number printed without its prefix.
	Printed string `json:"printed"`
}

// AddressFormat describes the format of the last line of an address in a country.
type AddressFormat struct {
	// Postcode is a regular expression for the postcode.
	Postcode string `json:"postcode"`
	// Lines lists the possible orders of the parts, such as "postcode town".
	Lines []string `json:"lines"`
	// Regions lists the states or provinces that the line may name.
	Regions []string `json:"regions"`
}

// All returns all entries: countries, then languages, each ordered by file name, then the countries from
// world.json.
var All = sync.OnceValue(func() []*Entry {
	out, err := loadEntries(files)
	if err != nil {
		panic("locale: " + err.Error()) // a broken build, found by the package's tests
	}
	return out
})

// FieldLabels returns the localised field labels of the named document type. There is one map for each country or
// language that defines labels, keyed by field name. It parses only the labels from the locale files, because its
// callers do not need the other data.
func FieldLabels(typeName string) []map[string][]string {
	var out []map[string][]string
	for _, all := range allCaptions() {
		if c := all[typeName]; c != nil {
			out = append(out, c)
		}
	}
	return out
}

var allCaptions = sync.OnceValue(func() []map[string]map[string][]string {
	names, err := fs.Glob(files, "*/*.json")
	if err != nil {
		panic("locale: " + err.Error()) // the pattern is a constant
	}
	var out []map[string]map[string][]string
	for _, name := range names {
		b, err := files.ReadFile(name)
		if err != nil {
			panic("locale: " + err.Error()) // the file is embedded
		}
		_, b, found := bytes.Cut(b, []byte("\n  \"captions\": "))
		if !found {
			continue
		}
		var c map[string]map[string][]string
		if err := json.NewDecoder(bytes.NewReader(b)).Decode(&c); err != nil {
			panic("locale: " + name + ": " + err.Error()) // a broken build, found by the package's tests
		}
		out = append(out, c)
	}
	return out
})

// loadEntries parses the country and language files and world.json from fsys.
func loadEntries(fsys fs.FS) ([]*Entry, error) {
	names, err := fs.Glob(fsys, "*/*.json")
	if err != nil {
		return nil, err
	}
	out := make([]*Entry, 0, len(names))
	for _, name := range names {
		b, err := fs.ReadFile(fsys, name)
		if err != nil {
			return nil, err
		}
		var e Entry
		if err := json.Unmarshal(b, &e); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		out = append(out, &e)
	}
	b, err := fs.ReadFile(fsys, "world.json")
	if err != nil {
		return nil, err
	}
	var world []*Entry
	if err := json.Unmarshal(b, &world); err != nil {
		return nil, fmt.Errorf("world.json: %w", err)
	}
	for _, e := range world {
		e.fromWorldFile = true
	}
	return append(out, world...), nil
}

// byCode returns the countries that have their own file, by country code.
var byCode = sync.OnceValue(func() map[string]*Entry {
	out := map[string]*Entry{}
	for _, e := range All() {
		if e.Code != "" && !e.fromWorldFile {
			out[e.Code] = e
		}
	}
	return out
})

// Country returns the country with the given code, or nil if it has no file of its own.
func Country(code string) *Entry { return byCode()[code] }

// VATPrefix returns the prefix of the country's VAT numbers, or "" if they have none.
func (e *Entry) VATPrefix() string {
	if e.VAT.Prefix == "none" {
		return ""
	}
	return cmp.Or(e.VAT.Prefix, e.Code)
}
