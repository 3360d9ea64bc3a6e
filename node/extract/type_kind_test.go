package extract

import (
	"fmt"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestGeneralTypeWithDueDateIsReadByExamples(t *testing.T) {
	t.Parallel()
	specs := []doc.FieldSpec{
		{Name: "reference", Type: doc.Identifier}, {Name: "due", Type: doc.Date, Hint: "payable"}, {Name: "rent", Type: doc.Money},
	}
	for _, typ := range []doc.Type{
		{Name: "lease", Title: "Garage lease", Kind: doc.TypeKindGeneral, Fields: specs},
		{Name: "permit", Title: "Parking permit", Fields: specs[:2]},
	} {
		document := func(n int) doc.Reading {
			const text = "Northway Estates\n\n%s\n\nReference:     L-%d\nDue:           %d March 2026\nRent:          %d.00\n\nSigned by the agent"
			return printedFrom(doc.FromText, fmt.Sprintf(text, typ.Title, 1041+n, 14+n, 120+15*n))
		}
		o := newOffice(t, typ)
		for n := range 3 {
			o.approve(document(n))
		}
		if got := o.knowledge[typ.Name].Memory.ReadByConfirmed(typ, document(3)); got.Examples != 3 {
			t.Errorf("%s is read by %d examples, want 3", typ.Name, got.Examples)
		}
		if got := o.read(document(3)); got.Route == doc.RouteReview || fixturetest.Field(got.Fields, "due").Value != "2026-03-17" {
			t.Errorf("%s: route %s, holds %v, fields %+v", typ.Name, got.Route, got.Holds, got.Fields)
		}
	}
}

func TestCopyOfTheInvoiceTypeKeepsPaymentHolds(t *testing.T) {
	t.Parallel()
	unstated, undated := fixturetest.Type(t, "invoice"), fixturetest.Type(t, "invoice")
	unstated.Name, unstated.Kind, undated.Name = "without_kind", "", "without_due_date"
	undated.Fields = slices.DeleteFunc(slices.Clone(undated.Fields), func(f doc.FieldSpec) bool { return f.Role() == doc.RoleDueDate })
	for _, typ := range []doc.Type{unstated, undated} {
		got := answerWithMemory(t, typ, nil, joineryInvoice("below", "Knock off the £350 that Sam handed us."))
		if !got.HasHold(doc.HoldLooseAmount) {
			t.Errorf("%s: the holds are %v", typ.Name, got.Holds)
		}
	}
}
