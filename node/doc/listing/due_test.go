package listing

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestOutstanding(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, code, due, want string }{
		{"no amount due", "380", "", "100.00"},
		{"unpaid", "380", "100.00", "100.00"},
		{"paid", "380", "0.00", ""},
		{"overpaid", "380", "-5.00", ""},
		{"partly paid", "380", "40.00", "40.00"},
		{"with arrears", "380", "250.00", "100.00"},
		{"credit note", "381", "100.00", "-100.00"},
		{"refunded credit note", "381", "0.00", ""},
		{"pro forma", "325", "100.00", ""},
	} {
		fields := []doc.Field{{Name: "type_code", Value: c.code}, {Name: "gross_total", Value: "100.00"}, {Name: "due_total", Value: c.due}}
		r := doc.Record{State: doc.StateDone, Result: &doc.Result{Type: doc.TypeBooked, Fields: fields}}
		if got := (Entry{Details: DetailsOf(r)}).Outstanding(); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
	notice := &doc.Result{Type: doc.TypeNotice, Fields: []doc.Field{{Name: doc.FieldOpenAmount, Value: "8948.00"}}}
	if d := DetailsOf(doc.Record{State: doc.StateDone, Result: notice}); d.Requested != "8948.00" || (Entry{Details: d}).Outstanding() != "" {
		t.Errorf("a notice has the details %+v, want a requested amount that is not payable", d)
	}
}
