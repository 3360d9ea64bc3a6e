package extract

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
	"github.com/recto-edge/recto/node/result"
)

const numberAndTotal = `"properties":{"invoiceNumber":{"type":"string"},"total":{"type":"number"}}}`

// judgeAsSchema returns what a caller receives for pages that are sent with a schema.
func judgeAsSchema(t *testing.T, schema string, pages ...doc.Reading) doc.Extraction {
	t.Helper()
	typ, err := jsonschema.Convert([]byte(schema), jsonschema.AdHocName)
	if err != nil {
		t.Fatal(err)
	}
	out, err := New(Config{OCR: noOCR{}}).AnswerFirstDocument(WordsFromPages(joinReadings(pages...)), Question{Type: typ.Name, Types: []doc.Type{typ}})
	if err != nil {
		t.Fatal(err)
	}
	e, err := jsonschema.Judge(typ, doc.Record{Result: &out.Result}, false)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func joinReadings(readings ...doc.Reading) (all doc.Reading) {
	for _, r := range readings {
		for _, p := range r.Pages {
			p.Number = len(all.Pages) + 1
			all.Pages = append(all.Pages, p)
		}
	}
	return all
}

// editedInvoice returns invoiceForSchema with another heading, and with pairs of old and new text replaced.
func editedInvoice(heading string, pairs ...string) doc.Reading {
	text := strings.Replace(strings.NewReplacer(pairs...).Replace(invoiceForSchema), "Invoice\n", heading+"\n", 1)
	return enlarged(text, strings.Fields(heading)...)
}

func TestSchemaReportsWhatIsNoPlainInvoice(t *testing.T) {
	t.Parallel()
	credit := editedInvoice("Credit note", "Invoice ", "Credit note ", "Please pay this invoice within 30 days by bank transfer.", "")
	for _, c := range []struct {
		title string
		page  doc.Reading
		want  string // in a doubt; empty for none
	}{
		{"Invoice", editedInvoice("Invoice"), ""},
		{"Invoice", editedInvoice("Invoice", "Extras: none", "CANCELLED"), "marked as cancelled"},
		{"Invoice", credit, "credit note"},
		{"CreditNote", credit, ""},
		{"Invoice", editedInvoice("Proforma invoice"), "pro forma invoice"},
		{"Proforma invoice", editedInvoice("Proforma invoice"), ""},
		{"Invoice", editedInvoice("Invoice", "128.40", "182.40"), "sum that does not add up"},
	} {
		got := judgeAsSchema(t, `{"title":"`+c.title+`",`+numberAndTotal, c.page)
		isWanted := func(d doc.ExtractionProblem) bool { return strings.Contains(d.Message, c.want) }
		if !got.Complete || slices.ContainsFunc(got.Doubts, isWanted) != (c.want != "") {
			t.Errorf("%s, want the doubt %q: got %s, %+v, %+v", c.title, c.want, got.Data, got.Problems, got.Doubts)
		}
	}
}

func TestSchemaReportsAPaymentThatItsValuesHide(t *testing.T) {
	t.Parallel()
	const terms = "Please pay this invoice within 30 days by bank transfer."
	deduct := func(paid, due string) doc.Reading {
		indent := strings.Repeat(" ", 38)
		return editedInvoice("Invoice", "\n"+terms, indent+"Amount paid      "+paid+"\n"+indent+"Balance due      "+due)
	}
	settled := deduct("128.40", "  0.00")
	debit := editedInvoice("Invoice", terms, "This invoice will be collected by direct debit.")
	receipt := enlarged("Corner Shop\n\nReceipt\n\nMilk      1.20\nBread     2.30\nTotal     3.50\nCash      5.00\nChange    1.50", "Receipt")
	for name, c := range map[string]struct {
		title, property     string
		page                doc.Reading
		isWarned, isDoubted bool
	}{
		"unpaid":                   {"Invoice", "total", editedInvoice("Invoice"), false, false},
		"paid":                     {"Invoice", "total", settled, true, true},
		"partly paid":              {"Invoice", "total", deduct(" 50.00", " 78.40"), true, true},
		"paid in words":            {"Invoice", "total", editedInvoice("Invoice", terms, "Paid in full by Visa card. Thank you."), true, true},
		"with an amount due":       {"Invoice", "amount_due", settled, false, false},
		"without a total":          {"Invoice", "subtotal", settled, false, false},
		"to pay":                   {"Invoice to pay", "total", settled, false, true},
		"direct debit":             {"Invoice", "total", debit, false, true},
		"debit with an amount due": {"Invoice", "amount_due", debit, false, false},
		"receipt":                  {"Receipt", "total", receipt, false, false},
		"receipt as expense":       {"Expense", "total", receipt, false, false},
		"receipt as invoice":       {"Invoice", "total", receipt, true, true},
	} {
		got := judgeAsSchema(t, fmt.Sprintf(`{"title":%q,"properties":{%q:{"type":"number"}}}`, c.title, c.property), c.page)
		isWarned := slices.ContainsFunc(got.Doubts, func(d doc.ExtractionProblem) bool { return d.Message == doc.NewWarning(doc.WarnPaymentMentioned).Text })
		if !got.Complete || isWarned != c.isWarned || (len(got.Doubts) > 0) != c.isDoubted {
			t.Errorf("%s: got %s, the doubts %+v and the warnings %q", name, got.Data, got.Doubts, got.Warnings)
		}
	}
}

// Totals are often printed larger than the rest, and a label among them is no heading.
func TestCreditOfZeroMakesNoCreditNote(t *testing.T) {
	t.Parallel()
	text := strings.Replace(invoiceForSchema, "128.40\n", "128.40\n\n                                      Credit:            0.00\n", 1)
	if got := judgeAsSchema(t, `{"title":"Invoice",`+numberAndTotal, enlarged(text, "Invoice", "Credit:")); jsonschema.FailsStrict(got) {
		t.Errorf("got %+v, %+v", got.Problems, got.Doubts)
	}
}

func secondInvoice() doc.Reading {
	return editedInvoice("Invoice", "4711", "4798", "107.00", "207.00", "21.40", "41.40", "128.40", "248.40", "63.00", "163.00", "31.50", "81.50")
}

func TestSchemaGetsOnlyTheFirstOfTwoDocuments(t *testing.T) {
	t.Parallel()
	const leases = `{"properties":{"leaseNumber":{"type":"string"},"rent":{"type":"number"}}}`
	lease := func(number, rent string) doc.Reading {
		return enlarged("Lease agreement\n\nLease number: "+number+"\nTenant: Ada Quill\nRent: "+rent+"\n\nSigned for the landlord\n...\nPage 1 of 1", "Lease", "agreement")
	}
	first, terms := editedInvoice("Invoice"), enlarged("Terms and conditions\n\nAll goods remain our property until they are paid for.", "Terms")
	for name, c := range map[string]struct {
		schema  string
		pages   []doc.Reading
		want    string
		isMixed bool
	}{
		"two invoices":         {`{` + numberAndTotal, []doc.Reading{first, secondInvoice()}, `{"invoiceNumber":"4711","total":128.4}`, true},
		"only a total":         {`{"properties":{"total":{"type":"number"}}}`, []doc.Reading{first, secondInvoice()}, `{"total":128.4}`, true},
		"an invoice and terms": {`{` + numberAndTotal, []doc.Reading{first, terms}, `{"invoiceNumber":"4711","total":128.4}`, false},
		"two leases":           {leases, []doc.Reading{lease("L-17", "950"), lease("L-18", "700")}, `{"leaseNumber":"L-17","rent":950}`, true},
		"a lease and its copy": {leases, []doc.Reading{lease("L-17", "950"), lease("L-17", "950")}, `{"leaseNumber":"L-17","rent":950}`, false},
		"a total on each page": {leases, []doc.Reading{lease("L-17", "950"), lease("L-17", "700")}, "", false},
		"a list of invoices":   {`{"properties":{"invoices":{"items":{` + numberAndTotal + `}}}`, []doc.Reading{first, secondInvoice()}, "", false},
	} {
		got := judgeAsSchema(t, c.schema, c.pages...)
		isMixed := slices.ContainsFunc(got.Problems, func(p doc.ExtractionProblem) bool { return p.Code == doc.ProblemMixed })
		if isMixed != c.isMixed || got.Complete == (isMixed || len(got.Values) == 0) || c.want != "" && string(got.Data) != c.want || got.Pages != len(c.pages) {
			t.Errorf("%s: got %s, %+v, %+v", name, got.Data, got.Problems, got.Doubts)
		}
	}
}

// A node splits a file only if it is certain. Otherwise the data must not mix the documents either.
func TestStoredSchemaMixesNoDocuments(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{`+numberAndTotal), "own")
	if err != nil {
		t.Fatal(err)
	}
	for _, keptWhole := range []bool{false, true} {
		w := WordsFromPages(joinReadings(editedInvoice("Invoice"), secondInvoice()))
		if !keptWhole {
			w.plan = split.Plan{Documents: []split.Document{{Pages: []int{1, 2}}}, Proposed: []doc.Boundary{{Page: 2, Confidence: 0.9}}, Invoices: []int{2}}
		}
		out, err := New(Config{OCR: noOCR{}}).Answer(w, Question{Type: typ.Name, Types: []doc.Type{typ}, KeptWhole: keptWhole})
		if err != nil {
			t.Fatal(err)
		}
		got := result.Of([]doc.Type{typ}, doc.Record{Result: &out.Result}, false)
		if data := string(got.Data); strings.Contains(data, "4798") || strings.Contains(data, "248.4") ||
			len(got.DataProblems) != 1 || got.DataProblems[0].Code != doc.ProblemMixed {
			t.Errorf("kept whole: %t: got %s, %+v", keptWhole, data, got.DataProblems)
		}
	}
}

// A reviewer has confirmed a file with an invoice of a carrier behind the supplier's, so such a page is usual. It is
// still a second document, and the reviewer must be able to split the file there.
func TestStoredSchemaProposesSplitBeforeUsualInvoice(t *testing.T) {
	t.Parallel()
	const carrier = `                                        Northern Haulage plc
                                        Depot Road, Grimsby

                                        Invoice
Consignment from Hull, delivered by lorry

Invoice number: %s
Invoice date: 2026-03-16

Freight and pallets                                     50.00
Subtotal                                                50.00
VAT 20 %%                                                10.00
Total EUR                                               60.00`
	typ, err := jsonschema.Convert([]byte(`{"properties":{"seller_name":{"type":"string"},"invoice_number":{"type":"string"},"total":{"type":"number"}}}`), "own")
	if err != nil {
		t.Fatal(err)
	}
	typ.Fields[0].Type, typ.Fields[0].Hint = doc.Name, doc.RoleLetterhead.Hint() // pages are usual only for a known issuer
	file := func(number string) doc.Reading {
		return joinReadings(editedInvoice("Invoice"), enlarged(fmt.Sprintf(carrier, number), "Invoice"))
	}
	confirmed := lesson.Lesson{ID: "first", Reading: file("90551"), Labels: map[string]string{"seller_name": "Anker Tools Ltd", "invoice_number": "4711", "total": "128.40"}}
	memory := lesson.NewMemory(typ, []lesson.Lesson{confirmed})
	if !split.IsKnownLaterPage(pageroles.Of(file("90614").Pages), split.Site{Layouts: []*template.Set{memory.Templates}}, 2) {
		t.Fatal("the carrier's page is not usual")
	}
	known := Known{typ.Name: {Memory: memory}}
	out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(file("90614")), Question{Type: typ.Name, Types: []doc.Type{typ}, Knowledge: known, KeptWhole: true})
	if err != nil {
		t.Fatal(err)
	}
	if got := out.Result.Split; got == nil || len(got.Proposed) != 1 || got.Proposed[0].Page != 2 {
		t.Errorf("got the split %+v, want a proposal for page 2", got)
	}
}

func TestSchemaGetsAllRowsOfALongTable(t *testing.T) {
	t.Parallel()
	const pageCount, rowsPerPage = 42, 50
	pages := make([]string, pageCount)
	for i := range pageCount * rowsPerPage {
		if i%rowsPerPage == 0 {
			pages[i/rowsPerPage] = "Article      Quantity\n"
		}
		pages[i/rowsPerPage] += fmt.Sprintf("A-%05d      %8d\n", i, i%97+1)
	}
	got := judgeAsSchema(t, `{"properties":{"rows":{"items":{"properties":{"article":{"type":"string"},"quantity":{"type":"number"}}}}}}`, fixturetest.Pages(pages...))
	if want := 2 * pageCount * rowsPerPage; len(got.Values) != want || !got.Complete {
		t.Errorf("got %d values, want %d: %+v", len(got.Values), want, got.Problems)
	}
}
