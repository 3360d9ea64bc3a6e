package suppliers

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// taxed is the form of an ordinary invoice, as arguments for numbered.
const taxed = "net_total=100.00 tax_total=19.00"

// numbered returns finished invoice n of one supplier, for 119.00 unless values has another total. values holds
// further fields as "name=value", separated by spaces.
func numbered(n int, number, values string) doc.Record {
	r := invoice(n, ankerName, number, "2026-03-11", "119.00")
	r.State = doc.StateDone
	for _, pair := range strings.Fields(values) {
		name, value, _ := strings.Cut(pair, "=")
		if f := r.Result.Field(name); f != nil {
			f.Value = value
		} else {
			with(name, value)(&r)
		}
	}
	return r
}

func wantAnomalies(t *testing.T, b *Service, what string, r doc.Record, want string) {
	t.Helper()
	var got []string
	for _, reason := range b.Anomalies(r) {
		got = append(got, strings.TrimSpace(fmt.Sprint(reason.Code, " ", reason.Field)))
	}
	if strings.Join(got, ", ") != want {
		t.Errorf("%s: got %q, want %q", what, got, want)
	}
}

func TestAnomaliesOfAmounts(t *testing.T) {
	t.Parallel()
	const noTax, due = "missing_tax tax_total", "unusual_amounts due_total"
	for name, c := range map[string]struct {
		before     []string
		next, want string
	}{
		"as before":             {[]string{taxed}, taxed, ""},
		"no history":            {nil, "", ""},
		"tax not found":         {[]string{taxed}, "", noTax},
		"tax of zero":           {[]string{taxed}, "net_total=119.00 tax_total=0.00", noTax},
		"not always taxed":      {[]string{taxed, ""}, "", ""},
		"newly taxed":           {[]string{""}, taxed, ""},
		"net not found":         {[]string{taxed}, "tax_total=19.00", "unusual_amounts net_total"},
		"sum fails":             {[]string{taxed}, "net_total=90.00 tax_total=19.00", "unusual_amounts net_total"},
		"rounded":               {[]string{taxed}, "net_total=100.30 tax_total=19.06 due_total=119.36", ""},
		"amount due is printed": {[]string{taxed}, taxed + " due_total=119.00", ""},
		"suddenly paid":         {[]string{taxed}, taxed + " due_total=0.00", due},
		"no longer paid":        {[]string{taxed + " due_total=0.00"}, taxed, due},
		"advance deducted":      {[]string{taxed}, taxed + " due_total=50.00", due},
		"sometimes paid":        {[]string{taxed, taxed + " due_total=0.00"}, taxed + " due_total=50.00", ""},
		"negative total":        {[]string{""}, "gross_total=-119.00", "unusual_amounts gross_total"},
		"credit note":           {[]string{taxed}, "type_code=381", ""},
		"after a credit note":   {[]string{taxed, "type_code=381"}, "", noTax},
		"another name, one VAT": {[]string{taxed + " seller_vat_id=" + ankerVAT}, "seller_name=AW seller_vat_id=" + ankerVAT, noTax},
		"VAT ID found at last":  {[]string{taxed}, "seller_vat_id=" + ankerVAT, noTax},
		"VAT ID not found":      {[]string{taxed + " seller_vat_id=" + ankerVAT}, "", noTax},
		"namesake":              {[]string{taxed + " seller_vat_id=" + ankerVAT, taxed}, "seller_vat_id=" + otherVAT, ""},
	} {
		b, _, _ := officeBooks(t)
		for i, values := range c.before {
			b.Changed(numbered(i+1, fmt.Sprint("RE-", i), values))
		}
		wantAnomalies(t, b, name, numbered(99, "RE-9", c.next), c.want)
	}
}

func TestAnomaliesOfNumbers(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		before, next, date string
		unusual            bool
	}{
		"next number":              {"RE-17 RE-18", "RE-19", "", false},
		"another separator":        {"RE-2026/17 RE-2026/18", "re 2026-19", "", false},
		"counter gains a digit":    {"98 99", "100", "", false},
		"yearly counter grows":     {"2026/1 2026/7", "2026/1450", "", false},
		"new year":                 {"260811 260902", "270001", "2027-01-04", false},
		"new year resets counter":  {"R4711 R4890", "R1", "2027-01-04", false},
		"two series":               {"W-100 S-5000 W-101 S-5001", "S-5002", "", false},
		"one earlier invoice":      {"RE-17", "4711", "", false},
		"random numbers":           {"A7F3 9BC1 C4D8 77EA", "F00D", "", false},
		"customer number":          {"RE-17 RE-18", "10045", "", true},
		"another prefix":           {"FV260017 FV260018", "ZF260003", "", true},
		"date":                     {"20260017 20260018", "11.03.2026", "", true},
		"truncated":                {"800180090 800180177", "8001", "", true},
		"third series":             {"W-100 S-5000 W-101 S-5001", "X-1", "", true},
		"reset in the same year":   {"R4711 R4890", "R1", "", true},
		"much longer in next year": {"R4711 R4890", "R47110000", "2027-01-04", true},
	} {
		b, _, _ := officeBooks(t)
		for i, number := range strings.Fields(c.before) {
			b.Changed(numbered(i+1, number, ""))
		}
		next, want := numbered(99, c.next, ""), ""
		if c.date != "" {
			next.Result.Field("invoice_date").Value = c.date
		}
		if c.unusual {
			want = "unusual_number invoice_number"
		}
		wantAnomalies(t, b, name, next, want)
	}
}

func TestAnomaliesFollowTheHistory(t *testing.T) {
	t.Parallel()
	const noTax = "missing_tax tax_total"
	b, _, _ := officeBooks(t)
	first, untaxed, next := numbered(1, "1", taxed), numbered(2, "2", ""), numbered(3, "3", "")
	b.Changed(first)
	b.Changed(untaxed)
	wantAnomalies(t, b, "after an approved invoice without tax", next, "")
	wantAnomalies(t, b, "reprocessed with the same result", untaxed, "")
	b.Changed(numbered(2, "2", taxed))
	wantAnomalies(t, b, "after that invoice was corrected", next, noTax)
	wantAnomalies(t, b, "reprocessed with another result", untaxed, noTax)

	electronic := numbered(4, "4", "")
	electronic.Result.Field("gross_total").Source = doc.FromXML
	wantAnomalies(t, b, "e-invoice", electronic, "")

	first.State, untaxed.State = doc.StateErased, doc.StateReview
	b.Changed(first)
	b.Changed(untaxed)
	wantAnomalies(t, b, "after erasure and undo", next, "")
}

func TestAnomaliesAfterARemovedAmountDue(t *testing.T) {
	t.Parallel()
	b, _, _ := officeBooks(t)
	paid, due := numbered(1, "1", ""), numbered(3, "3", "due_total=119.00")
	paid.Review = &doc.Review{Labels: map[string]string{"due_total": ""}, Read: []doc.Pick{{Field: "due_total", Value: "119.00"}}}
	b.Changed(paid)
	b.Changed(numbered(2, "2", ""))
	wantAnomalies(t, b, "amount due found again", due, "unusual_amounts due_total")
	wantAnomalies(t, b, "no amount due", numbered(4, "4", ""), "")
	b.Changed(due)
	wantAnomalies(t, b, "after an approved amount due", numbered(4, "4", "due_total=119.00"), "")
}

// BenchmarkAnomalies checks an invoice against histories of different sizes. Half of the invoices are from its supplier.
func BenchmarkAnomalies(b *testing.B) {
	for _, size := range []int{10, 50_000} {
		books, _, _ := officeBooks(b)
		for i := range size {
			books.Changed(generatedInvoice(i))
			books.Changed(numbered(size+i, fmt.Sprint("RE-", i), taxed))
		}
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			r := numbered(3*size, "X", "")
			measure(b, func(int) {
				if len(books.Anomalies(r)) != 2 {
					b.Fatal("the tax or the number is not questioned")
				}
			})
		})
	}
}

func TestExplainedAmountDueIsNoAnomaly(t *testing.T) {
	t.Parallel()
	b, _, _ := officeBooks(t)
	b.Changed(numbered(1, "1", "due_total=130.00"))
	next := numbered(2, "2", "due_total=119.00")
	wantAnomalies(t, b, "unexplained", next, "unusual_amounts due_total")
	accept.Record(next.Result.Field("due_total"), accept.UsualAmountDue)
	wantAnomalies(t, b, "explained", next, "")
}
