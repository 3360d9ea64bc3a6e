package batches

import (
	"context"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strconv"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/result/booking"
)

// datevRequest returns a request for a DATEV batch in which two suppliers share an account.
func datevRequest(keys map[string]string, expense string) accounting.BatchRequest {
	return accounting.BatchRequest{Format: accounting.FormatDatev, Datev: &doc.Datev{
		Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "4900", Keys: keys,
		Vendors: []doc.DatevVendor{{Name: "Kranich", Account: "70001"}, {Name: "Reiher", Account: "70001"}, {Name: "Storch", Account: "70002", Expense: expense}},
	}}
}

// taxed returns an invoice with a net total in euros and a tax rate.
func taxed(id doc.ID, net, rate int64, fields ...string) doc.Record {
	fields = append(fields, "net_total="+booking.FormatCents(net*100), "tax_total="+booking.FormatCents(net*rate))
	return invoice(id, booking.FormatCents(net*(100+rate)), fields...)
}

func TestPreview_ReadsOnlyTheExportedDocumentsThatConcernIt(t *testing.T) {
	t.Parallel()
	for name, req := range map[string]accounting.BatchRequest{"csv": newCSV, "datev": datevRequest(nil, ""), "automatic": datevRequest(map[string]string{}, "")} {
		reads := func(archived int) int {
			f := newFixture(t)
			for i := range archived {
				f.docs.put(taxed(doc.ID(fmt.Sprintf("a%04d", i)), int64(100+i), 19))
			}
			if b := f.create(req); b.Documents != archived {
				t.Fatalf("%s: the batch has %d documents, want %d", name, b.Documents, archived)
			}
			for i := 1; i < archived-1; i += 4 {
				f.erase(doc.ID(fmt.Sprintf("a%04d", i)))
			}
			f.docs.put(taxed("b", 7, 19))
			f.create(req) // reports the erasures
			f.docs.put(taxed("c", 8, 19), taxed("d", 100, 19, "invoice_number=No-a0000"))
			var p accounting.BatchPreview
			for range 2 { // the first preview reads the members of the last batch
				f.docs.gets = 0
				p = f.mustPreview(doc.Query{}, req)
			}
			if got, want := summarise(p.Invoices, p.Omitted, p.Changes), "c d:original_exported"; got != want {
				t.Errorf("%s: the preview is %q, want %q", name, got, want)
			}
			return f.docs.gets
		}
		if few, many := reads(8), reads(80); few != many {
			t.Errorf("%s: a preview reads %d records with 8 exported invoices, and %d with 80", name, few, many)
		}
	}
}

func (f fixture) mustPreview(q doc.Query, req accounting.BatchRequest) accounting.BatchPreview {
	f.t.Helper()
	p, err := f.Preview(f.t.Context(), q, req)
	if err != nil {
		f.t.Fatal(err)
	}
	return p
}

// previewFromRecords returns the preview of a new node that reads the record of every exported document.
func (f fixture) previewFromRecords(q doc.Query, req accounting.BatchRequest) accounting.BatchPreview {
	other := f.otherNode()
	other.mustPreview(q, req)
	for _, summaries := range other.summaries.byDocument {
		for _, s := range summaries {
			s.isDependent = true
		}
	}
	return other.mustPreview(q, req)
}

// randomInvoice returns an invoice with so few different values that it often relates to another one.
func randomInvoice(random *rand.Rand, id doc.ID) doc.Record {
	pick := func(options ...string) string { return options[random.IntN(len(options))] }
	number := func() string { return "RE-" + strconv.Itoa(7000+random.IntN(12)) }
	fields := []string{
		"invoice_number=" + number(), "seller_name=" + pick("Kranich", "Kranich", "Reiher", "Storch"),
		"invoice_date=" + pick("2026-11-09", "2026-11-09", "2026-10-01", "2025-12-30"),
	}
	net, rate := int64(100*(1+random.IntN(4))), []int64{19, 7}[random.IntN(2)]
	switch random.IntN(10) {
	case 0, 1:
		fields = append(fields, "type_code=384", "preceding_invoice="+number())
	case 2:
		fields = append(fields, "type_code=381", "preceding_invoice="+pick(number(), ""))
	case 3:
		fields = append(fields, "type_code=386")
	case 4, 5:
		net *= 2
		fields = append(fields, "prepaid_total=119.00", "amount_due="+booking.FormatCents(net*(100+rate)-11900))
	}
	r := taxed(id, net, rate, fields...)
	if r.Result.Company = "North"; random.IntN(40) == 0 {
		r.Result.Company = "South"
	}
	return r
}

func TestPreview_DecidesAsIfItReadAllExportedDocuments(t *testing.T) {
	t.Parallel()
	requests := []accounting.BatchRequest{newCSV, datevRequest(nil, ""), datevRequest(map[string]string{}, ""), datevRequest(map[string]string{}, "4901")}
	queries := []doc.Query{{}, {}, {ByFacts: doc.ByFacts{IssuedFrom: "2026-11-01"}}}
	seen := map[string]bool{}
	for seed := range uint64(12) {
		random, f := rand.New(rand.NewPCG(seed, 1)), newFixture(t)
		for step := range 50 {
			id := doc.ID(fmt.Sprintf("%02d", random.IntN(30)))
			old, err := f.docs.Get(t.Context(), id)
			switch action := random.IntN(8); {
			case old.State == doc.StateErased:
			case err != nil && action == 0:
				f.docs.put(answered(randomInvoice(random, id), doc.TwinAnother, doc.ID(fmt.Sprintf("%02d", random.IntN(30)))))
			case err != nil, action == 0:
				f.docs.put(randomInvoice(random, id))
			case action == 1:
				f.erase(id)
			case action == 2: // a restore replaces the revision
				at, _ := f.docs.find(id)
				f.docs.records[at].Result = randomInvoice(random, id).Result
			case action == 3:
				f.docs.put(answered(old, doc.TwinSame, doc.ID(fmt.Sprintf("%02d", random.IntN(30)))))
			default:
				f.docs.put(inState(old, []doc.State{doc.StateFailed, doc.StateReview, doc.StateDone, doc.StateDone}[action-4]))
			}
			q, req := queries[random.IntN(len(queries))], requests[seed%2*uint64(1+random.IntN(3))]
			req.All = random.IntN(8) == 0
			got, want := f.mustPreview(q, req), f.previewFromRecords(q, req)
			if !reflect.DeepEqual(got, want) {
				t.Fatalf("seed %d, step %d: the preview is\n%+v, want\n%+v", seed, step, got, want)
			}
			for _, o := range got.Omitted {
				seen[o.Reason] = true
			}
			for _, c := range got.Changes {
				seen["!"+string(c.Kind)] = true
			}
			if len(got.Invoices) > 0 && random.IntN(3) == 0 {
				if _, err := f.Create(t.Context(), q, req, "user:anna"); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
	for _, outcome := range []booking.Reason{
		booking.OriginalExported, booking.Correction, booking.DepositDeducted, booking.FinalExported, datev.AccountRate, datev.NoCompanyChosen,
		"!" + booking.Reason(accounting.Changed), "!" + booking.Reason(accounting.Erased), "!" + booking.Reason(accounting.Restored),
	} {
		if !seen[string(outcome)] {
			t.Errorf("no history has led to %s", outcome)
		}
	}
}

// editedTypes is fakeTypes with a title that can be edited.
type editedTypes struct {
	fakeTypes
	title *string
}

func (r editedTypes) Get(ctx context.Context, name string) (doc.Type, error) {
	t, err := r.fakeTypes.Get(ctx, name)
	t.Title = *r.title
	return t, err
}

func TestSummaries_AreDroppedWithTheirTypeOrDocument(t *testing.T) {
	t.Parallel()
	f, title := newFixture(t, invoice("a", "1.00")), "Invoice"
	f.cfg.Types = editedTypes{title: &title}
	f.create(newCSV)
	f.expectPreview("")
	title, f.docs.gets = "Bill", 0
	if f.expectPreview(""); f.docs.gets != 1 {
		t.Errorf("a preview read %d records after an edit of the type, want 1", f.docs.gets)
	}
	if f.Forget("a"); len(f.summaries.byDocument) > 0 {
		t.Error("the summary remains")
	}
}
