package extract

import (
	"compress/gzip"
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// scriptColumns names the fields in testdata/scripts/expected.tsv by type. They follow the document's name and type.
var scriptColumns = map[string][]string{
	"invoice": {"type_code", "invoice_number", "invoice_date", "currency", "net_total", "tax_total", "gross_total", "seller_name"},
	"receipt": {"", "", "date", "currency", "", "", "total", "company"},
}

// scriptCase is an invented document in another script, with model-labelled values. Its reading is the output of
// "recto extract --words" for a PDF.
type scriptCase struct {
	reading  doc.Reading
	typeName string
	want     map[string]string
}

func loadScriptCases(t *testing.T) map[string]scriptCase {
	t.Helper()
	file, err := os.Open("testdata/scripts/readings.json.gz")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	unzipped, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	var readings map[string]doc.Reading
	if err := json.NewDecoder(unzipped).Decode(&readings); err != nil {
		t.Fatal(err)
	}
	table, err := os.ReadFile("testdata/scripts/expected.tsv")
	if err != nil {
		t.Fatal(err)
	}
	cases := map[string]scriptCase{}
	for line := range strings.Lines(string(table)) {
		cells := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
		c := scriptCase{readings[cells[0]], cells[1], map[string]string{}}
		for i, name := range scriptColumns[c.typeName] {
			if cells[i+2] != "" {
				c.want[name] = cells[i+2]
			}
		}
		cases[cells[0]] = c
	}
	return cases
}

func answerAnyType(t *testing.T, reading doc.Reading, known Known) doc.Result {
	t.Helper()
	out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(reading), Question{Types: types.Shipped(), Knowledge: known})
	if err != nil {
		t.Fatal(err)
	}
	return out.Result
}

// memoryAfter returns what is learned when a reviewer approves an invoice with the given corrections.
func memoryAfter(t *testing.T, reading doc.Reading, corrections map[string]string) Known {
	t.Helper()
	l := lesson.Lesson{ID: "first", Reading: reading, Read: map[string]string{}, Labels: map[string]string{}}
	for _, f := range answerAnyType(t, reading, nil).Fields {
		if f.Type != doc.Table {
			l.Read[f.Name], l.Labels[f.Name] = f.Value, f.Value
		}
	}
	maps.Copy(l.Labels, corrections)
	return Known{"invoice": {Memory: lesson.NewMemory(fixturetest.Type(t, "invoice"), []lesson.Lesson{l})}}
}

// TestOtherScripts reads each document without learning. A document named NAME-2 is read after a review of NAME instead,
// and then all its values must be accepted.
func TestOtherScripts(t *testing.T) {
	t.Parallel()
	cases := loadScriptCases(t)
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var known Known
			first, isSuccessor := strings.CutSuffix(name, "-2")
			if isSuccessor {
				known = memoryAfter(t, cases[first].reading, cases[first].want)
			}
			got := answerAnyType(t, c.reading, known)
			if got.Type != c.typeName || isSuccessor && (len(got.Holds) > 0 || fixturetest.Type(t, got.Type).Open(got.Fields, nil)) {
				t.Errorf("got type %s, route %s and holds %v, want %s", got.Type, got.Route, got.Holds, c.typeName)
			}
			for field, want := range c.want {
				if f := fixturetest.Field(got.Fields, field); !value.Equal(f.Type, f.Value, want) || isSuccessor && !f.Accepted {
					t.Errorf("%s: got %q (accepted: %v), want %q", field, f.Value, f.Accepted, want)
				}
			}
		})
	}
}

const datedInvoice = `
Harrowmere Paper Ltd                        INVOICE
14 Mill Lane, Leeds LS1 4AB                 Invoice number: INV-0412
                                            Invoice date: DATE

Bill to:
Oxbarrow Engineering Ltd

Subtotal                                    £100.00
VAT 20%                                     £20.00
Total                                       £120.00
`

func TestImplausibleDateIsNeverAccepted(t *testing.T) {
	t.Parallel()
	printed := func(number, date string) doc.Reading {
		return printedFrom(doc.FromText, strings.NewReplacer("0412", number, "DATE", date).Replace(datedInvoice))
	}
	inMonths := func(n int) string { return time.Now().AddDate(0, n, 0).Format("2 January 2006") }
	for date, want := range map[string]bool{inMonths(0): true, inMonths(6): true, inMonths(14): false, "17/03/69": false, "17/03/70": false} {
		for _, known := range []Known{nil, memoryAfter(t, printed("0411", date), nil)} {
			f := fixturetest.Field(answerAnyType(t, printed("0412", date), known).Fields, "invoice_date")
			if f.Accepted != want || slices.Contains(f.FailedChecks, accept.ImplausibleDate.Code) == want {
				t.Errorf("%s (learned: %v): got %+v, want accepted %v", date, known != nil, f, want)
			}
			accept.Record(&f, accept.ValidatedModelAgrees)
			if decided := accept.Decide(fixturetest.Type(t, "invoice"), []doc.Field{f}); decided[0].Accepted != want {
				t.Errorf("%s: accepted is %v after a model's confirmation", date, !want)
			}
		}
	}
}
