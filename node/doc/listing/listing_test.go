package listing

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func invoice(state doc.State, typeCode, total string) doc.Record {
	return doc.Record{State: state, Result: &doc.Result{Type: doc.TypeBooked, Pages: 1, Fields: []doc.Field{
		{Name: "type_code", Value: typeCode}, {Name: "gross_total", Value: total},
	}}}
}

func TestDetailsOf(t *testing.T) {
	t.Parallel()
	failed := func(detail, message string) doc.Record {
		r := invoice(doc.StateFailed, "380", "10.00")
		r.Reason = &doc.Error{Detail: detail, Message: message}
		return r
	}
	duplicate := failed(doc.DetailRejected, "it was delivered before")
	duplicate.Reason.Rejection.Code = doc.RejectedDuplicate
	replaced := failed(doc.DetailRejected, "the file was split differently")
	replaced.Replaced = true
	withAttachment, split := invoice(doc.StateDone, "380", "10.00"), invoice(doc.StateDone, "380", "10.00")
	withAttachment.Children, split.Children, split.Result.Split = []doc.ID{"a"}, []doc.ID{"a"}, &doc.Split{Documents: make([]doc.SplitDocument, 2)}
	corrected := invoice(doc.StateDone, "380", "10.00")
	corrected.Result.Fields[1].Source = doc.FromPerson
	corrected.Review = &doc.Review{
		Labels: map[string]string{"gross_total": "10.00", "due_date": "", "iban": "", "type_code": "380"},
		Read:   []doc.Pick{{Field: "gross_total", Value: "70.00"}, {Field: "due_date", Value: "2026-01-01"}, {Field: "type_code", Value: "380"}},
	}
	for name, c := range map[string]struct {
		record doc.Record
		want   Details
	}{
		"invoice":              {invoice(doc.StateReview, "380", "10.00"), Details{Status: "review", Payable: "10.00"}},
		"credit note":          {invoice(doc.StateDone, "381", "10.00"), Details{Status: "done", Payable: "-10.00"}},
		"negative credit note": {invoice(doc.StateDone, "381", "-10.00"), Details{Status: "done", Payable: "-10.00"}},
		"pro forma":            {invoice(doc.StateDone, "325", "10.00"), Details{Status: "done"}},
		"unprocessed":          {doc.Record{State: doc.StateQueued}, Details{Status: "queued"}},
		"duplicate":            {duplicate, Details{Status: Duplicate, Rejection: duplicate.Reason.Rejection}},
		"rejected":             {failed(doc.DetailRejected, "it is not meant for us"), Details{Status: Rejected}},
		"damaged":              {failed(doc.DetailDamaged, "the file is damaged"), Details{Status: "failed"}},
		"replaced part":        {replaced, Details{Status: "replaced"}},
		"email":                {doc.Record{State: doc.StateDone, Children: []doc.ID{"a"}}, Details{Status: Container}},
		"failed archive":       {doc.Record{State: doc.StateFailed, Children: []doc.ID{"a"}}, Details{Status: "failed"}},
		"split file":           {split, Details{Status: Container}},
		"with an attachment":   {withAttachment, Details{Status: "done", Payable: "10.00"}},
		"corrected":            {corrected, Details{Status: "done", Payable: "10.00", Corrections: 2}},
	} {
		if got := DetailsOf(c.record); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

func TestTotalsAreExactAndKeepCurrenciesApart(t *testing.T) {
	t.Parallel()
	var totals Totals
	for _, amount := range [][2]string{{"0.10", "EUR"}, {"99999999999999999999.20", "EUR"}, {"-0.05", "EUR"}, {"1.125", "KWD"}, {"7", ""}, {"", "USD"}, {"1e9", "USD"}} {
		totals.Add(amount[0], amount[1])
	}
	want := []Total{{"EUR", "99999999999999999999.25", 3}, {"", "7.00", 1}, {"KWD", "1.125", 1}}
	if got := totals.List(); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestParseSort(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"", "newest", "oldest", "amount", "-amount", "due", "-number", "unsure"} {
		if sort, err := ParseSort(text); err != nil || sort.String() != text {
			t.Errorf("%q is parsed as %q, %v", text, sort, err)
		}
	}
	for _, text := range []string{"-", "size", "--due"} {
		if _, err := ParseSort(text); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%q: got %v, want Invalid", text, err)
		}
	}
}

func TestRejections_IgnoreTheWording(t *testing.T) {
	t.Parallel()
	const id = "de3b4wzz6kye37bbg17fyphzax"
	const former = "it was delivered before: document " + id
	for name, c := range map[string]struct {
		reason    *doc.Error
		status    Status
		reference doc.ID
	}{
		"reworded":     {doc.Rejection{Code: doc.RejectedDuplicate, Document: id}.Reason("any wording"), Duplicate, id},
		"another code": {doc.Rejection{Code: doc.RejectedOther}.Reason(former), Rejected, ""},
	} {
		e := Entry{Summary: doc.Summary{Reason: c.reason.Message}, Details: DetailsOf(doc.Record{State: doc.StateFailed, Reason: c.reason})}
		if e.Status != c.status || e.ReferencedDocument() != c.reference {
			t.Errorf("%s: %s, refers to %q", name, e.Status, e.ReferencedDocument())
		}
	}
}
