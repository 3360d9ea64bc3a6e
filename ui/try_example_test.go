package ui

import (
	"strings"
	"testing"
)

func exampleTry(frame Frame) Try {
	const markup = `</textarea>"><img src=x>`
	remarks := []TryRemark{{Pointer: markup, Message: markup}, {Pointer: "/a", Code: "guessed", Message: markup}}
	return Try{Frame: frame, Schema: markup, TypeTitle: markup, Sample: true, Error: markup, Result: &TryResult{
		FileName: markup, JSON: markup, IsCut: true, Statuses: []StatusCount{{"printed", 1}, {"not_on_page", 2}},
		Lines: []JSONLine{{Before: "{"}, {Depth: 1, Before: markup, Value: markup, Status: "printed", Passage: markup, Page: 1, HasBox: true}, {Value: markup, Status: "derived", Page: 7}},
		Pages: []TryPage{{Number: 1, Width: 10, Height: 10, Boxes: []TryBox{{Line: 1, Pointer: markup, Status: "printed"}}}}, PageCount: 7,
		Problems: remarks, Doubts: remarks, NotFound: []string{markup}, Notes: []string{markup}, Requests: 1, Cost: "0.01 USD", Command: markup, NeedsSchemaFile: true,
	}}
}

func TestTryPage_KeepsMarkupAsText(t *testing.T) {
	t.Parallel()
	u, err := New()
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := u.Render(&out, PageTry, exampleTry(Frame{May: May{EditTypes: true}})); err != nil || strings.Contains(out.String(), "<img src=x") {
		t.Errorf("got %v:\n%s", err, out.String())
	}
}

func TestShown_LeavesYearsUngrouped(t *testing.T) {
	t.Parallel()
	m, err := loadMessages("en")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range [][3]string{{"number", "2027", "2027"}, {"number", "4500", "4,500"}, {"number", "2027.5", "2,027.5"}, {"money", "2027", "2,027"}} {
		if got := m.shown(c[0], c[1]); got != c[2] {
			t.Errorf("the %s %s is shown as %s, want %s", c[0], c[1], got, c[2])
		}
	}
}
