package ui

import (
	"reflect"
	"regexp"
	"strings"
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

func TestTypeMenuOmitsTheSpecialisedType(t *testing.T) {
	t.Parallel()
	for option, want := range map[Option]int{
		{Value: "order", Text: specialisedTitle}:                 0,
		{Value: "order", Text: specialisedTitle, Selected: true}: 1,
		{Value: "order", Text: "Advertising order"}:              1,
		{Value: "invoice", Text: "Invoice"}:                      1,
	} {
		if got := (messages{}).typeMenu(nil, []Option{option}); len(got) != want {
			t.Errorf("%+v: the menu is %v, want %d entries", option, got, want)
		}
	}
}

func TestUsedTypesComeFirst(t *testing.T) {
	t.Parallel()
	counts := map[string]int{"receipt": 12, "invoice": 1, "order": 2}
	var options []Option
	view := Types{Frame: Frame{User: "anna", CountTypes: func() map[string]int { return counts }}}
	for name, title := range map[string]string{"contract": "Contract", "invoice": "Invoice", "order": specialisedTitle, "receipt": "Receipt"} {
		options, view.List = append(options, Option{Value: name, Text: title}), append(view.List, Type{Name: name, Caption: title})
	}
	var menu []string
	for _, o := range (messages{}).typeMenu(counts, options) {
		menu = append(menu, o.Value)
	}
	if want := []string{"invoice", "receipt", "order", "contract"}; !reflect.DeepEqual(menu, want) {
		t.Errorf("the menu is %v, want %v", menu, want)
	}
	want := regexp.MustCompile(`(?s)/types/receipt.*12 documents.*/types/order.*2 documents.*/types/invoice.*1 document<.*/types/contract`)
	if page := renderExample(t, PageTypes, view); !want.MatchString(page) || strings.Contains(page, "0 documents") {
		t.Errorf("the page is %s", page)
	}
}
