package reports

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// archive is a fake index with the revisions of its documents.
type archive struct {
	entries
	revisions map[doc.ID][]doc.Record
}

func (a archive) Revisions(_ context.Context, id doc.ID) ([]doc.Record, error) {
	return a.revisions[id], nil
}

func TestSupplierReasons(t *testing.T) {
	t.Parallel()
	now, a := time.Now(), archive{revisions: map[doc.ID][]doc.Record{}}
	add := func(vendor, approvedTotal string, reasons ...doc.ReviewReason) {
		id, total := doc.ID(fmt.Sprint("d", len(a.entries))), doc.Field{Name: "gross_total", Value: "10.00", Source: doc.FromText}
		accept.Check(&total, "sum", false)
		a.entries = append(a.entries, listing.Entry{Summary: doc.Summary{
			ID: id, State: doc.StateDone, Type: doc.TypeBooked, ReceivedAt: now, Facts: &doc.Facts{Vendor: vendor}, Reviewed: len(reasons) > 0,
		}})
		a.revisions[id] = []doc.Record{
			{State: doc.StateReview, ReviewReasons: reasons, Result: &doc.Result{Fields: accept.Decide(doc.Type{}, []doc.Field{total})}},
			{State: doc.StateDone, Result: &doc.Result{Fields: []doc.Field{{Name: total.Name, Value: approvedTotal}}}},
		}
	}
	unverified := doc.ReviewReason{Code: doc.ReasonUnverifiedField, Field: "gross_total"}
	add("Apex", "10.00", unverified)
	add("Apex", "12.00", doc.ReviewReason{Code: doc.ReasonOtherCompany, Field: "buyer_name"}, unverified)
	add("Apex", "10.00")
	for range latestPerSupplier {
		add("Birch", "10.00")
	}
	add("Birch", "10.00", unverified) // no longer among the latest
	report, err := buildReport(t.Context(), a, now, 1, "")
	if err != nil {
		t.Fatal(err)
	}
	addSentences(report.SupplierReasons, []doc.Type{{Fields: []doc.FieldSpec{{Name: "gross_total", Title: "Total"}}}})
	want := []SupplierReasons{{Name: "Apex", Documents: 3, Waited: 2, Reasons: []SupplierReason{
		{
			Code: doc.ReasonUnverifiedField, Field: "gross_total", Documents: 2, Unchanged: 1, Example: "d0",
			Text: "The field “Total” was unverified. The value is part of a sum that does not add up.",
		},
		{Code: doc.ReasonOtherCompany, Documents: 1, Example: "d1", Text: "The invoice was addressed to none of your companies."},
	}}}
	if diff := cmp.Diff(want, report.SupplierReasons, cmpopts.IgnoreUnexported(SupplierReason{})); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
