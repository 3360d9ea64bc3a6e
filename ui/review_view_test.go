package ui

import (
	"strings"
	"testing"
	"time"
)

func exampleQueue(frame Frame, row Row) Queue {
	row.Urgent = true
	options := []Option{{Value: "duplicate", Text: "Ada", Selected: true}}
	return Queue{
		Filter: Way{Criteria: InboxCriteria{Text: "rent"}}, Options: InboxOptions{options, options, options, options, true},
		Frame: frame, Waiting: 3, Mine: 1, Others: 2, Failed: 1, Samples: 1, Table: exampleTable(row),
	}
}

func exampleReview(frame Frame, cell Field) Review {
	value := Value{
		Key: "f0", Name: "total", Title: "Total", Kind: "money", Value: "1.00", Currency: "EUR", Required: true, Page: 1, Others: []string{"2.00"},
		Why:  []ReviewReason{{"failed", "sum"}, {"failed", "a+b=c"}, {"other", "2.00"}, {"missing", ""}, {"rows", ""}},
		Crop: &Crop{Page: 1, Width: 10, Height: 20, W: 5, H: 2, Box: [4]int{1, 1, 2, 2}, Label: &Rect{W: 1, H: 1}},
	}
	value.Explanation = &Explanation{
		Kind: "money", Rule: "rule_failed-check", Candidates: []Candidate{{"rules", "1.00", true}, {"template", "2.00", false}}, Reconstructed: true,
		Findings: []Evidence{{Key: "equation_failed", Check: "a+b=c", Superseded: true}, {Key: "threshold", Effect: "estimates", Threshold: 0.9}},
	}
	several := Value{Key: "f1", Name: "party", Title: "Party", Kind: "name", Value: "Ada", Repeated: true}
	table := Table{Name: "items", Title: "Items", Columns: []Column{{Name: "amount", Title: "Amount", Numeric: true}, {Name: "text", Title: "Text"}}, Rows: [][]Field{{cell, {}}}}
	return Review{Looks: []string{"anna"}, LookedAt: true, Editable: true, InQueue: true, DocumentInfo: exampleDocumentInfo(),
		Frame: frame, Way: Way{Only: "receipt", Mine: true}, ID: "x", Name: "a.pdf", Type: "receipt", TypeTitle: "Receipt", TypeDoubt: true,
		Types: []Option{{"receipt", "Receipt", true}, {"invoice", "Invoice", false}}, Revision: 3, State: "review", Left: 2, Holder: "ben", Until: time.Now(),
		Note: "who is this?", NoteBy: "ben", Notes: []string{"it was askew"},
		Holds: []Hold{{Key: "h0", Code: "changed_text", Title: "Total", Quote: "lb", Former: "kg", Page: 1}, {Code: "review_all", Routine: true}},
		Sums:  []ArithmeticCheck{{Terms: []Term{{"net", "Net", "1.00", false, false}, {"paid", "Paid", "2.00", true, true}}, Total: Term{"total", "Total", "1.00", false, false}, Comes: "-1.00"}},
		Pages: []Page{{Number: 1, Width: 10, Height: 20, Boxes: []Box{NewBox("f0", "Total", "1", [4]int{5, 5, 8, 8}, false)}}, {Number: 2}},
		Check: []Value{value}, Groups: []FieldGroup{{"details", []Value{several, {Key: "f2", Name: "type_code", Kind: "identifier", Value: "380", Unverified: true}}}}, Absent: []Value{{Key: "m2", Name: "tip", Title: "Tip", Kind: "money", Missing: true}},
		Tables: []EditableTable{{Table: table, Check: true, Why: []ReviewReason{{"rows", ""}}, Factors: []float64{0.9}, Sum: TableSum{Column: "amount", Targets: [][]Term{{{Name: "total", Title: "Total", Value: "1.00"}}}}, Kinds: []string{"money", "text"}}, {Table: table, Doubt: true, Kinds: []string{"money", "text"}}}, People: []Option{{Value: "ben", Text: "ben"}}, Before: exampleBefore(), Account: exampleAccount(),
	}
}

// A document that waits for nothing but its type says so, and not that there is nothing to check.
func TestReviewSaysWhyItWaits(t *testing.T) {
	t.Parallel()
	u, err := New()
	if err != nil {
		t.Fatal(err)
	}
	for _, holds := range [][]Hold{nil, {{Text: "its type is in doubt"}}} {
		var out strings.Builder
		if err := u.Render(&out, PageReview, Review{ID: "x", State: "review", Editable: true, DocumentInfo: exampleDocumentInfo(), Holds: holds}); err != nil {
			t.Fatal(err)
		}
		if said, calm := strings.Contains(out.String(), "its type is in doubt"), strings.Contains(out.String(), "Nothing to check"); said != (len(holds) > 0) || calm == said {
			t.Errorf("with %v: the reason is there %v, nothing to check %v", holds, said, calm)
		}
	}
}
