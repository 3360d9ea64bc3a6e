package ui

import "testing"

func examplePageEditor(frame Frame) PageEditor {
	a, b := PageSource{ID: "a", Name: "fronts.pdf", Letter: "A", Pages: 2}, PageSource{ID: "b", Name: "backs.pdf", Letter: "B", Pages: 1}
	return PageEditor{
		Frame: frame, ID: "a", Name: a.Name, Opened: "a", Error: "no", IsUnderHold: true, Corrected: []Link{{ID: "b", Name: b.Name}}, Sources: []PageSource{a, b},
		Problems: []PageProblem{{Key: "unavailable"}, {Key: "unclear_numbers"}, {Key: "no_pages", Name: "c.xml"}, {Key: "added_before", Name: b.Name},
			{Key: "edited_meanwhile", Name: "Ben"}, {Key: "changed_meanwhile", Name: "Ben"}, {Key: "split_further", Name: a.Name}},
		Pages: []EditorPage{
			{Key: "1", Source: a, Number: 1, Position: 1, Role: "content", Printed: 1, Of: 2, Current: true},
			{Key: "2", Source: a, Number: 2, Position: 2, Role: "blank", Dropped: true},
			{Key: "b.1", Source: b, Number: 1, Position: 3, Role: "content", Printed: 2, Begins: true},
		},
		Joins: []JoinChoice{
			{Order: "append", First: a, Example: []string{"A1", "A2"}, More: true, Chosen: true, Printed: true},
			{Order: "interleave", First: b}, {Order: "interleave_reversed", First: b}, {Order: "printed", First: b},
		},
		Candidates: []PageCandidate{{ID: "c", Name: "rescan.pdf", Headline: "Apex", Pages: 1}},
	}
}

func TestSourcePages_Ranges(t *testing.T) {
	t.Parallel()
	if got, want := (SourcePages{Pages: []int{1, 2, 3, 7, 5, 6, 4}}).Ranges(), "1–3, 7, 5–6, 4"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
