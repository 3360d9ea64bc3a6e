// Package locale holds what Recto knows of countries and languages: how their tax and
// account numbers, places and money are written, and their words for streets, companies,
// taxes, months and the captions on an invoice. It is data, one file a country in country/
// and one a language in language/ where several countries share it; docs/countries.md says how
// to add one. All other countries stand in world.json, a line each, with what tells their money. The package guarantees that its files are well-formed, that they are read once,
// and only when somebody asks.
//
// # The form of a file
//
// All members may be left out, and both kinds of files may have all of them.
//
//	name       what we call it
//	code       ISO 3166-1, for a country
//	names      what others call the country, in any language
//	car        the letters before a postcode abroad, as D in "D-10115 Berlin"
//	phone      the prefix of its telephone numbers, as 49 in "+49 431 123"
//	site       how its web addresses end, where that is not the country's code; "com.ly" where firms of all the world end in .ly
//	currencies [{"code": "CAD", "signs": ["CA$"], "shared": ["$"]}], that of today first; what is shared
//	           with other countries stands for it only on a page that shows this one;
//	           "names" say it in full: "US dollars"
//	           "glued" are single letters, signs only on such a page and right before a digit: R100;
//	           "places" is 3 where amounts have thousandths
//	           "beside" says that the code means something else unless an amount or brackets are right beside
//	           it, and "word" that it does so there too: it counts on a page that shows the country
//	vat        numbers for the tax on sales: "form" behind the country's code, or another "prefix"
//	           ("none" where the number stands alone);
//	           "check", see below; "names" before a number that is printed without that code, and how
//	           it is "printed" then
//	iban       what follows the check digits: "n14" are 14 digits, a letters, c either
//	place      the last line of an address, see below
//	month first  true where 02/03 is the third of February
//	shows      what only papers of this country show, in the notation of words
//	suggests   words and large towns that are common there, to choose among countries with one sign for money.
//	           In world.json these and what is shown are single words, as they are written or in capitals
//	months     twelve names; other forms of one stand before it, with blanks between, and "jan-" lets
//	           any beginning do that has these letters
//	numerals   {"zwei": 2}
//	times      words for "day", "week", "month" and "year"
//	units      words by the code of UN/ECE Recommendation 20
//	words      words by kind; Kinds has them all, with what they are for
//	captions   what stands beside the values of a shipped document type, best first:
//	           {"invoice": {"invoice_number": ["fakturanr"]}}; "keywords" speak for the type itself;
//	           columns of a table as "line_items.quantity"
//
// # Words
//
// A word stands for itself, in capitals or not. A blank in it may be a hyphen or missing on
// the page, as may full stops, apostrophes and the marks on letters: "S.A." is SA too, and
// "Geschäftsführer" Geschaeftsfuhrer. A hyphen at an edge stands for the rest of a longer
// word: "-straße" ends one, "Steuer-" begins one. What cannot be said this way is a regular
// expression (RE2) between strokes: "/\\bco\\./".
//
// Rules ask for words by their kind: Has, Begins, Is and Exactly where nothing else matters, NewPattern where the words
// are part of a shape.
//
// # Places
//
// "postcode" is a regular expression. "lines" says what stands where: "postcode town", "town postcode", and
// with "regions" also "postcode town region", "town region postcode" and "town postcode region". Since many
// words have a number behind them, a postcode of digits alone tells a town before it only where that is one of
// those the country suggests.
//
// # Checks of numbers
//
// "2 7 6 5 4 3 2 1 mod 11" holds where the digits times these weights come to a multiple of 11;
// with "mod 11 or 0", a last digit that would have to be 10 is printed as 0. Other rules have a
// name and are Go.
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

// Entry is a country or a language. What it holds is shared: change nothing in it.
type Entry struct {
	Name       string                         `json:"name"`
	Code       string                         `json:"code"`
	Names      []string                       `json:"names"`
	Car        string                         `json:"car"`
	Phone      string                         `json:"phone"`
	Site       string                         `json:"site"`
	Currencies []Currency                     `json:"currencies"`
	VAT        VAT                            `json:"vat"`
	IBAN       string                         `json:"iban"`
	Place      Place                          `json:"place"`
	MonthFirst bool                           `json:"month first"`
	Suggests   []string                       `json:"suggests"`
	Shows      []string                       `json:"shows"`
	Months     []string                       `json:"months"`
	Numerals   map[string]int                 `json:"numerals"`
	Times      map[string][]string            `json:"times"`
	Units      map[string][]string            `json:"units"`
	Words      map[Kind][]string              `json:"words"`
	Captions   map[string]map[string][]string `json:"captions"`

	listed bool // in world.json
}

// Currency is what people in a country pay with, or did.
type Currency struct {
	Code   string   `json:"code"`   // ISO 4217
	Names  []string `json:"names"`  // in full, as in "all amounts in US dollars"
	Signs  []string `json:"signs"`  // as printed
	Shared []string `json:"shared"` // signs that others have too
	Glued  []string `json:"glued"`  // single letters, which are signs only right before a digit: R100
	Places int      `json:"places"` // digits behind the mark, where there are not two: 3 of a dinar
	Beside bool     `json:"beside"` // the code counts only beside an amount or in brackets
	Word   bool     `json:"word"`   // nor does it there: TOP, ALL
}

// VAT is how a country writes the numbers that it gives to who pays its tax on sales.
type VAT struct {
	Prefix  string   `json:"prefix"`
	Form    string   `json:"form"`
	Check   string   `json:"check"`
	Names   []string `json:"names"`
	Printed string   `json:"printed"`
}

// Place is how a country writes the last line of an address.
type Place struct {
	Postcode string   `json:"postcode"`
	Lines    []string `json:"lines"`
	Regions  []string `json:"regions"`
}

// All gives the entries, in the order of their files' names: the countries first, and those without a file last.
var All = sync.OnceValue(func() []*Entry {
	out, err := read(files)
	if err != nil {
		panic("locale: " + err.Error()) // a broken build, found by the package's tests
	}
	return out
})

// Captions gives what countries and languages write beside the values of a document type. It reads only the
// files that have some, since types are needed where nothing else of this package is.
func Captions(typeName string) []map[string][]string {
	var out []map[string][]string
	for _, all := range captions() {
		if c := all[typeName]; c != nil {
			out = append(out, c)
		}
	}
	return out
}

var captions = sync.OnceValue(func() []map[string]map[string][]string {
	names, err := fs.Glob(files, "*/*.json")
	if err != nil {
		panic("locale: " + err.Error()) // the pattern is a constant
	}
	var out []map[string]map[string][]string
	for _, name := range names {
		b, err := files.ReadFile(name)
		if err != nil {
			panic("locale: " + err.Error()) // it was embedded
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

func read(in fs.FS) ([]*Entry, error) {
	names, err := fs.Glob(in, "*/*.json")
	if err != nil {
		return nil, err
	}
	out := make([]*Entry, 0, len(names))
	for _, name := range names {
		b, err := fs.ReadFile(in, name)
		if err != nil {
			return nil, err
		}
		var e Entry
		if err := json.Unmarshal(b, &e); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		out = append(out, &e)
	}
	b, err := fs.ReadFile(in, "world.json")
	if err != nil {
		return nil, err
	}
	var world []*Entry
	if err := json.Unmarshal(b, &world); err != nil {
		return nil, fmt.Errorf("world.json: %w", err)
	}
	for _, e := range world {
		e.listed = true
	}
	return append(out, world...), nil
}

// byCode holds the countries by their code.
var byCode = sync.OnceValue(func() map[string]*Entry {
	out := map[string]*Entry{}
	for _, e := range All() {
		if e.Code != "" && !e.listed {
			out[e.Code] = e
		}
	}
	return out
})

// Country gives a country by its code; nil when it has no file.
func Country(code string) *Entry { return byCode()[code] }

// VATLetters gives what the country's VAT numbers begin with; "" for those that begin like any number.
func (e *Entry) VATLetters() string {
	if e.VAT.Prefix == "none" {
		return ""
	}
	return cmp.Or(e.VAT.Prefix, e.Code)
}
