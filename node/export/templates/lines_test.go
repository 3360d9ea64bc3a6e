package templates

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/result/booking"
)

func TestBillLines(t *testing.T) {
	t.Parallel()
	const (
		items    = "line_items:description=A,quantity=3,line_total=60.00 line_items:description=B,quantity=3,line_total=40.00 "
		twoRates = "tax_total=14.00 gross_total=114.00 taxes:rate=20.00,basis=60.00,amount=12.00 taxes:rate=5,basis=40.00,amount=2.00 "
		whole    = "Kranich No-a,1,100.00,20.00,20%"
	)
	for name, c := range map[string]struct{ values, want string }{
		"no items":               {"", whole},
		"items before tax":       {items, "A,3,20.00,12.00,20%|B,1,40.00,8.00,20%"},
		"items with tax":         {"line_items:description=A,quantity=2,line_total=72.00 line_items:description=B,line_total=48.00", "A,2,30.00,12.00,20%|B,1,40.00,8.00,20%"},
		"tax among the items":    {items + "line_items:description=VAT,line_total=20.00", "A,3,20.00,12.00,20%|B,1,40.00,8.00,20%"},
		"unnamed tax row":        {items + "line_items:quantity=100,line_total=20.00 line_items:line_total=0.00", "A,3,20.00,12.00,20%|B,1,40.00,8.00,20%"},
		"an item equals the tax": {"line_items:description=A,line_total=100.00 line_items:description=B,line_total=20.00", "A,1,83.33,16.67,20%|B,1,16.67,3.33,20%"},
		"an item is missing":     {"line_items:description=A,line_total=60.00", whole},
		"discount":               {items + "allowance_total=10.00 net_total=90.00 tax_total=18.00 gross_total=108.00", "A,3,20.00,12.00,20%|B,1,40.00,8.00,20%|allowances,1,-10.00,-2.00,20%"},
		"credit note":            {items + "type_code=381", "A,3,-20.00,-12.00,20%|B,1,-40.00,-8.00,20%"},
		"negative credit":        {"type_code=381 net_total=-100.00 tax_total=-20.00 gross_total=-120.00", "Kranich No-a,1,-100.00,-20.00,20%"},
		"sign on the total":      {"type_code=381 gross_total=-120.00", "Kranich No-a,1,-100.00,-20.00,20%"},
		"items lack rates":       {items + twoRates, "Kranich No-a (20%),1,60.00,12.00,20%|Kranich No-a (5%),1,40.00,2.00,5%"},
		"items have rates": {
			twoRates + "line_items:description=A,tax_rate=5,line_total=40.00 line_items:description=B,tax_rate=20,line_total=60.00", "A,1,40.00,2.00,5%|B,1,60.00,12.00,20%",
		},
		"untaxed part":         {"net_total=150.00 gross_total=170.00 taxes:rate=20,basis=100.00,amount=20.00", "Kranich No-a (20%),1,100.00,20.00,20%|Kranich No-a (0%),1,50.00,0.00,0%"},
		"deposit in the table": {"taxes:rate=0,basis=-120.00,amount=0,category=Z taxes:rate=20,basis=100.00,amount=20.00", whole},
		"two taxes on one amount": {
			"tax_total=12.00 gross_total=112.00 taxes:rate=5,basis=100.00,amount=5.00 taxes:rate=7,basis=100.00,amount=7.00", "Kranich No-a,1,100.00,12.00,12%",
		},
		"rounded total":          {"gross_total=120.40", whole + "|rounding,1,0.40,0.00,0%"},
		"freight after tax":      {"charge_total=9.00 gross_total=129.00", whole + "|other_amounts,1,9.00,0.00,0%"},
		"only a total":           {"net_total= tax_total=", "Kranich No-a,1,120.00,0.00,0%"},
		"no tax total":           {"tax_total=", whole},
		"no tax, odd difference": {"tax_total= gross_total=107.35", "a:totals"},
		"no net total":           {"net_total=", whole},
		"reverse charge":         {"tax_total=0 gross_total=100 taxes:rate=0,basis=100,amount=0,category=AE", "Kranich No-a (reverse_charge),1,100.00,0.00,0% AE"},
		"totals differ":          {"gross_total=150.00", "a:totals"},
		"no total":               {"gross_total=", "a:amount"},
		"pro forma":              {"type_code=325", "a:not_payable"},
		"deposit deducted":       {"prepaid_total=50.00 due_total=70.00", `"Kranich No-a (prepaid 50.00, payable 70.00)",1,100.00,20.00,20%`},
		"invoiced deposit":       {"prepaid_total=50.00 due_total=70.00 preceding_invoice=7", "a:deposit"},
	} {
		f := newFixture(t, invoice("a", strings.Fields(c.values)...))
		file, omitted := f.file(csvOf(accounting.RowsBillLines, "line.description", "line.quantity", "line.unit_price", "line.tax", "line.tax_label"))
		if got := strings.ReplaceAll(strings.TrimSpace(file), "\n", "|") + omitted; got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// Whatever was extracted, the lines of an invoice that is not refused add up to its total.
func TestBillLinesAddUp(t *testing.T) {
	t.Parallel()
	random, itemised := testenv.Rand(t, 1, 2), 0
	damaged := func(cents int64) string {
		if random.IntN(12) == 0 {
			return []string{"", "n/a", booking.FormatCents(-cents), booking.FormatCents(cents + 1), booking.FormatCents(cents * 10)}[random.IntN(5)]
		}
		return booking.FormatCents(cents)
	}
	for range 3000 {
		var values []string
		var net, tax int64
		for _, rate := range []int64{19, 7, 0}[:1+random.IntN(3)] {
			var basis int64
			for range 1 + random.IntN(3) {
				amount := random.Int64N(50000) - 5000
				basis += amount
				values = append(values, fmt.Sprintf("line_items:quantity=%d.5,tax_rate=%d,line_total=%s", random.IntN(4), rate, damaged(amount)))
			}
			net, tax = net+basis, tax+basis*rate/100
			values = append(values, fmt.Sprintf("taxes:rate=%d,basis=%s,amount=%s", rate, damaged(basis), damaged(basis*rate/100)))
		}
		code, want := []string{"380", "381"}[random.IntN(2)], net+tax
		if code == "381" {
			want = min(want, -want)
		}
		values = append(values, "type_code="+code, "net_total="+damaged(net), "tax_total="+damaged(tax), "gross_total="+booking.FormatCents(net+tax))
		lines, refused := billLines(newDocumentData(invoice("a", values...)), accounting.ExportTemplate{Rows: accounting.RowsBillLines}, untranslated)
		var sum int64
		for _, l := range lines {
			hundredths, _ := doc.Cents(l.quantity)
			sum += hundredths*l.price + 100*l.Tax
		}
		if refused == "" && sum != 100*want {
			t.Fatalf("the lines %+v of %q do not add up to %d", lines, values, want)
		}
		if len(lines) > 3 {
			itemised++
		}
	}
	if itemised < 300 {
		t.Errorf("only %d invoices kept their line items", itemised)
	}
}

func TestXero(t *testing.T) {
	t.Parallel()
	waiting := invoice("e")
	waiting.State = doc.StateReview
	f := newFixture(t, invoice("a", "due_date=2026-12-01"), invoice("b", "type_code=381", "currency=USD"),
		invoice("c", "seller_name=Other", "invoice_number=no-A"), invoice("d", "invoice_date="), waiting)
	xero := f.builtIn("xero")
	file, omitted := f.file(xero)
	want := "*ContactName,EmailAddress,POAddressLine1,POAddressLine2,POAddressLine3,POAddressLine4,POCity,PORegion,POPostalCode,POCountry," +
		"*InvoiceNumber,*InvoiceDate,*DueDate,Total,InventoryItemCode,Description,*Quantity,*UnitAmount,*AccountCode,*TaxType,TaxAmount," +
		"TrackingName1,TrackingOption1,TrackingName2,TrackingOption2,Currency\n" +
		"Kranich,,,,,,,,,,No-a,09/11/2026,01/12/2026,,,Kranich No-a (method_assumed),1,100.00,,,20.00,,,,,GBP\n" +
		"Kranich,,,,,,,,,,No-b,09/11/2026,09/11/2026,,,Kranich No-b,1,-100.00,,,-20.00,,,,,USD\n"
	if file != want || omitted != "c:repeated_value d:missing_value e:waiting" {
		t.Errorf("got %s without %q", file, omitted)
	}
	if err := f.download(xero).CheckComplete(t.Context()); err == nil || !strings.Contains(err.Error(), `d has no value for the required column "*InvoiceDate"`) {
		t.Errorf("the omissions are not reported: %v", err)
	}
	if err := f.download(xero).Write(t.Context(), &strings.Builder{}, false); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("a file with omissions was written without skip: %v", err)
	}

	f.records = recordList{invoice("a"), invoice("b", "tax_total=5.00", "gross_total=105.00")}
	xero.TaxCodes = map[string]string{"20,0 %": "20% (VAT on Expenses)"}
	if file, omitted := f.file(xero); !strings.Contains(file, ",20% (VAT on Expenses),20.00,") || omitted != "b:tax_code" {
		t.Errorf("with tax codes: got %s without %q", file, omitted)
	}
}

func TestSamplesAreNotPostedWithOwnInvoices(t *testing.T) {
	t.Parallel()
	example := invoice("s")
	example.Channel = sample.Channel
	for want, records := range map[string]recordList{"": {example}, "s:sample": {invoice("a"), example}} {
		f := newFixture(t, records...)
		if _, omitted := f.file(f.builtIn("xero")); omitted != want {
			t.Errorf("left out %q, want %q", omitted, want)
		}
	}
}

func TestQuickBooks(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a"), invoice("b", "type_code=381"), invoice("c"))
	quickBooks := f.builtIn("quickbooks")
	quickBooks.MaxRows = 1
	file, omitted := f.file(quickBooks)
	want := "*BillNo,*Supplier,*BillDate,*DueDate,Terms,Location,Memo,*Account,LineDescription,*LineAmount,*LineTaxCode,LineTaxAmount,Currency\n" +
		"No-a,Kranich,09/11/2026,09/11/2026,,,,Uncategorized Expense,Kranich No-a (method_assumed),120.00,20%,20.00,GBP\n"
	if file != want || omitted != "b:credit_note c:file_full" {
		t.Errorf("got %s without %q", file, omitted)
	}
}

func TestUnverifiedQuantityGivesNoPrice(t *testing.T) {
	t.Parallel()
	r := invoice("a", "line_items:description=Posters,quantity=25,line_total=100.00")
	r.Result.Field("line_items").Rows[0][1].Accepted = false
	file, _ := newFixture(t, r).file(csvOf(accounting.RowsBillLines, "line.quantity", "line.unit_price"))
	if got := strings.TrimSpace(file); got != "1,100.00" {
		t.Errorf("got %q, want one unit for 100.00", got)
	}
}

func TestUnverifiedTitlesMarkRowsThatMissTheTotal(t *testing.T) {
	t.Parallel()
	r := invoice("a", "line_items:description=Posters,line_total=60.00")
	table := r.Result.Field("line_items")
	table.Type, table.Accepted, table.FailedChecks = doc.Table, false, []string{"sum"}
	c := catalogue{translate: untranslated}
	got := c.unverifiedTitles(&rowData{documentData: newDocumentData(r)}, []doc.FieldSpec{{Name: "line_items"}})
	if !strings.HasSuffix(got, " (rows_sum)") {
		t.Errorf("got %q, want the table with a note on its sum", got)
	}
}

func TestIncompleteItemsAreBookedByRate(t *testing.T) {
	t.Parallel()
	for status, want := range map[doc.LineItemStatus]string{
		"":                    "Posters,60.00,\nFlyers,40.00,\n", // stored by an earlier release
		doc.LineItemsComplete: "Posters,60.00,complete\nFlyers,40.00,complete\n",
		doc.LineItemsPartial:  "Kranich 7 (items_incomplete),100.00,partial\n",
	} {
		r := invoice("a", "invoice_number=7", "line_items:description=Posters,line_total=60.00", "line_items:description=Flyers,line_total=40.00")
		r.Result.LineItemStatus = status
		got, _ := newFixture(t, r).file(csvOf(accounting.RowsBillLines, "line.description", "line.unit_price", itemStatusSource))
		if got != want {
			t.Errorf("status %q: got %q, want %q", status, got, want)
		}
	}
}
