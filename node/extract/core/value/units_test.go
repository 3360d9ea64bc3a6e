package value

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestUnitsAreNamedByTheirCodes(t *testing.T) {
	for printed, want := range map[string]string{
		"Stk": "C62", "Stück": "C62", "pcs.": "C62", "each": "EA", "kg": "KGM", "m²": "MTK", "qm": "MTK", "lfm": "MTR", "Std.": "HUR", "hours": "HUR",
		"heures": "HUR", "Monate": "MON", "KWH": "KWH", "pauschal": "LS", "Gebinde": "Gebinde",
	} {
		if got := UnitCode(printed); got != want {
			t.Errorf("unit %q is %q, want %q", printed, got, want)
		}
	}
	for text, want := range map[string]string{"Travel (hours)": "HUR", "Heizöl pro Liter": "LTR", "Chairs (oak)": "", "Prix par heure": "HUR"} {
		if got, _ := UnitFromDescription(text); got != want {
			t.Errorf("unit named in %q is %q, want %q", text, got, want)
		}
	}
}

func TestPrintedUnit(t *testing.T) {
	for _, c := range []struct {
		cell   doc.Field
		want   string
		isCode bool
	}{
		{doc.Field{Value: "C62", Raw: "10 Stk", Source: doc.FromText}, "Stk", false},
		{doc.Field{Value: "HUR", Raw: "Travel (hours)", Source: doc.FromOCR}, "hours", false},
		{doc.Field{Value: "C62", Source: doc.FromText}, "", false},
		{doc.Field{Value: "Gebinde", Raw: "Gebinde", Source: doc.FromText}, "Gebinde", false},
		{doc.Field{Value: "kg", Source: doc.FromPerson}, "kg", false},
		{doc.Field{Value: "C62", Raw: "C62", Source: doc.FromXML}, "C62", true},
		{doc.Field{Value: "C62", Source: doc.FromPerson}, "C62", true},
		{doc.Field{Value: "KGM", Raw: "Stk", Source: doc.FromPerson}, "KGM", true},
	} {
		if got, isCode := PrintedUnit(c.cell); got != c.want || isCode != c.isCode {
			t.Errorf("%s printed as %q gives %q, %t; want %q, %t", c.cell.Value, c.cell.Raw, got, isCode, c.want, c.isCode)
		}
	}
	if got := AbbreviateUnit("KGM") + " " + AbbreviateUnit("ZZ"); got != "kg ZZ" {
		t.Errorf("the abbreviations of KGM and ZZ are %q", got)
	}
}
