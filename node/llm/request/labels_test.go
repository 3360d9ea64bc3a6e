package request_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/request"
)

// A label may be a value of another document, such as a customer's name.
func TestRedactedRequestNamesOnlyTheLabelsThatItShows(t *testing.T) {
	t.Parallel()
	docType := doc.Type{Name: "certificate", Fields: []doc.FieldSpec{
		{Name: "street", Type: doc.Text, Labels: []string{"Anna Berger", "!Maria Cruz", "Ann"}},
		{Name: "day", Type: doc.Date, Labels: []string{"Test date", "Tested on"}},
		{Name: "parts", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "part", Type: doc.Text, Labels: []string{"Peter Dam", "Item"}}}},
	}}
	build := func(allow doc.DisclosureLevel, label string) string {
		m := &model{}
		words := reading([]string{"Annual certificate", "Tom Lee", "7 Mill Lane", label + ":\t14 May 2026", "Item\tQuantity"})
		if _, err := request.Read(t.Context(), input(docType, words, allow), m.send); err != nil || len(m.requests) == 0 {
			t.Fatalf("%s: got %d requests and the error %v", allow, len(m.requests), err)
		}
		return m.requests[0].User
	}
	for _, allow := range []doc.DisclosureLevel{doc.CloudText, doc.CloudCrop, doc.CloudMasked} {
		got := build(allow, "Test date")
		for _, hidden := range []string{"Berger", "Cruz", `"Ann"`, "Peter", "Tested on"} {
			if strings.Contains(got, hidden) {
				t.Errorf("%s: the request has %s:\n%s", allow, hidden, got)
			}
		}
		if !strings.Contains(got, `day: labelled "Test date"`) {
			t.Errorf("%s: the request lacks the printed label:\n%s", allow, got)
		}
		if start, _, _ := strings.Cut(got, prompt.DocumentHeading); !strings.HasPrefix(build(allow, "Tested on"), start) {
			t.Errorf("%s: the beginning of the request depends on the document:\n%s", allow, start)
		}
	}
	if got := build(doc.CloudMasked, "Test date"); !strings.Contains(got, `parts.part: labelled "Item"`) {
		t.Errorf("the request lacks the printed heading:\n%s", got)
	}
	if got := build(doc.CloudPage, "Test date"); !strings.Contains(got, `labelled "Test date" or "Tested on"`) {
		t.Errorf("the unredacted request lacks a label:\n%s", got)
	}
}
