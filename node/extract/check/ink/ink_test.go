package ink_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/check/ink"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

const (
	remarks = `"remarks":{"type":"string"}`
	signed  = `"signed":{"type":"boolean","title":"Signature"}`
)

func convert(t *testing.T, schema string) doc.Type {
	t.Helper()
	typ, err := jsonschema.Convert([]byte(schema), "slip")
	if err != nil {
		t.Fatal(err)
	}
	return typ
}

func slipType(t *testing.T, third string) doc.Type {
	t.Helper()
	return convert(t, `{"properties":{"number":{"type":"string"},"quantity":{"type":"number"},`+third+`},"required":["number","quantity"]}`)
}

func slip(n int, quantity, remark, signature string) doc.Reading {
	return fixturetest.Scan("Goods received slip", "Ferrow Vale Stores, loading bay", "", fmt.Sprintf("Number:|GR-%d", 41230+37*n), "",
		"Quantity:|"+quantity, "", "", "", "Remarks:|"+remark, "", "", "", "", "", "Signature:|"+signature, "", "", "", "", "",
		"Return this slip to the stores office.")
}

func read(t *testing.T, typ doc.Type, pages doc.Reading, known extract.Known) (doc.Result, doc.Extraction) {
	t.Helper()
	all := types.Shipped()
	if types.IsCustom(typ) {
		all = append(all, typ)
	}
	out, err := extract.New(extract.Config{}).Answer(extract.WordsFromPages(pages), extract.Question{Type: typ.Name, Types: all, Knowledge: known})
	if err != nil {
		t.Fatal(err)
	}
	e, err := jsonschema.Judge(typ, doc.Record{Result: &out.Result}, false)
	if err != nil {
		t.Fatal(err)
	}
	return out.Result, e
}

// describe lists the marks and the failed ink checks of fs and their cells.
func describe(fs []doc.Field) string {
	var out []string
	for _, f := range fs {
		if f.Handwritten {
			out = append(out, f.Name+" handwritten")
		}
		for _, check := range f.FailedChecks {
			if accept.IsInkCheck(check) {
				out = append(out, f.Name+" "+check)
			}
		}
		if cells := describe(slices.Concat(f.Rows...)); cells != "" {
			out = append(out, "["+cells+"]")
		}
	}
	return strings.Join(out, ", ")
}

func doubtedPointers(e doc.Extraction) (pointers []string) {
	for _, d := range e.Doubts {
		pointers = append(pointers, d.Pointer)
	}
	return pointers
}

func TestCheckValues_TakesALoneCurrencySignForPrint(t *testing.T) {
	t.Parallel()
	box := doc.Box{10, 10, 20, 30}
	for text, want := range map[string]string{"$": "", "7": "entry handwritten, entry legible"} {
		pages := []doc.Page{{Number: 1, Source: doc.FromOCR, Words: []doc.Word{{Text: text, Box: box, Handwritten: true, Weakest: 0.87}}}}
		fs := []doc.Field{{Name: "entry", Value: text, Page: 1, Box: &box, Source: doc.FromOCR}}
		if got := describe(accept.Decide(doc.Type{}, ink.CheckValues(doc.Type{}, fs, pages))); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestCheckValues_TestsOnlyThePrintedWordsOfTheValue(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ line, value, want string }{
		{"?1000 Sansome Street, CA 94111", "94111", ""},
		{"1000 Sansome Street, CA ?94111", "94111", "entry legible"},
		{"Code ?60-16-13 Account 49021616", "60-16-13 49021616", "entry legible"},
		{"?17 March 2026", "2026-03-17", "entry legible"},
		{"?3.9.22 2022", "2022-09-03", "entry legible"},
		{"?1,200 200", "1200.00", "entry legible"},
	} {
		pages := fixturetest.Scan(c.line).Pages
		box := pages[0].Words[0].Box.Union(pages[0].Words[len(pages[0].Words)-1].Box)
		fs := []doc.Field{{Name: "entry", Value: c.value, Page: 1, Box: &box, Source: doc.FromOCR}}
		if got := describe(ink.CheckValues(doc.Type{}, fs, pages)); got != c.want {
			t.Errorf("%s in %q: got %q, want %q", c.value, c.line, got, c.want)
		}
	}
}

func TestSchema_DoubtsInk(t *testing.T) {
	t.Parallel()
	typ := slipType(t, remarks)
	for _, c := range []struct{ name, quantity, remark, want, doubt string }{
		{"print", "614", "", "", ""},
		{"weak printed digit", "?614", "", "quantity legible", "/quantity"},
		{"weak printed letter", "614", "?damp box", "", ""},
		{"weak digit in printed prose", "614", "left at gate ?12", "", ""},
		{"legible handwriting", "~570", "", "quantity handwritten", ""},
		{"illegible number", "?~570", "", "quantity handwritten, quantity legible", "/quantity"},
		{"illegible word", "614", "~damp ?~box", "remarks handwritten, remarks legible", "/remarks"},
		{"struck out", "=614", "", "quantity not-struck-out", "/quantity"},
		{"joined by hand", "614 ~570", "", "quantity not-struck-out", "/quantity"},
		{"ticked by hand", "614  ~7", "", "", ""},
		{"scrawled remark", "614", "####### #####", "remarks entry-read", "/remarks"},
		{"ink behind printed text", "614 kg|#######", "", "", ""},
	} {
		r, e := read(t, typ, slip(0, c.quantity, c.remark, "######"), nil)
		if got := describe(r.Fields); got != c.want || strings.Join(doubtedPointers(e), " ") != c.doubt {
			t.Errorf("%s: got %q with %+v, want %q with a doubt about %q", c.name, got, e.Doubts, c.want, c.doubt)
		}
		if got := slices.Contains(jsonschema.ListHandwritten(e), "/quantity"); got != strings.Contains(c.want, "quantity handwritten") {
			t.Errorf("%s: the quantity is listed as handwritten: %t", c.name, got)
		}
	}
}

func TestUnreadEntry_IsADoubtAndNoValue(t *testing.T) {
	t.Parallel()
	typ := slipType(t, `"remarks":{"type":"string","pattern":"^[a-z ]+$"}`)
	pages := slip(0, "614", "#######", "")
	r, e := read(t, typ, pages, nil)
	if f := fixturetest.Field(r.Fields, "remarks"); !f.IsUnreadEntry() || f.Page != 1 || *f.Box != pages.Pages[0].Ink[0] {
		t.Fatalf("got %+v", f)
	}
	want := []doc.ExtractionProblem{{Code: doc.ProblemFailedCheck, Pointer: "/remarks", Message: "the value is missing: " + accept.EntryUnread.Text}}
	if string(e.Data) != `{"number":"GR-41230","quantity":614}` || len(e.NotFound) > 0 || !slices.Equal(e.Doubts, want) {
		t.Errorf("got %s, not found %v, doubts %+v", e.Data, e.NotFound, e.Doubts)
	}
	if _, e := read(t, typ, slip(0, "614", "", ""), nil); !slices.Equal(e.NotFound, []string{"/remarks"}) || len(e.Doubts) > 0 {
		t.Errorf("an empty field: not found %v, doubts %+v", e.NotFound, e.Doubts)
	}
}

func TestUnreadEntry_BelongsToTheNearestLabel(t *testing.T) {
	t.Parallel()
	typ := convert(t, `{"properties":{"driver":{"type":"string"},"weight":{"type":"number"},"ticket":{"type":"string"}}}`)
	for line, want := range map[string]string{
		"Driver:        Weight: #####":  "weight entry-read",
		"Driver: #####  Weight:":        "driver entry-read",
		"Weight: ..... ~lots":           "weight handwritten, weight entry-read",
		"Weight:        Seal: #####":    "",
		"Ask the driver for help #####": "",
		"Weight: #":                     "",
		"Weight:|||#####":               "",
	} {
		if r, _ := read(t, typ, fixturetest.Scan("Ticket: T-100", "", "", "", "", line), nil); describe(r.Fields) != want {
			t.Errorf("%s: got %q, want %q", line, describe(r.Fields), want)
		}
	}
}

// approveSlips returns the knowledge from four approved slips, whose quantities have the given prefix for fixturetest.Scan.
func approveSlips(typ doc.Type, prefix, third, answer string) extract.Known {
	var lessons []lesson.Lesson
	for n := 1; n <= 4; n++ {
		quantity := fmt.Sprint(614 + 13*n)
		lessons = append(lessons, lesson.Lesson{
			ID: fmt.Sprint(n), Reading: slip(n, prefix+quantity, "", "######"),
			Labels: map[string]string{"number": fmt.Sprintf("GR-%d", 41230+37*n), "quantity": quantity, third: answer},
		})
	}
	return extract.Known{typ.Name: {Memory: lesson.NewMemory(typ, lessons)}}
}

func TestLearnedLayout_ConfirmsOnlyPrint(t *testing.T) {
	t.Parallel()
	typ := slipType(t, remarks)
	typ.Needed = []string{"number", "quantity"}
	for _, c := range []struct{ taught, quantity, remark, waitsFor string }{
		{"", "679", "", ""},
		{"", "=679", "", "quantity"},
		{"", "=679 ~570", "", "quantity"},
		{"", "679", "######", "remarks"},
		{"~", "~679", "", "quantity"},
	} {
		r, _ := read(t, typ, slip(5, c.quantity, c.remark, "######"), approveSlips(typ, c.taught, "remarks", ""))
		if got := strings.Join(r.UnverifiedFields(), " "); got != c.waitsFor || (r.Route == doc.RouteReview) != (c.waitsFor != "") {
			t.Errorf("%+v: %q is unverified, and the route is %s", c, got, r.Route)
		}
	}
}

func TestSignature_IsProposedAndNeverConfirmed(t *testing.T) {
	t.Parallel()
	typ := slipType(t, signed)
	for _, known := range []extract.Known{nil, approveSlips(typ, "", "signed", "yes")} {
		for signature, want := range map[string]string{"######": "yes", "?~Nrvlle": "yes", "": "no", "________": "no"} {
			r, e := read(t, typ, slip(5, "679", "", signature), known)
			f := fixturetest.Field(r.Fields, "signed")
			if f.Value != want || f.Box == nil || !f.NeedsImage() || describe(r.Fields) != "signed signature-seen" || !slices.Contains(doubtedPointers(e), "/signed") {
				t.Errorf("%q, learned %t: got %+v, want %s", signature, known != nil, f, want)
			}
		}
	}
	text := slip(5, "679", "", "")
	for i := range text.Pages[0].Words {
		text.Pages[0].Words[i].Weakest = 0
	}
	if r, _ := read(t, typ, text, approveSlips(typ, "", "signed", "yes")); fixturetest.Field(r.Fields, "signed").Accepted {
		t.Error("the examples confirm the signature of a page whose ink is unknown")
	}
}

func TestSignature_ChoosesItsPlace(t *testing.T) {
	t.Parallel()
	both := []string{"Driver's signature:|######", "", "", "", "Customer's signature:"}
	for _, c := range []struct {
		property string
		lines    []string
		want     string
	}{
		{"driver_signed", both, "yes signature"},
		{"signed_by_customer", both, "no signature"},
		{"unterschrieben", []string{"##########", "Datum, Unterschrift"}, "yes signature"},
		{"unterschrieben", []string{"", "Datum, Unterschrift"}, "no signature"},
		{"signed", []string{"Signed:|No"}, "no label"},
		{"signature_required", both, " "},
		{"signed", []string{"This slip is valid without the signature of a driver ######"}, " "},
	} {
		typ := convert(t, `{"properties":{"ticket":{"type":"string"},"`+c.property+`":{"type":"boolean"}}}`)
		r, _ := read(t, typ, fixturetest.Scan(append([]string{"Ticket: T-100", "", "", "", ""}, c.lines...)...), nil)
		if f := fixturetest.Field(r.Fields, c.property); f.Value+" "+f.Method != c.want {
			t.Errorf("%s in %q: got %q by %q, want %q", c.property, c.lines, f.Value, f.Method, c.want)
		}
	}
}

func invoice(item, total, order string) doc.Reading {
	return fixturetest.Scan("Thornwick Joinery Ltd", "14 Kiln Lane, Leeds LS9 4QT, United Kingdom", "", "Invoice", "",
		"Invoice number: TJ-20418", "Invoice date: 17 March 2026", "Bill to: Marlbeck Dental Ltd", "", "Description|Quantity|Unit price|Amount",
		item, "Hinges|4|£10.00|£40.00", "", "||Subtotal|£640.00", "||VAT 20%|£128.00", "||Total|"+total, "",
		"Please pay Thornwick Joinery Ltd within 30 days.", "", "", "", order)
}

func TestInvoice_SumsConfirmCharactersButNoStroke(t *testing.T) {
	t.Parallel()
	const doors = "Oak doors|2|£300.00|£600.00"
	typ := fixturetest.Type(t, types.Invoice)
	for _, c := range []struct {
		item, total, order, want string
		isAccepted               bool
	}{
		{doors, "£768.00", "", "", true},
		{doors, "?£768.00", "", "", true},
		{doors, "?~£768.00", "", "currency handwritten, currency legible, gross_total handwritten", true}, // no sum confirms the sign
		{doors, "=£768.00", "", "gross_total not-struck-out, due_total not-struck-out", false},
		{"Oak ?2x4|?2|£300.00|£600.00", "£768.00", "", "", true},
		{"Oak doors|?~2|£300.00|?~£600.00", "£768.00", "", "line_items handwritten, [quantity handwritten, line_total handwritten]", true},
		{"Oak doors|2|£300.00|=£600.00", "£768.00", "", "line_items not-struck-out, [line_total not-struck-out]", true},
		{doors, "£768.00", "Due date: ######", "due_date entry-read", true},
		{doors, "£768.00", "Amount due: ######", "due_total entry-read", true}, // it would only repeat the total
	} {
		pages := invoice(c.item, c.total, c.order)
		if c.order != "" { // the terms would supply the date
			pages.Pages[0].Words = slices.DeleteFunc(pages.Pages[0].Words, func(w doc.Word) bool { return w.Text == "30" })
		}
		r, _ := read(t, typ, pages, nil)
		if got := describe(r.Fields); got != c.want || r.Field("gross_total").Accepted != c.isAccepted {
			t.Errorf("%+v: got %q, and the total is accepted: %t", c, got, r.Field("gross_total").Accepted)
		}
		if again := accept.Decide(typ, ink.CheckValues(typ, r.Fields, pages.Pages)); !reflect.DeepEqual(again, accept.Decide(typ, r.Fields)) {
			t.Errorf("%+v: a second check changes the fields", c)
		}
	}
}

func TestSchema_TakesOverTheUnreadEntryOfABuiltInField(t *testing.T) {
	t.Parallel()
	typ := convert(t, `{"properties":{"invoice_number":{"type":"string"},"total_amount":{"type":"number"},"due_date":{"type":"string","format":"date"}}}`)
	pages := invoice("Oak doors|2|£300.00|£600.00", "£768.00", "Fälligkeitsdatum: ######")
	pages.Pages[0].Words = slices.DeleteFunc(pages.Pages[0].Words, func(w doc.Word) bool { return w.Text == "30" })
	if r, e := read(t, typ, pages, nil); describe(r.Fields) != "due_date entry-read" || !slices.Contains(doubtedPointers(e), "/due_date") {
		t.Errorf("got %q with %+v", describe(r.Fields), e.Doubts)
	}
}

func TestCheckValues_JudgesAModelsValues(t *testing.T) {
	t.Parallel()
	pages := fixturetest.Scan("?~570 ?~kg|DE89370400440532013000").Pages
	pages[0].Words[2].Weakest = 0.5
	at := func(f doc.Field, word int, reasons ...*accept.Reason) doc.Field {
		f.Name, f.Source, f.Page, f.Box = "x", doc.FromLLMLocal, 1, &pages[0].Words[word].Box
		for _, r := range reasons {
			accept.Record(&f, r)
		}
		return f
	}
	number, iban := doc.Field{Type: doc.Number, Value: "570"}, at(doc.Field{Type: doc.IBAN, Value: "DE89370400440532013000"}, 2, accept.Illegible)
	accept.Check(&iban, "iban", true)
	whole := doc.Field{Name: "x", Value: `{"a":570}`, Source: doc.FromLLMLocal, Parts: []doc.Field{at(number, 0)}}
	for want, f := range map[string]doc.Field{
		"from text: x handwritten, x legible":  at(number, 0, accept.ReadersAgree),
		"from the image: x handwritten":        at(number, 0, accept.Illegible, accept.ReadFromImage),
		"erased: x handwritten, x entry-read":  at(doc.Field{Type: doc.Text}, 1, accept.Illegible),
		"logo: x handwritten":                  at(doc.Field{Type: doc.Name, Value: "KG"}, 1, accept.KnownSupplier),
		"check digits: ":                       iban,
		"structured: x handwritten, x legible": whole,
	} {
		name, _, _ := strings.Cut(want, ":")
		if got := name + ": " + describe(ink.CheckValues(doc.Type{}, []doc.Field{f}, pages)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if whole.Parts[0].Handwritten {
		t.Error("CheckValues has modified its argument")
	}
}
