package template

import "testing"

func TestFindDateParts(t *testing.T) {
	for printed, want := range map[string]dateParts{
		"14|3|2026":               {0, 1, 2, "999"},
		"2026|03|14":              {2, 1, 0, "999"},
		"March|14|2026":           {1, 0, 2, "A99"},
		"14 Monato 3 Jaro 2026":   {0, 2, 4, "9A9A9"},
		"14 ghis 20 March / 2026": {0, 3, 4, "9A9A9"},
	} {
		if got := (bill{date: printed}).page().findDateParts("2026-03-14"); len(got) != 1 || *got[0].Parts != want {
			t.Errorf("%s: found %+v, want the parts %+v", printed, got, want)
		}
	}
	if got := (bill{date: "3|3|2026"}).page().findDateParts("2026-03-03"); got != nil {
		t.Errorf("a date that fits two orders was found at %+v", got)
	}
}
