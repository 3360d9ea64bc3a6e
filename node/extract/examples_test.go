package extract

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

func TestReviewTeachesATableThatTheRulesMiss(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "picking", Title: "Picking list", Fields: []doc.FieldSpec{
		{Name: "reference", Type: doc.Identifier},
		{Name: "goods", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "what", Type: doc.Text}, {Name: "taken", Type: doc.Number}}},
	}}
	o, memory := newOffice(t, typ), &lesson.Memory{}
	o.knowledge[typ.Name] = lesson.Knowledge{Memory: memory}
	for n, goods := range [][]string{{"Pine batten", "Oak board", "Nails"}, {"Wood glue", "Bolts"}, {"Screws", "Brass hinges", "Dowels", "Felt"}} {
		reference, want := fmt.Sprint("P-", 1041+n), doc.Field{Name: "goods", Type: doc.Table, Source: doc.FromPerson}
		text := fmt.Sprintf("Northway Timber Yard\n\nPicking list\n\nReference     %s\n\n%-24s%-12s%s\n", reference, "Article", "Stock", "Pick")
		for i, name := range goods {
			taken := fmt.Sprint(12 + 7*i + n)
			text += fmt.Sprintf("%-24s%-12d%s\n", name, 300+31*i+n, taken)
			want.Rows = append(want.Rows, []doc.Field{{Name: "what", Type: doc.Text, Value: name}, {Name: "taken", Type: doc.Number, Value: taken}})
		}
		words := printedFrom(doc.FromText, text+"\n\nChecked by the warehouse")
		got := fixturetest.Field(o.read(words).Fields, "goods")
		if fields.HaveSameData([]doc.Field{got}, []doc.Field{want}) != (n > 0) || got.Accepted != (n == 2) {
			t.Fatalf("after %d reviews, the table is %+v", n, got)
		}
		if n > 0 {
			want = got
		}
		memory.Remember(typ, lesson.Lesson{
			ID: reference, Reading: words, Labels: map[string]string{"reference": reference}, Tables: []doc.Field{want},
		})
	}
}

// The rules read the column "Price", and are right by chance on the third list, where both columns are equal.
func TestCorrectedColumnOutlastsEqualColumns(t *testing.T) {
	t.Parallel()
	columns := []doc.FieldSpec{{Name: "article", Type: doc.Text}, {Name: "price", Type: doc.Number}}
	typ := doc.Type{Name: "quotes", Title: "Market quotes", Fields: []doc.FieldSpec{
		{Name: "reference", Type: doc.Identifier}, {Name: "goods", Type: doc.Table, Columns: columns},
	}}
	o, memory := newOffice(t, typ), &lesson.Memory{}
	o.knowledge[typ.Name] = lesson.Knowledge{Memory: memory}
	for n, rise := range []int{3, 2, 0, 4} {
		reference, want := fmt.Sprint("Q-", 1041+n), doc.Field{Name: "goods", Type: doc.Table, Source: doc.FromPerson}
		text := "Northway Timber Yard\n\nMarket quotes\n\nReference     " + reference +
			fmt.Sprintf("\n\n%-24s%-12s%s\n", "Article", "Price", "Today")
		for i, name := range []string{"Pine batten", "Oak board", "Nails", "Bolts"} {
			former := 300 + 31*i + 5*n
			text += fmt.Sprintf("%-24s%-12d%d\n", name, former, former+rise)
			want.Rows = append(want.Rows, []doc.Field{
				{Name: "article", Type: doc.Text, Value: name}, {Name: "price", Type: doc.Number, Value: fmt.Sprint(former + rise)},
			})
		}
		words := printedFrom(doc.FromText, text+"\n\nChecked by the warehouse")
		got := fixturetest.Field(o.read(words).Fields, "goods")
		if fields.HaveSameData([]doc.Field{got}, []doc.Field{want}) != (n > 0) {
			t.Fatalf("after %d reviews, the table is %+v", n, got)
		}
		if n > 0 {
			want = got
		}
		l := lesson.Lesson{
			ID: reference, Reading: words, Labels: map[string]string{"reference": reference}, Tables: []doc.Field{want},
		}
		memory.Remember(typ, l)
	}
}

func TestReviewersSpellingOutranksTheRules(t *testing.T) {
	t.Parallel()
	record := outcomes.OpenByName(t)
	typ := ticketType
	typ.Fields = append([]doc.FieldSpec{{Name: "lot", Type: doc.Text, Labels: []string{"Lot"}}}, typ.Fields...)
	for name, c := range map[string]struct {
		printed, want string
		isLearned     bool
	}{
		"trailing sign":    {"HA-%d; Bags: 268", "HA-%d", true},
		"upper case":       {"ha-%d", "HA-%d", true},
		"added hyphens":    {"HA %d 866", "HA-%d-866", true},
		"hyphens and case": {"ha %d x", "Ha-%d-x", false},
	} {
		o := newOffice(t, typ)
		for n := range 16 {
			lot := 5603 + 137*n
			line := fmt.Sprintf("Lot:                          "+c.printed+"\nLaden", lot)
			words := printedFrom(doc.FromText, strings.Replace(ticketText(n), "Laden", line, 1))
			got, want := fixturetest.Field(o.read(words).Fields, "lot"), fmt.Sprintf(c.want, lot)
			record.Check(t, fmt.Sprintf("%s after %02d reviews", name, n), outcomes.DescribeField(&got, want))
			if got.Value != want && got.Accepted || c.isLearned && n >= 2 && (got.Value != want || !got.Accepted) {
				t.Errorf("%s: after %d reviews, the lot is %q (accepted: %t), want %q", name, n, got.Value, got.Accepted, want)
			}
			o.approve(words, "lot", want)
		}
	}
}

// billText returns the n-th bill of a supplier, which the built-in invoice reader understands too.
func billText(n int) string {
	return fmt.Sprintf(`Calder Fixings Ltd
4 Kiln Lane, Leeds

INVOICE

Invoice number    INV-34%d1
Invoice date      1%d May 2026
Due date          2%d May 2026

Subtotal          %d.00 GBP
VAT 20%%            %d.00 GBP
Total             %d.00 GBP

Thank you for your order`, n, 4+n, 4+n, 100+10*n, 20+2*n, 120+12*n)
}

func TestBuiltInReaderLeavesTheExamplesValuesAlone(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{"type": "object", "properties": {"invoice_number": {"type": "string"},
		"total": {"type": "number"}, "due_date": {"type": "string", "format": "date"}}}`), "bill")
	if err != nil {
		t.Fatal(err)
	}
	o := newOffice(t, typ)
	o.requested = typ.Name
	for n := range 2 {
		o.approve(printedFrom(doc.FromText, billText(n)), "total", fmt.Sprint(100+10*n), "due_date", "")
	}
	got := o.wantRoute("third", printedFrom(doc.FromText, billText(2)), doc.RouteLocal)
	wantValues(t, got, typ.Name, "total", "120", "due_date", "")
	credit := printedFrom(doc.FromText, strings.Replace(billText(2), "INVOICE", "CREDIT NOTE", 1))
	o.approve(credit)
	o.wantRoute("a credit note like an approved one", credit, doc.RouteReview)
}

func TestExamplesJudgeUsersTypesOfEitherKind(t *testing.T) {
	t.Parallel()
	for _, kind := range []doc.TypeKind{doc.TypeKindInvoice, doc.TypeKindGeneral} {
		o := newOffice(t, doc.Type{Name: "bill", Kind: kind, Fields: []doc.FieldSpec{
			{Name: "invoice_number", Type: doc.Identifier}, {Name: "due_date", Type: doc.Date, Hint: "payable"},
			{Name: "total", Type: doc.Money, Hint: "largest"}, {Name: "iban", Type: doc.IBAN}, {Name: "currency", Type: doc.Currency},
		}})
		o.requested = "bill"
		const account = "GB82 WEST 1234 5698 7654 32"
		bill := func(n int, edit ...string) doc.Reading {
			return printedFrom(doc.FromText, strings.NewReplacer(edit...).Replace(billText(n)+"\nIBAN "+account))
		}
		o.approve(bill(0))
		o.approve(bill(1))
		o.wantRoute(string(kind), bill(2), doc.RouteLocal)
		for code, edit := range map[doc.HoldCode][]string{
			doc.HoldChangedAmounts: {"Thank you", "Paid in full\nThank you"},
			doc.HoldChangedIssuer:  {account, "GB29 NWBK 6016 1331 9268 19"},
			doc.HoldNewText:        {"Thank you", "The goods never left our yard\nThank you"},
		} {
			if got := o.read(bill(2, edit...)); !got.HasHold(code) {
				t.Errorf("%s: %q leads to %+v, want %s", kind, edit[1], got.Holds, code)
			}
		}
	}
}

func TestOneClearedValueDoesNotEmptyOtherDocuments(t *testing.T) {
	t.Parallel()
	o := newOffice(t, ticketType)
	ticket := func(n int) doc.Reading { return printedFrom(doc.FromText, ticketText(n)) }
	o.approve(ticket(0), "number", "")
	got := o.wantRoute("cleared once", ticket(1), doc.RouteReview)
	if f := got.Field("number"); f == nil || f.Value != "WT-7738" || len(f.FailedChecks) == 0 {
		t.Errorf("got %+v, want the printed number with a doubt", f)
	}
	o.approve(ticket(1), "number", "")
	wantValues(t, o.read(ticket(2)), ticketType.Name, "number", "")
}
