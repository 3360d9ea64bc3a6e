package list_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/review/suppliers/list"
	"github.com/recto-edge/recto/node/sys/charset"
)

// expected is what the lists in testdata say, each as far as its program exports it.
type expected struct {
	Ours []struct {
		Name, VAT string
		IBANs     []string
	}
	Customers []string `json:"customers_only"`
	Suppliers []struct {
		Name, VAT, Postcode, Town, Country, Phone string
		TaxNo                                     string `json:"tax_no"`
		IBANs                                     []string
	}
}

func read(t *testing.T, name string, b []byte, ours ...masterdata.Company) list.Report {
	t.Helper()
	r, err := list.Read(name, b, list.Options{Ours: ours})
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return r
}

func TestListsOfPrograms(t *testing.T) {
	t.Parallel()
	var want expected
	b, err := os.ReadFile("testdata/expected.json")
	if err == nil {
		err = json.Unmarshal(b, &want)
	}
	if err != nil {
		t.Fatal(err)
	}
	us := masterdata.Company{Identity: masterdata.Identity{Name: want.Ours[0].Name, VAT: []string{want.Ours[0].VAT}}, Accounts: want.Ours[0].IBANs}
	files, err := filepath.Glob("testdata/[1-8]-*")
	if err != nil || len(files) != 8 {
		t.Fatal(files, err)
	}
	for _, file := range files {
		// What a program doesn't export cannot be read.
		lacks := map[string]string{"1-datev.csv": "taxno", "2-lexware-office.csv": "account", "3-sevdesk.csv": "taxno second", "4-sage50.csv": "account taxno", "6-business-central.xlsx": "taxno", "7-xero.csv": "second", "8-odoo.csv": "taxno"}[filepath.Base(file)]
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		r := read(t, file, b, us)
		if len(r.Suppliers) != len(want.Suppliers) || len(r.Doubts) > 0 {
			t.Errorf("%s: %d suppliers, want %d; skipped %v, doubts %v", file, len(r.Suppliers), len(want.Suppliers), r.Skipped, r.Doubts)
		}
		for _, w := range want.Suppliers {
			i := slices.IndexFunc(r.Suppliers, func(s masterdata.Supplier) bool { return s.Name == w.Name })
			if i < 0 {
				t.Errorf("%s: %s is missing", file, w.Name)
				continue
			}
			s := r.Suppliers[i]
			var accounts []string
			for _, a := range s.Accounts {
				accounts = append(accounts, a.Number)
			}
			got := fmt.Sprint(s.VAT, s.Postcode, s.Town, s.Country, s.Phones)
			phone, _ := value.Canonical(doc.Phone, w.Phone, value.Hints{})
			if exp := fmt.Sprint(some(w.VAT), w.Postcode, w.Town, w.Country, some(phone)); got != exp {
				t.Errorf("%s: %s: got %s, want %s", file, w.Name, got, exp)
			}
			if strings.Contains(lacks, "second") {
				w.IBANs = w.IBANs[:1]
			}
			if !strings.Contains(lacks, "account") && !slices.Equal(accounts, w.IBANs) {
				t.Errorf("%s: %s: accounts %v, want %v", file, w.Name, accounts, w.IBANs)
			}
			if !strings.Contains(lacks, "taxno") && w.TaxNo != "" && !slices.Contains(s.Numbers, w.TaxNo) {
				t.Errorf("%s: %s: numbers %v, want %s", file, w.Name, s.Numbers, w.TaxNo)
			}
			if s.Number == "" {
				t.Errorf("%s: %s has no number", file, w.Name)
			}
		}
	}
}

func some(s string) []string {
	if s == "" {
		return nil
	}
	return []string{s}
}

func TestListsOfOtherLanguages(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ text, want string }{
		"QuickBooks": {"Vendor,Company,Street Address,City,State,Country,Zip,Phone,Email,Tax ID,Terms\n" +
			"Pennywick,Pennywick Tools Ltd,3 Foundry Lane,Leeds,,United Kingdom,LS1 4ZZ,+44 113 496 0132,accounts@pennywick.example,GB999000103,Net 30\n", "Pennywick Tools Ltd GB999000103 GB 30"},
		"ERPNext":  {"ID,Supplier Name,Supplier Type,Country,Tax ID,Default Currency\nSUP-1,Ateliers Rivoire SARL,Company,France,FR74999900012,EUR\n", "Ateliers Rivoire SARL FR74999900012 FR 0"},
		"French":   {"N° fournisseur;Raison sociale;N° TVA intracommunautaire;Code postal;Ville;Pays;IBAN;Délai de paiement\nF001;Ateliers Rivoire SARL;FR 74 999 900 012;69001;Lyon;France;FR76 9999 9000 0100 0000 1234 537;45 jours\n", "Ateliers Rivoire SARL FR74999900012 FR 45"},
		"Polish":   {"Kod\tNazwa\tNIP\tKod pocztowy\tMiejscowość\tKraj\tTermin płatności\nD1\tDrukarnia Kaszubska Sp. z o.o.\t5260001246\t80-001\tGdańsk\tPolska\t14 dni\n", "Drukarnia Kaszubska Sp. z o.o. PL5260001246 PL 14"},
		"Japanese": {"仕入先コード,仕入先名,登録番号,郵便番号,住所,国,支払条件\n101,株式会社青空商事,T7000012050002,100-0001,東京都千代田区千代田1-1,日本,30日\n", "株式会社青空商事  JP 30"},
		"by hand":  {"Unsere Lieferanten 2026\n\nFirma;Ort;IBAN\nNordlicht Bürobedarf GmbH;Hamburg;DE04 9999 0000 0000 0047 11\n", "Nordlicht Bürobedarf GmbH   0"},
	} {
		r := read(t, name, []byte(c.text))
		if len(r.Suppliers) != 1 {
			t.Errorf("%s: %+v", name, r)
			continue
		}
		s := r.Suppliers[0]
		if got := fmt.Sprintf("%s %s %s %d", s.Name, strings.Join(s.VAT, " "), s.Country, s.DaysToPay); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhatIsNoList(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":                             "is empty",
		"%PDF-1.7\n…":                  "export the list as .xlsx or CSV",
		"a;b;c\n1;2;3\n4;5;6\n":        "line 1 is \"a b c\": add a heading row",
		"\xd0\xcf\x11\xe0\xa1\xb1\x1a": "the workbook is damaged",
		"Name,Ort,PLZ\nMüller, Schmidt,Kiel,24103\nHolz, Meier,Kiel,24103\nBau AG,Kiel,24103\n": "the first in line 2",
		"Kategorie;Firma\nKunde;Café Möwe GbR\n":                                                "has only customers, such as \"Café Möwe GbR\" in line 2",
	} {
		_, err := list.Read("x.csv", []byte(text), list.Options{})
		if err == nil || !strings.Contains(err.Error(), want) || doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%.30q: %v, want %q", text, err, want)
		}
	}
}

func TestDoubtsAreNamed(t *testing.T) {
	t.Parallel()
	r := read(t, "x.csv", []byte("Lieferantennr;Name;IBAN;USt-IdNr.;Land;PLZ\n"+
		"4,99E+11;Nordlicht Bürobedarf GmbH;DE05999900000000004711;DE999900016;Deutschland;1067\n"+
		"7;\"Zum Anker\" Seidel;DE04999900000000004711;;Atlantis;24103\n"+
		"Summe: 2;;;;;\n"))
	if len(r.Suppliers) != 2 || r.Suppliers[0].Number != "" || r.Suppliers[0].Postcode != "01067" || r.Suppliers[1].Name != `"Zum Anker" Seidel` {
		t.Errorf("%+v", r.Suppliers)
	}
	var got []string
	for _, d := range append(r.Doubts, r.Skipped...) {
		got = append(got, fmt.Sprint(d.Line, " ", d.Reason, " ", d.Value))
	}
	if want := "2 cut-short 4,99E+11|2 account DE05999900000000004711|3 country Atlantis|4 total Summe: 2"; !sameLines(strings.Join(got, "|"), want) {
		t.Errorf("got %v", got)
	}
}

func sameLines(a, b string) bool {
	x, y := strings.Split(a, "|"), strings.Split(b, "|")
	slices.Sort(x)
	slices.Sort(y)
	return slices.Equal(x, y)
}

// TestListsAsPeopleSaveThem: however a list was saved, it says the same.
func TestListsAsPeopleSaveThem(t *testing.T) {
	t.Parallel()
	const plain = "Lieferantennr;Name;USt-IdNr.;Ort;IBAN\n70001;Nordlicht Bürobedarf GmbH;DE999900016;Köln;DE04999900000000004711\n70003;Sägewerk Österberg e.U.;ATU99990019;Linz;AT359999900000230012\n"
	encoded := func(e encoding.Encoding, s string) string {
		out, err := e.NewEncoder().String(s)
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	want := read(t, "plain", []byte(plain)).Suppliers
	for name, text := range map[string]string{
		"windows-1252":            encoded(charmap.Windows1252, plain),
		"of a Mac":                strings.ReplaceAll(encoded(charmap.Macintosh, plain), "\n", "\r"),
		"of DOS":                  encoded(charmap.CodePage850, plain),
		"Unicode text of Excel":   encoded(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), strings.ReplaceAll(plain, ";", "\t")),
		"UTF-16 without a mark":   encoded(unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), plain),
		"with a mark":             "\ufeff" + strings.ReplaceAll(plain, "\n", "\r\n"),
		"with colour codes":       strings.Replace(plain, "Nordlicht", "\x1b[32mNordlicht\x1b[0m", 1),
		"letters taken apart":     norm.NFD.String(plain),
		"blanks after separators": strings.ReplaceAll(strings.ReplaceAll(plain, ";", `"; "`), "\n", "\"\n\""),
		"with a separator's line": "sep=;\n" + plain,
		"with a title and a sum":  "Lieferanten;;;;\nStand: 21.12.2026;;;;\n\n" + plain + "\nSumme;2;;;\n# exported by Anna;;;;\n",
		"as other numbers":        strings.NewReplacer("70001", "70 001", "70003", "7.0003E+04").Replace(plain),
		"with decimals":           strings.NewReplacer("70001", "70,001", "70003", "70003.0").Replace(plain),
		"with a column more":      strings.ReplaceAll(plain, "\n", ";\n"),
	} {
		chosen := map[string]string{"of a Mac": "macintosh", "of DOS": "cp850", "UTF-16 without a mark": "utf-16le"}[name]
		r, err := list.Read(name, []byte(text), list.Options{Encoding: charset.Hints{Chosen: chosen}})
		if got := r.Suppliers; err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("%s (%v): %v\n got %v\nwant %v", name, r.Encoding, err, got, want)
		}
	}
}

func TestGuessedEncodingIsReportedAndOverridden(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		e              encoding.Encoding
		name, vat, tel string
	}{
		{charmap.Windows1250, "Stavby Dvořák s.r.o.", "CZ699000899", "+420 222 000 111"}, {charmap.Windows1250, "Łódzka Spółdzielnia Żywności", "PL5260001246", "+48 42 000 11 22"},
		{charmap.Windows1252, "Menuiserie Rivière SARL", "FR74999900012", "+33 4 65 71 12 34"}, {charmap.Windows1251, "Строительная компания", "", "+7 495 000 11 22"},
		{charmap.Windows1250, "Pekara Perić d.o.o.", "", ""}, {japanese.ShiftJIS, "株式会社青空商事", "", "03-0000-1111"},
	} {
		b, err := c.e.NewEncoder().String("Name;VAT number;Phone\n" + strings.Repeat(c.name+";"+c.vat+";"+c.tel+"\n", 2))
		if err != nil {
			t.Fatal(err)
		}
		if r := read(t, c.name, []byte(b)); !r.Encoding.Guessed || r.Encoding.Examples[0] != r.Suppliers[0].Name || r.EncodingDoubts[0].Line != 2 {
			t.Errorf("%s: got %+v with the notes %v", c.name, r.Encoding, r.EncodingDoubts)
		}
		name, _ := htmlindex.Name(c.e)
		for _, hints := range []charset.Hints{{Chosen: name}, {Default: name}} {
			if r, err := list.Read(c.name, []byte(b), list.Options{Encoding: hints}); err != nil || r.Suppliers[0].Name != c.name || r.Encoding.Guessed {
				t.Errorf("%s with %+v: got %+v, %v", c.name, hints, r, err)
			}
		}
	}
}

func TestWrongEncodingIsRefused(t *testing.T) {
	t.Parallel()
	for _, c := range [][3]string{
		{"Name\nKöln AG\nB\xfcro AG\n", "utf-8", "line 3 of x.csv is not valid in the encoding utf-8"},
		{"Name\nAnker AG\n", "klingon", `the encoding "klingon" is unknown`},
		{"N\x00a\x00m\x00e\x00", "", "choose the encoding utf-16le"},
	} {
		_, err := list.Read("x.csv", []byte(c[0]), list.Options{Encoding: charset.Hints{Chosen: c[1]}})
		if doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("got %v, want %q", err, c[2])
		}
	}
	if r := read(t, "mixed", []byte("Name\nKöln AG\nB\xfcro AG\n")); !r.Encoding.Guessed {
		t.Error("a list in two encodings is not reported")
	}
}

func TestFiftyThousandSuppliers(t *testing.T) {
	t.Parallel()
	n := 50_000
	if testing.Short() {
		n = 1000
	}
	var b strings.Builder
	b.WriteString("Kreditor;Name;Straße;PLZ;Ort;Land;Telefon;E-Mail;IBAN;Steuernummer\n")
	for i := range n {
		fmt.Fprintf(&b, "%d;Lieferant %d GmbH;Weg %d;%05d;Kiel;Deutschland;+49 431 %07d;info@l%d.example;;%d\n", 700000+i, i, i, 10000+i, 1000000+i, i, 1000000000+i)
	}
	r := read(t, "x.csv", []byte(b.String()))
	s := masterdata.New(nil, r.Suppliers)
	if len(r.Suppliers) != n {
		t.Errorf("got %d suppliers, want %d", len(r.Suppliers), n)
	}
	if got := s.Sender([]masterdata.Identifier{{Kind: masterdata.ByPhone, Value: "0431 1000007"}, {Kind: masterdata.ByDomain, Value: "www.l7.example"}}); got.Supplier == nil || got.Number != "700007" || !got.Proven {
		t.Errorf("%+v", got)
	}
}
