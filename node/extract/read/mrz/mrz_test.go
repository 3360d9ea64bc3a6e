package mrz

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// printed makes a page of lines, each 40 pixels below the other; blanks split
// a line into words.
func printed(lines ...string) doc.Page {
	p := doc.Page{Number: 1, Width: 1200, Height: 800}
	for i, line := range lines {
		x := 50
		for _, w := range strings.Fields(line) {
			n := len([]rune(w))
			p.Words = append(p.Words, doc.Word{Text: w, Box: doc.Box{x, 100 + 40*i, x + 20*n, 125 + 40*i}, Confidence: 0.9, Line: i})
			x += 20*n + 12
		}
	}
	return p
}

func flat(fields []doc.Field) map[string]string {
	m := map[string]string{}
	for _, f := range fields {
		m[f.Name] = f.Value
	}
	return m
}

// specimens are the examples of ICAO 9303 and made-up zones of other layouts.
var specimens = []struct {
	name  string
	lines []string
	want  map[string]string
}{
	{"TD3", []string{"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L898902C36UTO7408122F1204159ZE184226B<<<<<10"}, map[string]string{
		"document_type": "P", "country": "UTO", "number": "L898902C3", "nationality": "UTO", "birth_date": "1974-08-12", "sex": "F",
		"expiry_date": "2012-04-15", "surname": "ERIKSSON", "given_names": "ANNA MARIA", "personal_number": "ZE184226B"}},
	{"TD1", []string{"I<UTOD231458907<<<<<<<<<<<<<<<", "7408122F1204159UTO<<<<<<<<<<<6", "ERIKSSON<<ANNA<MARIA<<<<<<<<<<"}, map[string]string{
		"document_type": "I", "country": "UTO", "number": "D23145890", "birth_date": "1974-08-12", "nationality": "UTO", "surname": "ERIKSSON", "given_names": "ANNA MARIA"}},
	{"TD1 long number", []string{"I<UTOD23145890<7349<<<<<<<<<<<", "3407127M9507122UTO<<<<<<<<<<<2", "STEVENSON<<PETER<JOHN<<<<<<<<<"}, map[string]string{
		"number": "D23145890734", "optional_data": "", "birth_date": "1934-07-12", "expiry_date": "1995-07-12", "sex": "M", "surname": "STEVENSON"}},
	{"TD1 long number and more", []string{"I<UTOD23145890<7349<X7<<<<<<<<", "3407127M9507122UTO<<<<<<<<<<<4", "STEVENSON<<PETER<JOHN<<<<<<<<<"}, map[string]string{
		"number": "D23145890734", "optional_data": "X7"}},
	{"TD2 long number", []string{"I<UTOSTEVENSON<<PETER<JOHN<<<<<<<<<<", "D23145890<UTO3407127M95071227349<<<8"}, map[string]string{
		"document_type": "I", "number": "D23145890734", "optional_data": "", "nationality": "UTO", "expiry_date": "1995-07-12"}},
	{"TD2", []string{"I<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<", "D231458907UTO7408122F1204159<<<<<<<6"}, map[string]string{
		"document_type": "I", "number": "D23145890", "expiry_date": "2012-04-15", "given_names": "ANNA MARIA"}},
	{"MRV-A", []string{"V<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L8988901C4XXX4009078F96121096ZE184226B<<<<<<"}, map[string]string{
		"document_type": "V", "number": "L8988901C", "nationality": "XXX", "birth_date": "1940-09-07", "expiry_date": "1996-12-10", "optional_data": "6ZE184226B"}},
	{"MRV-B", []string{"V<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<", "L8988901C4XXX4009078F9612109<<<<<<<<"}, map[string]string{
		"document_type": "V", "number": "L8988901C", "nationality": "XXX", "expiry_date": "1996-12-10"}},
	{"French card", []string{"IDFRABERTHIER<<<<<<<<<<<<<<<<<<<<<<<", "8806923102858CORINNE<<<<<<<6512068F6"}, map[string]string{
		"document_type": "ID", "country": "FRA", "number": "880692310285", "surname": "BERTHIER", "given_names": "CORINNE", "birth_date": "1965-12-06", "sex": "F"}},
	{"French driving licence", []string{"D1FRA14AA000021270514MARCHAL<4"}, map[string]string{
		"country": "FRA", "number": "14AA00002", "surname": "MARCHAL", "expiry_date": "2027-05-14"}},
	{"German passport", []string{"P<D<<MUSTERMANN<<ERIKA<<<<<<<<<<<<<<<<<<<<<<", "C01X00T478D<<6408125F2702283<<<<<<<<<<<<<<<4"}, map[string]string{
		"country": "D", "number": "C01X00T47", "nationality": "D", "surname": "MUSTERMANN", "given_names": "ERIKA", "expiry_date": "2027-02-28"}},
}

func TestSpecimens(t *testing.T) {
	for _, s := range specimens {
		t.Run(s.name, func(t *testing.T) {
			fields, ok := Read([]doc.Page{printed(append([]string{"REPUBLIC OF UTOPIA", "some other text"}, s.lines...)...)})
			if !ok {
				t.Fatal("no zone found")
			}
			got := flat(fields)
			for name, want := range s.want {
				if got[name] != want {
					t.Errorf("%s = %q, want %q", name, got[name], want)
				}
			}
			if got["mrz"] != strings.Join(s.lines, "\n") {
				t.Errorf("mrz = %q", got["mrz"])
			}
			for _, f := range fields {
				if f.Source != doc.FromMRZ || f.Method != "checksum" || f.Page != 1 || f.Box == nil || f.Box.Empty() || len(f.FailedChecks) > 0 {
					t.Errorf("%+v", f)
				}
			}
		})
	}
}

func TestTypicalMisreadings(t *testing.T) {
	want := specimens[0].want
	tests := map[string][]string{
		"letters for digits":     {"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L898902C36UTO74O8I22F12O4159ZE184226B<<<<<1O"},
		"digits for letters":     {"P<UT0ERIKSS0N<<ANNA<MAR1A<<<<<<<<<<<<<<<<<<<", "L898902C36UT07408122F1204159ZE184226B<<<<<10"},
		"number misread":         {"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "LB98902C36UTO7408122F1204159ZE184226B<<<<<10"},
		"fillers lost":           {"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<", "L898902C36UTO7408122F1204159ZE184226B<<10"},
		"fillers gained":         {"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<<<<<", "L898902C36UTO7408122F1204159ZE184226B<<<<<<<10"},
		"blanks":                 {"P<UTO ERIKSSON<<ANNA<MARIA <<<<<<< <<<<<< <<<<<<", "L898902C3 6UTO 7408122F120 4159ZE184226B<<<<<10"},
		"guillemets":             {"P<UTOERIKSSON«ANNA<MARIA«««<<<<<<<<<<<<<", "L898902C36UTO7408122F1204159ZE184226B««<10"},
		"small letters":          {"P<UTOERIKSSON<<ANNA<MARIA<<<<<c<<k<<<c<<<<<<", "L898902C36UTO7408122F1204159ZE184226B<c<<<10"},
		"K for fillers":          {"P<UTOERIKSSON<<ANNA<MARIA<<<<<KK<<<<K<<KKK<<", "L898902C36UTO7408122F1204159ZE184226B<<K<<10"},
		"first filler lost":      {"PUTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L898902C36UTO7408122F1204159ZE184226B<<<<<10"},
		"a character too many":   {"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L8989002C36UTO7408122F1204159ZE184226B<<<<<10"},
		"misread and lost":       {"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<", "L8989O2C36UTO74O8122F1204159ZE184226B<<<10"},
		"text glued in between?": {"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<.", "-L898902C36UTO7408122F1204159ZE184226B<<<<<10"},
	}
	for name, lines := range tests {
		fields, ok := Read([]doc.Page{printed(lines...)})
		got := flat(fields)
		if !ok {
			t.Errorf("%s: not found", name)
		}
		for n, v := range want {
			if got[n] != v {
				t.Errorf("%s: %s = %q, want %q", name, n, got[n], v)
			}
		}
	}
}

func TestFailedDigits(t *testing.T) {
	// The expiry date was changed by a forger: 1204159 became 1904159.
	fields, ok := Read([]doc.Page{printed("P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L898902C36UTO7408122F1904159ZE184226B<<<<<10")})
	if !ok {
		t.Fatal("no zone")
	}
	for _, f := range fields {
		failed := f.Name == "expiry_date" || f.Name == "mrz"
		if failed != (len(f.FailedChecks) > 0) || failed && f.Name != "mrz" && f.Confidence > 0.5 {
			t.Errorf("%s %q: confidence %v, checks %v, failed %v", f.Name, f.Value, f.Confidence, f.Checks, f.FailedChecks)
		}
	}
}

// fullOptionalData is a TD2 zone whose number continues up to the composite check digit.
const fullOptionalData = "I<UTOSTEVENSON<<PETER<JOHN<<<<<<<<<<\nD23145890<UTO3407127M950712273456798"

// The continuation of a long number ends with the optional data, even if no filler follows it.
func TestRead_LongNumberFillsOptionalData(t *testing.T) {
	fields, ok := Read([]doc.Page{printed(strings.Split(fullOptionalData, "\n")...)})
	if got := flat(fields); !ok || got["number"] != "D23145890734567" || got["optional_data"] != "" {
		t.Errorf("found %v: %v", ok, got)
	}
}

func TestNoZone(t *testing.T) {
	for name, lines := range map[string][]string{
		"empty":       nil,
		"prose":       {"THE QUICK BROWN FOX JUMPS OVER THE LAZY DOG", "PACK MY BOX WITH FIVE DOZEN LIQUOR JUGS 12345"},
		"numbers":     {"IBAN DE89 3704 0044 0532 0130 00 20261123", "0123456789012345678901234567890123456789", "0123456789012345678901234567890123456789"},
		"fillers":     {"P<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<", "<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<"},
		"one line":    {"L898902C36UTO7408122F1204159ZE184226B<<<<<10"},
		"upside down": {"L898902C36UTO7408122F1204159ZE184226B<<<<<10", "P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<"},
		"a till":      {"I01110CH<<S<L<135030245S<<<<<<<<<<<<", "171153DRBUTTE14<<<<<<<<<<<<<<200420S"}, // pieces hold by chance
		"all wrong":   {"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L898902C33UTO7408121F1204151ZE184226B<<<<<13"},
	} {
		if fields, ok := Read([]doc.Page{printed(lines...)}); ok {
			t.Errorf("%s: %v", name, flat(fields))
		}
	}
}

func TestBand(t *testing.T) {
	page := printed("PASSPORT", "Type P", "P<UTOERIKSSON<<ANNA<MARIA<<<<<<<", "LB9B902C36UTO?4O8122F1204159ZE184226B<<<<<10")
	band, ok := Band(page)
	if !ok || band[1] > 180 || band[1] < 100 || band[3] < 245 || band[0] > 50 || band[2] > page.Width {
		t.Errorf("%v %v", band, ok)
	}
	if _, ok := Band(printed("Invoice 4711", "Total 12.00")); ok {
		t.Error("a band on an invoice")
	}
	if _, ok := Band(printed("AEON CO (M) BHD (126926-H) KUALA LUMPUR")); ok {
		t.Error("a band around a name with brackets")
	}
	if _, ok := Band(printed("Check No 20180115 TABLE 0412 PAX 2", "Receipt 000112233445566778 POS 01")); ok {
		t.Error("a band around words with small letters that resemble fillers")
	}
	if _, ok := Band(printed("PcUTOERIKSSONkcANNAcMARIAcccckccc")); !ok {
		t.Error("no band around a zone whose fillers were all read as small letters")
	}
}

func TestDates(t *testing.T) {
	zone := func(birth, expiry string) *zone {
		return &zone{checks: map[string]checked{"birth_date": {value: birth}, "expiry_date": {value: expiry}}}
	}
	for _, tc := range []struct{ birth, expiry, wantBirth, wantExpiry string }{
		{"740812", "120415", "1974-08-12", "2012-04-15"}, {"040812", "300101", "2004-08-12", "2030-01-01"},
		{"310101", "310601", "1931-01-01", "2031-06-01"}, {"340712", "950712", "1934-07-12", "1995-07-12"},
		{"64<<<<", "300101", "1964", "2030-01-01"}, {"6408<<", "3001<<", "1964-08", "2030-01"}, {"<<<<<<", "300101", "", "2030-01-01"},
	} {
		z := zone(tc.birth, tc.expiry)
		if b, e := z.date("birth_date", tc.birth), z.date("expiry_date", tc.expiry); b != tc.wantBirth || e != tc.wantExpiry {
			t.Errorf("%s %s: %s %s", tc.birth, tc.expiry, b, e)
		}
	}
}

// noisy spoils a line as OCR does: runs of fillers of another length, fillers
// read as letters, a lookalike, a blank.
func noisy(r *rand.Rand, line string) string {
	for i := 0; i < len(line); i++ {
		end := i
		for end < len(line) && line[end] == '<' {
			end++
		}
		if end-i >= 4 && r.IntN(2) == 0 {
			line = line[:i+2] + strings.Repeat("<", max(0, end-i-2+r.IntN(5)-3)) + line[end:]
		}
		i = max(i, end)
	}
	b := []byte(line)
	for range 2 {
		i := r.IntN(len(b))
		confusions := map[byte]byte{'O': '0', '0': 'O', 'I': '1', '1': 'I', 'S': '5', '5': 'S', 'B': '8', '8': 'B'}
		if c, ok := confusions[b[i]]; ok {
			b[i] = c
		}
	}
	at := r.IntN(len(b))
	return string(b[:at]) + " " + string(b[at:])
}

// TestNoise reads every specimen under random noise and counts what is right.
// What is wrong in spite of a check digit that holds must be rare: that is what
// the digits are for.
func TestNoise(t *testing.T) {
	testenv.Slow(t)
	r := rand.New(rand.NewPCG(9303, 731))
	zones, found, values, right, wrongButSure := 0, 0, 0, 0, 0
	for range 40 {
		for _, s := range specimens {
			if len(s.lines) == 1 {
				continue // one digit over all of it mends nothing
			}
			var lines []string
			for _, l := range s.lines {
				lines = append(lines, noisy(r, l))
			}
			zones++
			fields, ok := Read([]doc.Page{printed(lines...)})
			if ok {
				found++
			}
			got := map[string]doc.Field{}
			for _, f := range fields {
				got[f.Name] = f
			}
			for name, want := range s.want {
				values++
				f := got[name]
				if f.Value == want {
					right++
				} else if f.Confidence > 0.9 && len(f.Checks) > 0 {
					wrongButSure++
				}
			}
		}
	}
	t.Logf("%d of %d zones found, %d of %d values right, %d wrong though the check digit holds", found, zones, right, values, wrongButSure)
	if found*100 < zones*97 || right*100 < values*95 || wrongButSure*200 > values {
		t.Error("too many are lost")
	}
}

func FuzzRead(f *testing.F) {
	for _, s := range specimens {
		f.Add(strings.Join(s.lines, "\n"))
	}
	f.Add(fullOptionalData)
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) > 2000 {
			return
		}
		page := printed(strings.Split(text, "\n")...)
		fields, ok := Read([]doc.Page{page})
		if ok != (len(fields) > 0) {
			t.Errorf("found %v with %d fields", ok, len(fields))
		}
		Band(page)
	})
}
