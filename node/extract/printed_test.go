package extract

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract/detect/classify"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// TestPrintedValueIsEqualOrUnverified prints random values in a field and in a table cell, on a first document and in a
// confirmed layout. Packages fill and review test the same values in a model's response and as a reviewer's input.
func TestPrintedValueIsEqualOrUnverified(t *testing.T) {
	t.Parallel()
	record := outcomes.OpenSeeded(t)
	page := func(n int, field, cell, plain string) doc.Reading {
		return printedFrom(doc.FromText, fmt.Sprintf("Harbour Laboratory\nAssay certificate\n\n%-28sWH-10%d\n%-28s%s\n\n%-28s%s\n%-28s%s\n%-28s%s",
			"Certificate code", n, "Result", field, "Sample", "Finding", "North quay", plain, "South quay", cell))
	}
	values, exact := fixturetest.PrintedValues(t, 200), map[string]int{}
	other := func(v fixturetest.PrintedValue) string {
		return strings.NewReplacer("12", "34", "0.5", "0.9").Replace(v.Plain)
	}
	offices := map[string]*office{}
	officeFor := func(v fixturetest.PrintedValue, approvals int) *office {
		key := fmt.Sprint(v.Type, v.Plain, approvals)
		if offices[key] == nil {
			offices[key] = &office{t: t, types: []doc.Type{{Name: "assay", Title: "Assay certificate", Fields: []doc.FieldSpec{
				{Name: "code", Title: "Certificate code", Type: doc.Identifier}, {Name: "result", Title: "Result", Type: v.Type},
				{Name: "samples", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "sample", Type: doc.Text}, {Name: "finding", Type: v.Type}}},
			}}, {Name: classify.Generic, OpenKeys: true}}, knowledge: Known{}}
			for n := range approvals {
				offices[key].approve(page(n, v.Plain, other(v), other(v)), "result", v.PlainValue)
			}
		}
		return offices[key]
	}
	for i, v := range values {
		first := officeFor(v, 0).read(page(2, v.Text, other(v), other(v)))
		if v.Check(t, "field", first.Field("result")) {
			exact["field"]++
		}
		later := officeFor(v, 2).read(page(2, v.Text, other(v), other(v)))
		if f := later.Field("result"); v.Check(t, "template", f) && f.Accepted {
			exact["template"]++
		}
		outcome := "field " + outcomes.DescribeField(first.Field("result"), v.Value) + "; template " + outcomes.DescribeField(later.Field("result"), v.Value)
		later = officeFor(v, 2).read(page(2, v.Plain, v.Text, other(v)))
		table := fixturetest.Field(later.Fields, "samples")
		cells := slices.Concat(table.Rows...)
		record.Check(t, fmt.Sprintf("%03d %s %q", i, v.Type, v.Text), fmt.Sprint(outcome, "; table accepted ", table.Accepted))
		if len(cells) == 4 && v.Check(t, "cell", &cells[3]) && table.Accepted {
			exact["cell"]++
		} else if table.Accepted {
			t.Errorf("the table is accepted without the cell %q: %+v", v.Text, table.Rows)
		}
	}
	t.Logf("exact, of %d: %v", len(values), exact)
	for _, path := range []string{"field", "template", "cell"} {
		if exact[path] < len(values)/5 {
			t.Errorf("%s: only %d of %d values are exact", path, exact[path], len(values))
		}
	}
}

func TestSignsInTheCellsOfAConfirmedLayout(t *testing.T) {
	t.Parallel()
	report := func(n int, amount string) doc.Reading {
		return printedFrom(doc.FromText, fmt.Sprintf(`Corliss Pumps Inc
40 Canal Street, Toledo, OH 43604

Commission report

Report number       CR-885%d
Date                05/1%d/2026
Payable             200.00

Reference     Customer            Amount
A-105%d        Xenia Mills         260.00
A-106%d        Garrow Stone        %s`, n, 3+n, n, n, amount))
	}
	o := newOffice(t, doc.Type{Name: "commission", Title: "Commission report", Fields: []doc.FieldSpec{
		{Name: "report_number", Type: doc.Text}, {Name: "date", Type: doc.Date}, {Name: "payable", Type: doc.Number},
		{Name: "lines", Type: doc.Table, Columns: []doc.FieldSpec{
			{Name: "reference", Type: doc.Text}, {Name: "customer", Type: doc.Text}, {Name: "amount", Type: doc.Number},
		}},
	}})
	o.approve(report(0, "45.00"))
	o.approve(report(1, "85.50"))
	for printed, want := range map[string]string{
		"60.00": "60", "(60.00)": "-60", "60.00-": "-60", "60.00 CR": "-60", "-$60.00": "-60", "$-60.00": "-60", ".75": "0.75",
		"< 60.00": "", "60.00 void": "", "60-70": "", "6,00,0": "", "60k": "",
		"25 H": "", "25 S": "", "[25]": "", "25 h": "25", "25 s": "25",
	} {
		got := o.read(report(2, printed))
		table := fixturetest.Field(got.Fields, "lines")
		switch cells := slices.Concat(table.Rows...); {
		case len(cells) != 6:
			t.Errorf("%s: rows %+v", printed, table.Rows)
		case want == "" && (cells[5].Accepted || table.Accepted || got.Route != doc.RouteReview):
			t.Errorf("%s is accepted as %s", printed, cells[5].Value)
		case want != "" && (cells[5].Value != want || cells[5].Accepted != (printed == "60.00" || printed == ".75")):
			t.Errorf("%s: got %+v, want %s, which waits if its sign or unit is new", printed, cells[5], want)
		case printed == "60.00" && got.Route != doc.RouteLocal:
			t.Errorf("the plain report has the route %s", got.Route)
		case want != "":
			taught := *o
			taught.knowledge = Known{"commission": {Memory: o.knowledge["commission"].Memory.Clone()}}
			taught.approve(report(2, printed))
			taught.approve(report(3, printed))
			next := taught.wantRoute(printed+" after two approvals", report(4, printed), doc.RouteLocal)
			if cell := next.Field("lines").Rows[1][2]; cell.Value != want {
				t.Errorf("%s after two approvals: got %s, want %s", printed, cell.Value, want)
			}
		}
	}
}

func TestWeightInAConfirmedLayout(t *testing.T) {
	t.Parallel()
	ticket := func(n int, weight string) doc.Reading {
		return printedFrom(doc.FromText, fmt.Sprintf("Garrow Aggregates Inc\n\nWeigh ticket\n\nTicket number       W-0041%d\nNet weight          %s", n, weight))
	}
	for _, c := range []struct{ confirmed, next, want, failed string }{
		{"18.42 t", ".85 t", "0.85", ""},
		{"18.42 t", "7.125 t", "7.125", ""},
		{"18,42 t", "7.125 t", "7125", ""},
		{"18 t", "7.125 t", "7.125", "two-readings"},
		{"18.42 t", "max. 7.25 t", "7.25", "inexact"},
	} {
		o := newOffice(t, doc.Type{Name: "weigh_ticket", Title: "Weigh ticket", Fields: []doc.FieldSpec{
			{Name: "ticket_number", Type: doc.Text}, {Name: "net_weight", Type: doc.Number},
		}})
		o.approve(ticket(0, c.confirmed))
		o.approve(ticket(1, c.confirmed))
		f := fixturetest.Field(o.read(ticket(2, c.next)).Fields, "net_weight")
		if f.Value != c.want || f.Unit != "t" || f.Accepted != (c.failed == "") || c.failed != "" && !slices.Contains(f.FailedChecks, c.failed) {
			t.Errorf("%s after %s: got %+v, want %s t and the failed check %q", c.next, c.confirmed, f, c.want, c.failed)
		}
	}
}

// An empty want means that the value must not be accepted.
func TestMarksBesideAFieldInAConfirmedLayout(t *testing.T) {
	t.Parallel()
	page := func(n int, text string) doc.Reading {
		return printedFrom(doc.FromText, fmt.Sprintf("Harbour Laboratory\n\nAssay certificate\n\nCertificate code    WH-10%d\nResult              %s", n, text))
	}
	const date, iso = "17.02.2026", "2026-03-23"
	for _, c := range []struct {
		ft                    doc.FieldType
		confirmed, next, want string
	}{
		{doc.Date, date, "ca. 23.03.2026", ""}, {doc.Date, date, "ab 23.03.2026", ""}, {doc.Date, date, "< 23.03.2026", ""},
		{doc.Date, date, "<     23.03.2026", ""}, {doc.Date, "7 May 2026", "3 March 2026", "2026-03-03"}, {doc.Date, "vom " + date, "vom 23.03.2026", iso},
		{doc.Date, "ab " + date, "ab 23.03.2026", iso}, {doc.Date, "ab " + date, "ca. 23.03.2026", ""},
		{doc.Text, "      12 C", "-     18 C", ""}, {doc.Text, "      12 C", "      18 C", "18 C"},
		{doc.Text, "      fine sand", "-     washed sand", ""}, {doc.Text, "-     fine sand", "-     washed sand", "washed sand"},
		{doc.Text, "•     fine sand", "•     3 pallets", "3 pallets"},
		{doc.Number, "12", "[25]", ""}, {doc.Number, "12", "25)", ""}, {doc.Number, "12 kg", "[25 kg]", ""}, {doc.Number, "12 kg", "25 kg)", ""},
		{doc.Money, "12.00", "[25.00]", ""}, {doc.Number, "[12]", "[25]", "25"}, {doc.Number, "12 kg", "(25 kg)", ""},
		{doc.Number, "12", "25 S", ""}, {doc.Number, "12 h", "25 H", ""}, {doc.Number, "12 h", "25 h", "25"},
	} {
		o := newOffice(t, doc.Type{Name: "assay", Title: "Assay certificate", Fields: []doc.FieldSpec{
			{Name: "code", Title: "Certificate code", Type: doc.Identifier}, {Name: "result", Title: "Result", Type: c.ft},
		}})
		o.approve(page(0, c.confirmed))
		o.approve(page(1, c.confirmed))
		got := o.read(page(2, c.next))
		f := fixturetest.Field(got.Fields, "result")
		if isExact := c.want != ""; f.Accepted != isExact || isExact && f.Value != c.want || (got.Route == doc.RouteLocal) != isExact {
			t.Errorf("%q after %q: route %s, value %q, accepted %v, holds %v", c.next, c.confirmed, got.Route, f.Value, f.Accepted, got.Holds)
		}
	}
}

func TestMultiplierInAConfirmedLayout(t *testing.T) {
	t.Parallel()
	page := func(n int, text string) doc.Reading {
		return printedFrom(doc.FromText, fmt.Sprintf("Hafenbank AG\n\nDeckungszusage\n\nNummer      WH-10%d\nSumme       %s", n, text))
	}
	o := newOffice(t, doc.Type{Name: "cover", Title: "Deckungszusage", Fields: []doc.FieldSpec{
		{Name: "code", Title: "Nummer", Type: doc.Identifier}, {Name: "sum", Title: "Summe", Type: doc.Number},
	}})
	o.approve(page(0, "812,5 EUR"))
	o.approve(page(1, "640,5 EUR"))
	if f := fixturetest.Field(o.read(page(2, "2,5 Mio. EUR")).Fields, "sum"); f.Value != "2500000" || f.Unit != "EUR" {
		t.Errorf("got %+v, want 2500000 EUR", f)
	}
}
