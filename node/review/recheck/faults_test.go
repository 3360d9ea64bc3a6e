package recheck

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/result/booking"
)

// archive serves its records two at a time.
type archive struct {
	export.Store
	records []doc.Record
}

func (a archive) Select(_ context.Context, _ doc.Query, after doc.ID, _ int) ([]doc.Record, doc.ID, error) {
	rest := a.records[slices.IndexFunc(a.records, func(r doc.Record) bool { return r.ID == after })+1:]
	if len(rest) <= 2 {
		return slices.Clone(rest), "", nil
	}
	return slices.Clone(rest[:2]), rest[1].ID, nil
}

type shipped struct{ export.Types }

func (shipped) List(context.Context) ([]doc.Type, error) { return types.Shipped(), nil }

// storedByRelease returns five finished invoices as the binary of release 0.11.0 stored them. The totals of three were
// corrected from 840.00 and 480.80 to 480.00, and from 480.00 to 600.00. The fourth prints its amount due, and its date
// was corrected too. The fifth has a discount that became its tax.
func storedByRelease(t *testing.T) archive {
	t.Helper()
	raw, err := os.ReadFile("testdata/0.11.0.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	var a archive
	for line := range strings.Lines(string(raw)) {
		var r doc.Record
		if err := json.Unmarshal([]byte(line), &r); err != nil {
			t.Fatal(err)
		}
		a.records = append(a.records, r)
	}
	return a
}

func TestFind(t *testing.T) {
	t.Parallel()
	stored := storedByRelease(t)
	finder := Finder{Documents: stored, Types: shipped{}, Marks: func(_ context.Context, id doc.ID) ([]accounting.ExportMark, error) {
		if id == stored.records[0].ID {
			return []accounting.ExportMark{{Batch: 1}}, nil
		}
		return nil, nil
	}}
	finder.CachedWords = func(r doc.Record) (doc.Reading, bool) { return printAmounts(r), true }
	var got []string
	for after, more := "", true; more; more = after != "" {
		page, err := finder.Find(t.Context(), doc.ID(after))
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range page.Documents {
			got = append(got, fmt.Sprintf("%s %v in %d batches", d.Amount, d.Faults, len(d.Exports)))
		}
		after = page.Next
	}
	want := []string{
		"480.00 [{stale_value due_total 840.00 480.00 }] in 1 batches",
		"480.00 [{stale_value due_total 480.80 480.00 }] in 0 batches",
		"600.00 [{stale_value due_total 480.00 600.00 }] in 0 batches",
		"480.00 [{stale_value due_date 2026-11-13 2026-02-04 } {superseded_due due_total 840.00 480.00 }] in 0 batches",
		"265.00 [{negative_tax tax_total -47.00 0.00 } {negative_tax net_total 312.00 265.00 }] in 0 batches",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestFaultsOf_SubtotalAsNetTotalWithoutTax(t *testing.T) {
	t.Parallel()
	for net, want := range map[string]string{"312.00": "[{negative_tax net_total 312.00 265.00 }]", "265.00": "[]", "200.00": "[]"} {
		r := storedByRelease(t).records[4]
		r.Result.Fields = slices.DeleteFunc(r.Result.Fields, func(f doc.Field) bool { return f.Name == "tax_total" })
		r.Result.Field("net_total").Value = net
		faults := slices.DeleteFunc(faultsOf(types.Shipped(), r), func(f accounting.Fault) bool { return f.Kind != accounting.NegativeTax })
		if got := fmt.Sprint(faults); got != want {
			t.Errorf("net total %s: got %s, want %s", net, got, want)
		}
	}
}

func TestExportsRepairStoredInvoices(t *testing.T) {
	t.Parallel()
	stored := storedByRelease(t)
	var got []string
	err := export.ForEachByID(t.Context(), export.Source{Store: stored, Types: shipped{}}, doc.Query{}, "", func(r doc.Record) error {
		v := booking.NewInvoice(r.Result)
		b := booking.Of(v)
		got = append(got, fmt.Sprintf("due_total %s, books %d, pays %d, problem %q, tax unverified %v",
			v.Value("due_total"), b.Total, b.Due(), b.Problem, slices.Contains(r.Result.UnverifiedFields(), "tax_total")))
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	want := []string{
		`due_total 480.00, books 48000, pays 48000, problem "", tax unverified false`,
		`due_total 480.00, books 48000, pays 48000, problem "", tax unverified false`,
		`due_total 600.00, books 60000, pays 60000, problem "", tax unverified false`,
		`due_total 840.00, books 48000, pays 48000, problem "", tax unverified false`,
		`due_total 265.00, books 26500, pays 26500, problem "negative_tax", tax unverified true`,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff(storedByRelease(t).records, stored.records); diff != "" {
		t.Errorf("the export changed the stored records: %s", diff)
	}
}

// printAmounts returns a page that shows the stored amounts of r.
func printAmounts(r doc.Record) doc.Reading {
	var lines []string
	for _, f := range r.Result.Fields {
		if f.Type == doc.Money {
			lines = append(lines, f.Value+" "+f.Currency)
		}
	}
	return fixturetest.Lines(lines...)
}

// The records and their words are as the binary of release 0.12.0 stored them. The wrong invoices had finished.
func TestFindAppliesTheFinalCheck(t *testing.T) {
	t.Parallel()
	raw, err := os.ReadFile("testdata/0.12.0.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(raw)) {
		var c struct {
			Record doc.Record
			Words  doc.Reading
			Want   string // a part of the reasons, or "" for a correct invoice
		}
		if err := json.Unmarshal([]byte(line), &c); err != nil {
			t.Fatal(err)
		}
		for want, readErr := range map[string]error{c.Want: nil, "could not be read": os.ErrNotExist} {
			page, err := Finder{
				Documents: archive{records: []doc.Record{c.Record}}, Types: shipped{},
				Marks:       func(context.Context, doc.ID) ([]accounting.ExportMark, error) { return nil, nil },
				CachedWords: func(doc.Record) (doc.Reading, bool) { return doc.Reading{}, false },
				Words:       func(context.Context, doc.Record) (doc.Reading, error) { return c.Words, readErr },
				EInvoice:    func(context.Context, doc.Record) ([]doc.Field, error) { return nil, nil },
			}.Find(t.Context(), "")
			if got := fmt.Sprint(page.Documents); err != nil || !strings.Contains(got, want) || want == "" && len(page.Documents) > 0 {
				t.Errorf("%s: got %s, %v; want %q", c.Record.Name, got, err, want)
			}
		}
	}
}

func TestCurrencyNoteOverrulesOlderTemplate(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		note     string
		payment  *doc.PaymentInstruction // nil up to release 0.13.0
		isListed bool
	}{
		{"Payable in U.S. funds", nil, true}, {"Thank you", nil, false}, {"Payable in U.S. funds", &doc.PaymentInstruction{}, false},
	} {
		words := fixturetest.Pages("Total $240.00\n" + c.note)
		gross := doc.Field{Name: "gross_total", Type: doc.Money, Value: "240.00", Page: 1, Box: &words.Pages[0].Words[1].Box}
		currency := doc.Field{Name: "currency", Type: doc.Currency, Value: "CAD", Source: doc.FromText, Accepted: true}
		accept.Record(&currency, accept.TemplateVouches)
		r := doc.Record{Result: &doc.Result{Type: types.Invoice, Fields: []doc.Field{gross, currency}, Payment: c.payment}}
		finder := Finder{CachedWords: func(doc.Record) (doc.Reading, bool) { return words, true }}
		faults, _ := finder.checkAgainstPages(t.Context(), fixturetest.Type(t, types.Invoice), r)
		if slices.ContainsFunc(faults, func(f accounting.Fault) bool { return f.Field == "currency" }) != c.isListed {
			t.Errorf("%+v: got %v", c, faults)
		}
		if !accept.Has(r.Result.Fields[1], accept.TemplateVouches) {
			t.Error("the check changed the stored record")
		}
	}
}
