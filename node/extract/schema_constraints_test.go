package extract

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

const testReport = "Test report\n\nTechnician:     Maria Keller\n"

// findingsOf returns the codes and pointers of the problems and doubts of e.
func findingsOf(e doc.Extraction) string {
	var all []string
	for _, f := range slices.Concat(e.Problems, e.Doubts) {
		all = append(all, f.Code+f.Pointer)
	}
	return strings.Join(all, " ")
}

func TestValueThatBreaksAConstraintIsReturned(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ schema, valid, invalid, want string }{
		{`"type":"number","maximum":8`, "7", "14", "14"},
		{`"type":"integer","minimum":1`, "3", "0", "0"},
		{`"type":"integer"`, "3", "2.5", "2.5"},
		{`"type":"string","enum":["passed","failed"]`, "Passed", "Withdrawn", `"Withdrawn"`},
		{`"type":"string","pattern":"^[A-Z]-[0-9]{4}$"`, "K-2041", "K-20415", `"K-20415"`},
		{`"type":"string","format":"identifier","pattern":"^[A-Z]-[0-9]{4}$"`, "K-2041", "K-20415", `"K-20415"`},
		{`"type":"string","maxLength":5`, "Short", "Far too long", `"Far too long"`},
	} {
		property := `"result":{` + c.schema + `}`
		for pointer, shape := range map[string]struct{ schema, page string }{
			"/result": {property, testReport + "Result:         #\n\nEarlier result: " + c.valid},
			"/rows/1/result": {
				`"rows":{"items":{"properties":{"sample":{"type":"string"},"bottles":{"type":"integer"},` + property + `}}}`,
				testReport + "\nSample      Bottles     Result\nInlet       4           " + c.valid + "\nOutlet      6           #\nBasin       2           " + c.valid,
			},
		} {
			read := func(text string) doc.Extraction {
				return judgeAsSchema(t, `{"properties":{`+shape.schema+`}}`, fixturetest.Pages(strings.Replace(shape.page, "#", text, 1)))
			}
			if got := read(c.invalid); !strings.Contains(string(got.Data), `"result":`+c.want) || !strings.Contains(findingsOf(got), "invalid"+pointer) {
				t.Errorf("%s: %s gives %s with the findings %q", c.schema, c.invalid, got.Data, findingsOf(got))
			}
			if got := read(c.valid); findingsOf(got) != "" {
				t.Errorf("%s: %s gives %s with the findings %q", c.schema, c.valid, got.Data, findingsOf(got))
			}
		}
	}
}

func TestEntryThatLacksItsFormat(t *testing.T) {
	t.Parallel()
	const date, email = `{"type":"string","format":"date"}`, `{"type":"string","format":"email"}`
	for _, c := range []struct{ schema, printed, data, findings string }{
		{date, "31.02.2026", `"31.02.2026"`, "invalid/contact disputed/contact"},
		{email, "maria(at)example.com", `"maria(at)example.com"`, "invalid/contact disputed/contact"},
		{date, "on request", "", ""},
		{date, "n/a", "", ""},
		{`{"type":"string","enum":["Phone","Letter"]}`, "n/a", "", ""},
	} {
		got := judgeAsSchema(t, `{"properties":{"technician":{"type":"string"},"contact":`+c.schema+`}}`, fixturetest.Pages(testReport+"Contact:        "+c.printed))
		_, data, _ := strings.Cut(strings.TrimSuffix(string(got.Data), "}"), `"contact":`)
		if data != c.data || findingsOf(got) != c.findings {
			t.Errorf("%s: got %s with the findings %q", c.printed, got.Data, findingsOf(got))
		}
	}
}

// judgeAsDefinition extracts text as a type with the given fields and checks, which it does not validate.
func judgeAsDefinition(t *testing.T, text string, fields []doc.FieldSpec, checks ...string) doc.Extraction {
	t.Helper()
	typ := doc.Type{Name: "own", Title: "Test report", Kind: doc.TypeKindGeneral, Fields: fields, Checks: checks}
	out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(fixturetest.Pages(text)), Question{Type: typ.Name, Types: []doc.Type{typ}})
	if err != nil {
		t.Fatal(err)
	}
	e, err := jsonschema.Judge(typ, doc.Record{Result: &out.Result}, false)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func TestPatternOfADefinitionAppliesToValuesAndCells(t *testing.T) {
	t.Parallel()
	batch := doc.FieldSpec{Name: "batch", Title: "Batch", Type: doc.Identifier, Pattern: `^B\d{3}$`}
	rows := doc.FieldSpec{Name: "rows", Type: doc.Table, Columns: []doc.FieldSpec{batch, {Name: "bottles", Title: "Bottles", Type: doc.Number}}}
	got := judgeAsDefinition(t, testReport+"Batch:          B12345", []doc.FieldSpec{batch})
	if string(got.Data) != `{"batch":"B12345"}` || !strings.Contains(findingsOf(got), "invalid/batch") {
		t.Errorf("got %s with the findings %q", got.Data, findingsOf(got))
	}
	got = judgeAsDefinition(t, testReport+"\nBatch       Bottles\nB101        4\nB10234      6\nB103        2", []doc.FieldSpec{rows})
	if !strings.Contains(string(got.Data), "B10234") || findingsOf(got) != "invalid/rows/1/batch" {
		t.Errorf("got %s with the findings %q", got.Data, findingsOf(got))
	}
}

func TestEveryCheckRunsOrHolds(t *testing.T) {
	t.Parallel()
	var fields []doc.FieldSpec
	for _, name := range []string{"full", "empty", "load"} {
		fields = append(fields, doc.FieldSpec{Name: name, Title: name, Type: doc.Number})
	}
	for _, c := range []struct{ check, load, want string }{
		{"full-empty=load", "12.1245", ""},
		{"full-empty=load", "12.1246", "disputed/full disputed/empty disputed/load"},
		{"empty<=full", "12.1245", "conflicting_values"},
	} {
		text := testReport + "Full:           20.5\nEmpty:          8.3755\nLoad:           " + c.load + "\nHumidity:       40.5"
		if got := judgeAsDefinition(t, text, fields, c.check); findingsOf(got) != c.want {
			t.Errorf("%s: got %s with the findings %q, want %q", c.check, got.Data, findingsOf(got), c.want)
		}
	}
}

func TestEntryThatBeginsLikeALabelIsADoubt(t *testing.T) {
	t.Parallel()
	const schema = `{"properties":{"technician":{"type":"string"},"notes":{"type":"string"},"hours":{"type":"number"}}}`
	for page, want := range map[string]string{
		testReport + "Notes:\nWork done: new valve\nHours:          3":     "guessed/notes",
		"Test report\n\nTechnician: Site: North quay\nHours:          3":   "guessed/technician",
		"Test report\n\nTechnician: Maria Keller\nNotes: Attn: Tom Vale\n": "",
	} {
		if got := judgeAsSchema(t, schema, fixturetest.Pages(page)); findingsOf(got) != want {
			t.Errorf("%s\ngot %s with the findings %q, want %q", page, got.Data, findingsOf(got), want)
		}
	}
}
