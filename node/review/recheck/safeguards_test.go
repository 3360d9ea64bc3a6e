package recheck

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/final"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/store/migrate"
)

type storedInvoice struct {
	Record doc.Record
	Words  doc.Reading
}

// loadStoredInvoices returns invented invoices by name, as the binary of release 0.14.0 stored them. A name that ends in
// "-0" belongs to an approved invoice.
func loadStoredInvoices(t *testing.T) (all map[string]storedInvoice) {
	t.Helper()
	file, err := os.Open("testdata/0.14.0.json.gz")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	content, err := gzip.NewReader(file)
	if err == nil {
		err = json.NewDecoder(content).Decode(&all)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range all {
		migrate.Result(v.Record.Result)
	}
	return all
}

func (v storedInvoice) listFields(t *testing.T) string {
	var fields []string
	for _, f := range findMissedSafeguards(fixturetest.Type(t, types.Invoice), v.Record, v.Words.Pages) {
		fields = append(fields, f.Field)
	}
	return strings.Join(fields, " ")
}

func TestFindMissedSafeguards(t *testing.T) {
	t.Parallel()
	stored := loadStoredInvoices(t)
	for want, names := range map[string][]string{
		"payment_method": {
			"method-card", "method-cash-on-delivery", "method-english-without-colon", "preset-debit-approved-0",
			"paid-note-after-approval-0", "paid-note-after-approval", "paid-note-after-method-none",
		},
		"type_code":      {"blank-first-deposit"},
		"account_number": {"number-as-account", "reference-as-account"},
		"due_total":      {"code-asks-for-less"},
		"": {
			"control-plain", "control-account-labelled", "control-method-english", "code-confirms-total", "stated-debit",
			"paid-note-after-method-none-0", "control-paid-note-after-due-zero-0", "blank-first-plain", "blank-last",
		},
	} {
		for _, name := range names {
			if got := stored[name].listFields(t); got != want {
				t.Errorf("%s is listed for %q, want %q", name, got, want)
			}
		}
	}
}

func TestHeadingThatWasHeldAndApproved(t *testing.T) {
	t.Parallel()
	v := loadStoredInvoices(t)["blank-first-deposit"]
	v.Record.Review = &doc.Review{}
	for basis, want := range map[doc.MethodBasis]string{"": "type_code", doc.MethodAssumed: ""} {
		v.Record.Result.Payment.MethodBasis, v.Record.Result.Inferred.MethodBasis = basis, false
		migrate.Result(v.Record.Result)
		if got := v.listFields(t); got != want {
			t.Errorf("with the basis %q, the invoice is listed for %q, want %q", basis, got, want)
		}
	}
}

func TestThresholdThatOverruledADoubt(t *testing.T) {
	t.Parallel()
	v := loadStoredInvoices(t)["control-plain"]
	date := v.Record.Result.Field("invoice_date")
	accept.Withdraw(date, accept.Proven)
	accept.RecordFigure(date, accept.Threshold, 0.1)
	date.Accepted = true
	if got := v.listFields(t); got != "" {
		t.Errorf("without a doubt, the invoice is listed for %q", got)
	}
	accept.Record(date, accept.WeakContext)
	date.Accepted = true
	if got := v.listFields(t); got != date.Name {
		t.Errorf("with a doubt, the invoice is listed for %q", got)
	}
}

func TestAssumedRoleIsListedUnlessItWasAsked(t *testing.T) {
	t.Parallel()
	failure := final.Failure{Field: "gross_total", Warning: doc.NewWarning(doc.WarnRoleAssumed, "12.00", 1)}
	r := doc.Record{Result: &doc.Result{}}
	if isReported(r, failure) {
		t.Error("an invoice without warnings is not listed")
	}
	if r.Result.AddWarnings(doc.NewWarning(doc.WarnAmountUnexplained, "12.00")); !isReported(r, failure) {
		t.Error("an invoice with the former warning is listed")
	}
}

func TestPaymentThatADueDateHid(t *testing.T) {
	t.Parallel()
	for note, want := range map[string]string{
		"Die Zahlung erfolgte per PayPal.": "payment_method", "Die Rechnung wurde gestern beglichen.": "payment_method",
		"We accept PayPal.": "",
	} {
		v := loadStoredInvoices(t)["control-plain"]
		v.Record.Result.Fields = append(v.Record.Result.Fields, doc.Field{Name: "due_date", Type: doc.Date, Value: "2099-01-31"})
		page := fixturetest.Pages(note).Pages[0]
		page.Number = len(v.Words.Pages) + 1
		v.Words.Pages = append(v.Words.Pages, page)
		if got := v.listFields(t); got != want {
			t.Errorf("with %q, the invoice is listed for %q, want %q", note, got, want)
		}
	}
}

func TestVATIDThatBeginsTheIBANIsListed(t *testing.T) {
	t.Parallel()
	for vat, want := range map[string]string{"CZ4808000000": "seller_vat_id", "CZ25596641": ""} {
		v := loadStoredInvoices(t)["control-plain"]
		res := v.Record.Result
		res.Fields = []doc.Field{{Name: "seller_vat_id", Type: doc.VATID, Value: vat}, {Name: "iban", Value: "CZ4808000000001920001453"}}
		res.OtherAccounts, v.Words.Pages = nil, nil
		if got := v.listFields(t); got != want {
			t.Errorf("with the VAT ID %s, the invoice is listed for %q, want %q", vat, got, want)
		}
	}
}

// Release 0.15.0 finished "Paid by card" with nothing to pay if it was approved without a method.
func TestApprovalWithoutMethodIsListed(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		state        doc.State
		method, want string
	}{{doc.StateDone, "", "payment_method"}, {doc.StateDone, "none", ""}, {doc.StateReview, "", ""}} {
		v := loadStoredInvoices(t)["control-plain"]
		v.Record.State, v.Record.Review = c.state, &doc.Review{}
		res := v.Record.Result
		res.Fields = slices.DeleteFunc(res.Fields, func(f doc.Field) bool { return f.Name == totals.FieldDue })
		res.Fields = append(res.Fields,
			doc.Field{Name: totals.FieldPaid, Type: doc.Money, Value: res.Facts().Gross, Source: doc.FromPerson, Accepted: true},
			doc.Field{Name: totals.FieldDue, Type: doc.Money, Value: "0.00", Source: doc.FromPerson, Accepted: true})
		if c.method != "" {
			res.Fields = append(res.Fields, doc.Field{Name: payment.FieldMethod, Value: c.method, Source: doc.FromPerson})
		}
		res.AddWarnings(doc.NewWarning(doc.WarnPaymentUnconfirmed, res.Facts().Gross))
		totals.Store(res)
		payment.Store(res)
		if got := v.listFields(t); got != c.want {
			t.Errorf("in the state %s with the method %q, the invoice is listed for %q, want %q", c.state, c.method, got, c.want)
		}
	}
}
