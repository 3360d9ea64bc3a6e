package derive_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/result/derive"
)

var (
	untaxed  = invoice("Invoice", "| | Total | 840.00 EUR", "Reverse charge: the customer accounts for the VAT.")
	stamped  = taxed("Invoice", "840.00", "PAID")
	twoRates = invoice("Invoice", "VAT rate | Net | VAT", "19% | 100.00 | 19.00", "7% | 200.00 | 14.00", "", "| | Total | 333.00 EUR")
)

// repeated returns an invoice with 400.00 plus 19 % tax, on which one amount is read as the total and as the amount due.
func repeated(total string) []string {
	return []string{
		"Kanarien Werkzeuge KG", "Kaistrasse 14, 24114 Kiel", "", "Rechnung", "Rechnungsnummer: KW-2041", "Rechnungsdatum: 04.11.2026", "",
		"| | Nettobetrag | 400,00 EUR", "| | zzgl. 19 % MwSt. | 76,00 EUR", "| | Gesamtbetrag | " + total + " EUR",
	}
}

func TestRepeatedTotalIsNotMarkedAsDerived(t *testing.T) {
	t.Parallel()
	r := newFixture(t, doc.TypeBooked, repeated("476,00")).latest().Result
	if total, due := r.Field("gross_total"), r.Field("due_total"); derive.IsDerived(*due) || *due.Box != *total.Box {
		t.Errorf("the fixture no longer tests an amount due that is read from the total's place: %+v", due)
	}
}

func TestDerivedValuesFollowCorrections(t *testing.T) {
	t.Parallel()
	misread := taxed("Invoice", "840.00")
	for name, c := range map[string]struct {
		lines []string
		steps []string // values to enter and values to expect, in turn
	}{
		"lowered":          {misread, []string{"gross_total=480.00", "due_total=480.00", "gross_total=470.00", "due_total=470.00"}},
		"slightly lowered": {taxed("Invoice", "480.80"), []string{"gross_total=480.00", "due_total=480.00"}},
		"raised":           {taxed("Invoice", "480.00"), []string{"net_total=500.00 tax_total=100.00 gross_total=600.00", "due_total=600.00"}},
		"credit note":      {taxed("Credit note", "840.00"), []string{"gross_total=480.00", "due_total=480.00 type_code=381"}},
		"total cleared":    {misread, []string{"gross_total=", "due_total="}},
		"due cleared":      {misread, []string{"due_total=", "due_total=", "gross_total=480.00", "due_total="}},
		"prepayment": {misread, []string{
			"prepaid_total=100.00", "due_total=740.00", "prepaid_total=-200.00", "due_total=640.00", "prepaid_total=", "due_total=840.00",
		}},
		"previous balance": {misread, []string{"gross_total=480.00 previous_balance=360.00", "due_total=840.00", "previous_balance=", "due_total=480.00"}},
		"typed":            {misread, []string{"due_total=300.00", "due_total=300.00", "gross_total=480.00", "due_total=300.00"}},
		"typed unchanged":  {misread, []string{"gross_total=1000.00 due_total=840.00", "due_total=840.00", "gross_total=1100.00", "due_total=840.00"}},
		"all sent back":    {misread, []string{"net_total=400.00 tax_total=80.00 gross_total=480.00 due_total=840.00", "due_total=480.00"}},
		"printed":          {withOwnDue("840.00"), []string{"gross_total=480.00", "due_total=840.00"}},
		"repeated total": {repeated("476,00"), []string{
			"net_total=500.00 tax_total=95.00 gross_total=595.00", "due_total=595.00", "net_total=100.00 tax_total=19.00 gross_total=119.00", "due_total=119.00",
		}},
		"repeated misprint": {repeated("746,00"), []string{"gross_total=476.00", "due_total=476.00"}},
		"repeated, prepaid": {repeated("476,00"), []string{"prepaid_total=76.00", "due_total=400.00", "prepaid_total=", "due_total=476.00"}},
		"repeated, typed":   {repeated("476,00"), []string{"gross_total=576.00 due_total=476.00", "due_total=476.00"}},
		"repeated, and deducted": {
			append(repeated("376,00"), "", "Wie besprochen um 100,00 EUR angepasst."), []string{"gross_total=476.00", "due_total=376.00"},
		},
		"untaxed": {untaxed, []string{
			"gross_total=480.00", "net_total=480.00 tax_total=0.00 line_total=480.00 due_total=480.00", "tax_total=80.00", "net_total=400.00",
			"gross_total=50.00", "net_total=",
		}},
		"paid":          {stamped, []string{"gross_total=480.00", "prepaid_total=480.00 due_total=0.00", "gross_total=", "prepaid_total= due_total=0.00"}},
		"partly paid":   {stamped, []string{"gross_total=480.00 due_total=180.00", "prepaid_total=300.00"}},
		"not paid":      {stamped, []string{"gross_total=480.00 prepaid_total=", "due_total=480.00"}},
		"printed parts": {twoRates, []string{"gross_total=300.00", "net_total=300.00 tax_total=33.00 due_total=300.00"}},
		"date": {misread, []string{
			"invoice_date=2026-03-01", "due_date=2026-03-31", "invoice_date=2026-03-02", "due_date=2026-04-01", "invoice_date=", "due_date=",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			extracted := newFixture(t, doc.TypeBooked, c.lines)
			for _, how := range []doc.Correction{{}, {Approve: true}, {Approve: true, Seen: []string{"due_total", "due_date", "net_total"}}} {
				f := extracted.restart(t)
				for step := range slices.Chunk(c.steps, 2) {
					f.correct(how, step[0])
					f.expect("after "+step[0], step[1])
					f.reprocess()
					f.expect("reprocessed after "+step[0], step[1])
				}
			}
		})
	}
}

func TestContradictedAmountDueFailsItsCheck(t *testing.T) {
	t.Parallel()
	for lines, fails := range map[*[]string]bool{new(taxed("Invoice", "840.00")): false, new(withOwnDue("840.00")): true} {
		f := newFixture(t, doc.TypeBooked, *lines)
		f.correct(doc.Correction{Approve: true}, "gross_total=480.00")
		if due := f.latest().Result.Field("due_total"); slices.Contains(due.FailedChecks, accept.Sum) != fails {
			t.Errorf("amount due %s: failed checks %q", due.Value, due.FailedChecks)
		}
	}
}

func TestRecalculatedValueTeachesNothing(t *testing.T) {
	t.Parallel()
	f := newFixture(t, doc.TypeBooked, taxed("Invoice", "840.00"))
	f.correct(doc.Correction{Approve: true}, "gross_total=480.00")
	review, due := f.latest().Review, f.latest().Result.Field("due_total")
	if review.Stands()["due_total"] != "480.00" || !slices.Contains(review.Unfound, "due_total") || due.Box != nil || due.Raw != "" {
		t.Errorf("review %+v, amount due %+v", review, due)
	}
}

func TestChangeOfType(t *testing.T) {
	t.Parallel()
	f := newFixture(t, "receipt", []string{"Rookhope Bearings Ltd", "Date: 17 March 2026", "Total | 840.00 EUR", "Reverse charge"})
	f.correct(doc.Correction{}, "total=480.00")
	f.expect("as a receipt", "net=480.00 tax=0.00")
	f.correct(doc.Correction{Type: doc.TypeBooked}, "gross_total=470.00")
	f.expect("as an invoice", "net_total=470.00 due_total=470.00")
}

func TestAmountDueSurvivesAnotherType(t *testing.T) {
	t.Parallel()
	for _, lines := range [][]string{taxed("Invoice", "476.00"), repeated("476,00")} {
		for _, how := range []doc.Correction{{}, {Approve: true}} {
			f := newFixture(t, doc.TypeBooked, lines)
			f.correct(how, "prepaid_total=50.00")
			f.reprocessAsReceiptAndBack(lines)
			f.expect("as an invoice again", "prepaid_total=50.00 due_total=426.00")
			f.correct(how, "prepaid_total=76.00")
			f.expect("corrected again", "due_total=400.00")
		}
	}
}

func TestCorrectedTableSurvivesAnotherType(t *testing.T) {
	t.Parallel()
	f := newFixture(t, doc.TypeBooked, twoRates)
	f.correct(doc.Correction{Rows: map[string][]map[string]string{"taxes": {{"rate": "19", "basis": "400.00", "amount": "76.00"}}}}, "")
	f.reprocessAsReceiptAndBack(twoRates)
	f.expect("as an invoice again", "net_total=400.00 tax_total=76.00")
	if rows := f.latest().Result.Field("taxes").Rows; len(rows) != 1 {
		t.Errorf("the table has %d rows, want the reviewer's one", len(rows))
	}
}

func TestTotalsFollowACorrectedTaxTable(t *testing.T) {
	t.Parallel()
	f := newFixture(t, doc.TypeBooked, twoRates)
	f.correct(doc.Correction{Rows: map[string][]map[string]string{"taxes": {
		{"rate": "19", "basis": "100.00", "amount": "19.00"}, {"rate": "7", "basis": "300.00", "amount": "21.00"},
	}}}, "")
	const want = "net_total=400.00 tax_total=40.00 gross_total=333.00"
	f.expect("corrected", want)
	f.reprocess()
	f.expect("reprocessed", want)
}

// amount returns a field that the rules found with the given method.
func amount(name, value, method string) doc.Field {
	return doc.Field{Name: name, Value: value, Type: doc.Money, Source: doc.FromText, Method: method, Box: &doc.Box{}}
}

func TestUpdate(t *testing.T) {
	t.Parallel()
	ofTemplate := amount("tax_total", "80.00", accept.MethodTemplate)
	accept.Record(&ofTemplate, accept.Inferred)
	gross := amount("gross_total", "480.00", "label")
	for name, c := range map[string]struct {
		typeName      string
		before        []doc.Field // the first is corrected, and the second follows
		entered, want string
	}{
		"three decimals":     {"invoice", []doc.Field{amount("gross_total", "131.775", "label"), amount("due_total", "131.775", "derived")}, "131.757", "131.757"},
		"no decimals":        {"invoice", []doc.Field{amount("gross_total", "840", "label"), amount("due_total", "840", "derived")}, "480", "480"},
		"total from due":     {"invoice", []doc.Field{amount("due_total", "840.00", "label"), amount("gross_total", "840.00", "derived")}, "480.00", "480.00"},
		"total when paid":    {"invoice", []doc.Field{amount("due_total", "840.00", "label"), amount("gross_total", "840.00", "derived")}, "0.00", "840.00"},
		"tax of a template":  {"invoice", []doc.Field{gross, ofTemplate, amount("net_total", "400.00", "label")}, "440.00", "40.00"},
		"never negative tax": {"invoice", []doc.Field{gross, ofTemplate, amount("net_total", "400.00", "label")}, "390.00", ""},
		"without equations":  {"imported", []doc.Field{amount("total", "840.00", "label"), amount("amountDue", "840.00", "derived")}, "480.00", "480.00"},
	} {
		docType, _ := types.Find(types.Shipped(), c.typeName)
		after := slices.Clone(c.before)
		after[0] = doc.Field{Name: after[0].Name, Value: c.entered, Type: doc.Money, Source: doc.FromPerson}
		got := doc.Result{Fields: after}
		derive.Update(docType, c.before, &got)
		if v := doc.JoinValues(got.Values(c.before[1].Name)); v != c.want {
			t.Errorf("%s: got %q, want %q", name, v, c.want)
		}
	}
}

func TestBalancesFollowCorrectedTransactions(t *testing.T) {
	t.Parallel()
	table := func(source doc.Source, first, last string) doc.Field {
		return doc.Field{Name: "transactions", Type: doc.Table, Source: source, Rows: [][]doc.Field{
			{amount("amount", first, ""), amount("balance", "90.00", "")}, {amount("amount", "5.00", ""), amount("balance", last, "")},
		}}
	}
	balances := []doc.Field{amount("opening_balance", "100.00", "statement"), amount("closing_balance", "59.00", "statement")}
	for i := range balances {
		accept.Record(&balances[i], accept.Inferred)
	}
	statement, _ := types.Find(types.Shipped(), "bank_statement")
	r := doc.Result{Fields: append(slices.Clone(balances), table(doc.FromPerson, "-70.00", "95.00"))}
	derive.Update(statement, append(balances, table(doc.FromText, "-10.00", "59.00")), &r)
	got := r.Fields
	if got[0].Value != "160.00" || got[1].Value != "95.00" {
		t.Errorf("opening %s, closing %s", got[0].Value, got[1].Value)
	}
}

func TestUpdateRow(t *testing.T) {
	t.Parallel()
	unrounded := amount("unit_price", "0.052", "derived")
	unrounded.Alternatives = []doc.Alternative{{Value: "0.05"}}
	for name, c := range map[string]struct {
		derived, printed doc.Field
		total, want      string
	}{
		"quantity":          {amount("quantity", "4", "derived"), amount("unit_price", "65", ""), "130.00", "2"},
		"no whole quantity": {amount("quantity", "4", "derived"), amount("unit_price", "65", ""), "100.00", ""},
		"price":             {amount("unit_price", "65", "derived"), amount("quantity", "4", ""), "250.00", "62.5"},
		"unrounded price":   {unrounded, amount("quantity", "5000", ""), "255.00", "0.051"},
		"printed price":     {unrounded, amount("quantity", "5000", ""), "620.00", "0.05"},
	} {
		before := []doc.Field{c.derived, c.printed, amount("line_total", "260.00", "")}
		got := doc.Result{Fields: derive.UpdateRow(before, []doc.Field{c.derived, c.printed, amount("line_total", c.total, "review")})}
		if v := doc.JoinValues(got.Values(c.derived.Name)); v != c.want {
			t.Errorf("%s: got %q, want %q", name, v, c.want)
		}
	}
}
