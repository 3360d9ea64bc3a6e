package payment

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// resultOf returns an invoice with the fields "name=value". "?" marks an unverified value, and "!" an entered value.
func resultOf(fields string) *doc.Result {
	r := &doc.Result{Type: doc.TypeBooked}
	for pair := range strings.FieldsSeq(fields) {
		name, v, _ := strings.Cut(pair, "=")
		f := doc.Field{Name: name, Value: strings.TrimRight(v, "?!"), Accepted: !strings.HasSuffix(v, "?"), Source: doc.FromText}
		if strings.HasSuffix(v, "!") {
			f.Source = doc.FromPerson
		}
		r.Fields = append(r.Fields, f)
	}
	return r
}

func TestAmount(t *testing.T) {
	for _, c := range []struct{ fields, want, approved string }{
		{"gross_total=100.00?", "", "100.00"},
		{"gross_total=100.00 type_code=381", "-100.00", "-100.00"},
		{"gross_total=100.00 prepaid_total=30.00?", "", "70.00"},
		{"gross_total=100.00 prepaid_total=30.00? due_total=70.00", "70.00", "70.00"},
		{"gross_total=100.00 prepaid_total=30.00 previous_balance=30.00? due_total=70.00", "70.00", "70.00"},
		{"gross_total=100.00 previous_balance=500.00? due_total=600.00", "100.00", "100.00"},
		{"gross_total=100.00 previous_balance=500.00 due_total=300.00", "100.00", "100.00"},
		{"gross_total=100.00 previous_balance=500.00 due_total=0.00", "0.00", "0.00"},
		{"gross_total=100.00 payment_method=none!", "0.00", "0.00"},
	} {
		r := doc.Record{Result: resultOf(c.fields), Review: &doc.Review{Type: doc.TypeBooked}}
		if p := Of(r.Result); p.Amount != c.want || slices.Contains(p.Unverified, MemberAmount) != (c.want == "") {
			t.Errorf("%s: got %+v, want %q", c.fields, p, c.want)
		}
		if Update(&r); r.Result.Payment.Amount != c.approved {
			t.Errorf("%s, approved: got %+v, want %q", c.fields, r.Result.Payment, c.approved)
		}
	}
}

func TestAccountAndMethod(t *testing.T) {
	const iban = "DE89370400440532013000"
	for _, c := range []struct {
		fields  string
		others  []string
		account string
		method  doc.PaymentMethod
	}{
		{"account_number=11112222?", []string{"11112222"}, "11112222", doc.PayByTransfer},
		{"account_number=11112222?", []string{"11112222", "33334444"}, "", doc.PayByTransfer},
		{"iban=" + iban + "?", []string{"37040044 532013000"}, iban, doc.PayByTransfer},
		{"", []string{"044000037 4594238131", "021000021 4594238131"}, "044000037 4594238131", doc.PayByTransfer},
		{"iban=" + iban + " account_number=33334444!", nil, "33334444", doc.PayByTransfer},
		{"iban=" + iban + " debited_iban=" + iban + " payment_means_code=59", nil, "", doc.PayByDirectDebit},
		{"payment_means_code=54", nil, "", doc.PayByDirectDebit},
		{"payment_means_code=59 payment_method=transfer!", nil, "", doc.PayByTransfer},
	} {
		r := resultOf("gross_total=100.00 " + c.fields)
		r.OtherAccounts = c.others
		if p := Of(r); p.Account != c.account || p.Method != c.method {
			t.Errorf("%s with %q: got %+v", c.fields, c.others, p)
		}
	}
}

func TestDisputedValuesAreLeftOut(t *testing.T) {
	r := resultOf("gross_total=100.00 currency=CAD? due_date=2026-03-04?")
	if p := Of(r); p.Currency != "CAD" || p.DueDate != "2026-03-04" {
		t.Errorf("without a dispute: got %+v", p)
	}
	accept.Record(r.Field("currency"), accept.FinalCheck)
	accept.Record(r.Field("due_date"), accept.Ambiguous)
	if p := Of(r); p.Currency+p.DueDate != "" || !slices.Equal(p.Unverified, []string{MemberCurrency, MemberDueDate}) {
		t.Errorf("got %+v", p)
	}
	if p := Proposed(r); p.Currency != "CAD" || p.DueDate != "2026-03-04" {
		t.Errorf("proposed %+v", p)
	}
}
