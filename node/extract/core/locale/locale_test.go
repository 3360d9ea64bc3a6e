package locale

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"
)

var (
	ibanForm = regexp.MustCompile(`^(?:[nac]\d{1,2})+$`)
	codeForm = regexp.MustCompile(`^[A-Z]{2}$`)
	moneyOf  = regexp.MustCompile(`^[A-Z]{3}$`)
	lineForm = []string{"postcode town", "postcode town region", "town postcode", "town region postcode", "town postcode region"}
)

// TestFiles reads each file as strictly as can be: a misspelt member or a pattern that does not compile
// would otherwise only show as a value that is not read.
func TestFiles(t *testing.T) {
	names, err := fs.Glob(files, "*/*.json")
	if err != nil || len(names) < 50 {
		t.Fatalf("%d files: %v", len(names), err)
	}
	codes := map[string]string{}
	for _, name := range names {
		b, err := fs.ReadFile(files, name)
		if err != nil {
			t.Fatal(err)
		}
		var e Entry
		d := json.NewDecoder(bytes.NewReader(b))
		d.DisallowUnknownFields()
		if err := d.Decode(&e); err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if country := strings.HasPrefix(name, "country/"); e.Name == "" || country != codeForm.MatchString(e.Code) {
			t.Errorf("%s: a name is wanted, and a code for a country alone; it has %q and %q", name, e.Name, e.Code)
		}
		if other := codes[e.Code]; other != "" && e.Code != "" {
			t.Errorf("%s has the code %s, as has %s", name, e.Code, other)
		}
		codes[e.Code] = name
		if len(e.Captions) > 0 && !bytes.Contains(b, []byte("\n  \"captions\": ")) {
			t.Errorf("%s: captions begin a line, two blanks from its edge", name)
		}
		repeatedMembers(t, name, b)
		for _, err := range faults(e) {
			t.Errorf("%s: %s", name, err)
		}
	}
}

// iso4217 holds the codes of all money that is in use.
const iso4217 = `AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BRL BSD BTN BWP BYN BZD CAD CDF CHF CLP CNY COP CRC CUP CVE CZK
	DJF DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL HTG HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD
	KYD KZT LAK LBP LKR LRD LSL LYD MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB PEN PGK PHP PKR PLN PYG QAR RON
	RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS UAH UGX USD UYU UZS VES VND VUV WST XAF XCD
	XCG XOF XPF YER ZAR ZMW ZWG`

// TestWorld: each country stands in one place, and all money is known.
func TestWorld(t *testing.T) {
	b, err := files.ReadFile("world.json")
	if err != nil {
		t.Fatal(err)
	}
	repeatedMembers(t, "world.json", b)
	var world []Entry
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(&world); err != nil {
		t.Fatal(err)
	}
	for _, e := range world {
		for _, err := range faults(e) {
			t.Errorf("%s: %s", e.Name, err)
		}
		for _, w := range append(e.Shows, e.Suggests...) {
			if strings.ContainsFunc(w, func(r rune) bool { return !unicode.IsLetter(r) }) {
				t.Errorf("%s: %q is no single word", e.Name, w)
			}
		}
	}
	codes, money := map[string]string{}, map[string]bool{}
	for _, e := range All() {
		if other := codes[e.Code]; other != "" && e.Code != "" {
			t.Errorf("%s has the code %s, as has %s", e.Name, e.Code, other)
		}
		codes[e.Code] = e.Name
		for _, c := range e.Currencies {
			money[c.Code] = true
		}
	}
	for _, code := range strings.Fields(iso4217) {
		if !money[code] {
			t.Errorf("nobody pays with %s", code)
		}
	}
}

// faults says what is wrong with an entry.
func faults(e Entry) []string {
	var out []string
	must := func(ok bool, what string) {
		if !ok {
			out = append(out, what)
		}
	}
	for _, expr := range []string{e.VAT.Form, e.VAT.Printed, e.Place.Postcode, e.InvoiceNumber} {
		_, err := regexp.Compile(expr)
		must(err == nil, "the pattern "+expr+" does not compile")
	}
	if e.VAT.Check != "" {
		_, err := parseCheckRule(e.VAT.Check)
		must(err == nil, "the check "+e.VAT.Check+" is none")
	}
	must((len(e.VAT.Names) > 0) == (e.VAT.Printed != ""), "names and the printed form of VAT numbers go together")
	must(e.IBAN == "" || ibanForm.MatchString(e.IBAN), "the IBAN has an odd form: "+e.IBAN)
	for _, c := range e.Currencies {
		must(moneyOf.MatchString(c.Code), "a currency has an odd code: "+c.Code)
	}
	must(len(e.Months) == 0 || len(e.Months) == 12, "a year has twelve months")
	for _, l := range e.Place.Lines {
		must(slices.Contains(lineForm, l), "no place is written as "+l)
	}
	for unit := range e.Times {
		must(slices.Contains([]string{"day", "week", "month", "year"}, unit), "there is no unit of time "+unit)
	}
	lists := map[string][]string{"shows": e.Shows, "names of VAT numbers": e.VAT.Names}
	for k, words := range e.Words {
		must(Kinds[k] != "", "there are no words of the kind "+string(k))
		lists[string(k)] = words
	}
	for k, words := range lists {
		seen := map[string]bool{}
		for _, w := range words {
			_, err := parseWord(w)
			must(err == nil, k+": "+w+" is no word")
			must(!seen[strings.ToLower(w)], k+": "+w+" stands there twice")
			seen[strings.ToLower(w)] = true
		}
	}
	return out
}

// repeatedMembers finds members that stand twice in an object: JSON lets the last one win.
func repeatedMembers(t *testing.T, name string, b []byte) {
	d := json.NewDecoder(bytes.NewReader(b))
	var walk func(at string)
	walk = func(at string) {
		token, err := d.Token()
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		open, _ := token.(json.Delim)
		seen := map[string]bool{}
		for open != 0 && d.More() {
			key := at
			if open == '{' {
				k, _ := d.Token()
				key += "." + k.(string)
				if seen[key] {
					t.Errorf("%s: %s stands there twice", name, key)
				}
				seen[key] = true
			}
			walk(key)
		}
		if open != 0 {
			_, _ = d.Token()
		}
	}
	walk("")
}

func TestFaultsAreFound(t *testing.T) {
	for name, e := range map[string]Entry{
		"a pattern that does not compile": {VAT: VAT{Form: `(`}},
		"an unknown check":                {VAT: VAT{Check: "11"}},
		"eleven months":                   {Months: make([]string, 11)},
		"an unknown kind of words":        {Words: map[Kind][]string{"taxis": {"a"}}},
		"a word twice":                    {Words: map[Kind][]string{"taxes": {"IVA", "iva"}}},
		"a group that captures":           {Words: map[Kind][]string{"taxes": {"/(a)/"}}},
		"half a pattern":                  {Words: map[Kind][]string{"taxes": {"/a"}}},
	} {
		if len(faults(e)) != 1 {
			t.Errorf("%s: found %q", name, faults(e))
		}
	}
}

func TestWords(t *testing.T) {
	for word, texts := range map[string][2]string{ // what it is found in, and what not, apart by |
		"S.A.":             {"Alfa S.A.|ALFA SA|Alfa S. A., Lisboa", "Casa|Sala"},
		"-straße":          {"Bahnhofstraße 3|BAHNHOFSTRASSE 3|Lange Straße", "Straßenbahn"},
		"Geschäftsführ-":   {"Geschäftsführer: A|Geschaeftsfuehrung|Geschaftsfuhrer", "Hauptgeschaftsfuhrer"},
		"reverse charge":   {"Reverse charge|reverse-charge|ReverseCharge", "reversed charges"},
		"allé":             {"Østre Allé 3|Ostre Alle", "Halles|aller"},
		"A/S":              {"Nord A/S|Nord AS", "Aas"},
		`/\bco\./`:         {"Miller & Co. Ltd", "Colorado|co"},
		"d'acompte":        {"facture d'acompte|facture d’acompte", "acompte"},
		"přenesená daňová": {"Přenesená daňová povinnost|prenesena danova", "přenesená"},
	} {
		s, err := parseWord(word)
		if err != nil {
			t.Fatal(err)
		}
		x := regexp.MustCompile("(?i)" + joinWordExprs([]wordExpr{s}))
		for i, want := range []bool{true, false} {
			for _, text := range strings.Split(texts[i], "|") {
				if x.MatchString(text) != want {
					t.Errorf("%s in %q: found is %v, want %v (%s)", word, text, !want, want, x)
				}
			}
		}
	}
}

func TestPattern(t *testing.T) {
	p := NewPattern(`(?i)^\W*({taxes})\W*(\d+)`)
	if m := p.FindStringSubmatch("MwSt. 19"); len(m) != 3 || m[1] != "MwSt" || m[2] != "19" {
		t.Errorf("found %q: groups of a pattern must be its own", m)
	}
	defer func() {
		if recover() == nil {
			t.Error("a kind that does not exist was taken")
		}
	}()
	NewPattern(`{taxis}`).MatchString("")
}

func TestHolds(t *testing.T) {
	for number, want := range map[string]bool{
		"DE136695976": true, "DE136695977": false, "ATU13585627": true, "ATU13585626": false, "IT00743110157": true, "FR40303265045": true, "FR41303265045": false,
		"DK13585628": true, "DK13585627": false, "PL8567346215": true, "LU15027442": true, "BE0428759497": true, "CHE107787577": true,
		"HR33392005961": true, "GB980780684": true, "LU15027443": false, "PL8567346216": false, "BE0428759498": false, "CHE107787578": false,
	} {
		if holds, known := Country(number[:2]).VAT.Validate(number); holds != want || !known {
			t.Errorf("%s holds: %v (known: %v), want %v", number, holds, known, want)
		}
	}
}

// TestReached: a telephone prefix or the end of a web address tells a country, and sums and words do not.
func TestReached(t *testing.T) {
	for line, want := range map[string]string{
		"Tel. +49 (0)431 123456": "DE", "Nr. 0091-2231 12": "", "+420 542 123 456": "CZ", "+1 212 555 0100": "",
		"Tel. +254 711 234 567": "KE", "www.libreria.com.co": "CO", "www.start.co": "", "www.play.io": "",
		"www.cafe-aare.ch": "CH", "info@tilly.co.uk": "GB", "www.shop.com": "", "kahvila.fi": "FI", "Betrag. de la": "", "12 + 3": "",
	} {
		got := ""
		for _, e := range CountriesFromContacts(line) {
			got += e.Code
		}
		if got != want {
			t.Errorf("%q is reached in %q, want %q", line, got, want)
		}
	}
}

func TestWaysToAsk(t *testing.T) {
	for text, want := range map[string][4]bool{ // Has, HasPrefix, Is, IsExactly
		"Ltd":      {true, true, true, true},
		"(LTD.)":   {true, true, true, false},
		"Ltd, Ash": {true, true, false, false},
		"Ash Ltd":  {true, false, false, false},
		"Ashltd":   {},
		"有限公司 Ltd": {true, true, true, false},
	} {
		const k = "legal forms"
		if got := [4]bool{Has(k, text), HasPrefix(k, text), Is(k, text), IsExactly(k, text)}; got != want {
			t.Errorf("%q: %v, want %v", text, got, want)
		}
	}
	if !NewPattern(`{-legal forms}`).MatchString("AshLtd") || !NewPattern(`{legal forms-}`).MatchString("LtdAsh") || NewPattern(`{legal forms-}`).MatchString("AshLtd") {
		t.Error("a hyphen at a kind must open that edge of its words, and only that")
	}
}

// TestKindsAskedFor: a rule that misspells a kind would only fail on the first paper that comes to it.
func TestKindsAskedFor(t *testing.T) {
	asked := regexp.MustCompile(`locale\.(?:Has|Begins|Is|Exactly|Any|Words)\("-?([a-z ]+)-?"|\{-?([a-z][a-z ]{2,})-?\}`)
	var names []string
	for _, folders := range []string{"../../*", "../../*/*", "../../*/*/*"} {
		found, err := filepath.Glob(folders + "/*.go")
		if err != nil || len(found) == 0 {
			t.Fatalf("%d files in %s: %v", len(found), folders, err)
		}
		names = append(names, found...)
	}
	for _, name := range names {
		b, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(b)) {
			if !strings.Contains(line, "locale.") || strings.HasSuffix(name, "_test.go") {
				continue
			}
			for _, m := range asked.FindAllStringSubmatch(line, -1) {
				if k := Kind(m[1] + m[2]); len(Words(k)) == 0 && !strings.HasPrefix(string(k), "money ") {
					t.Errorf("%s asks for %q, of which there are no words", name, k)
				}
			}
		}
	}
}
