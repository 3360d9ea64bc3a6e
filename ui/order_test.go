package ui

import (
	"reflect"
	"testing"
)

func TestTypesAreSortedByTranslatedTitle(t *testing.T) {
	t.Parallel()
	german := messages{"title.Invoice": "Rechnung", "title.Receipt": "Kassenbon"}
	got, err := german.byTitle([]Option{{Text: "Invoice"}, {Text: "payslip"}, {Text: "Receipt"}})
	want := []Option{{Text: "Receipt"}, {Text: "payslip"}, {Text: "Invoice"}}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, %v, want %v", got, err, want)
	}
}
