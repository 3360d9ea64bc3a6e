package forms_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/find/fields"
)

func TestYesNoFromCheckboxes(t *testing.T) {
	t.Parallel()
	form := doc.Type{Name: "shipment"}
	for _, label := range []string{"Fragile", "Insured", "Chilled"} {
		form.Fields = append(form.Fields, doc.FieldSpec{Name: strings.ToLower(label), Title: label, Type: doc.YesNo, Labels: []string{label}})
	}
	// In want, "-" is no value and "?" is a value with two readings.
	for _, c := range []struct{ lines, want string }{
		{"Fragile ☐|Insured ☒|Chilled ☐", "no yes no"},
		{"Fragile ☐ Insured ☒ Chilled ☐", "no yes no"},
		{"Fragile: ☐ Insured: ☒ Chilled: ☐ Weight: 12", "no yes no"},
		{"Fragile ☐|Insured ☒|Chilled ☐|Page 1", "no yes no"},
		{"Fragile|☐|Insured|☒", "no yes -"},
		{"Fragile|☐|see note\nInsured|☒|by the sender", "no yes -"},
		{"☐ Fragile ☒ Insured ☐ Chilled", "no yes no"},
		{"Options: ☐ Fragile ☒ Insured ☐ Chilled", "no yes no"},
		{"Options|☐ Fragile|☒ Insured|☐ Chilled", "no yes no"},
		{"1|☐|Fragile\n2|☒|Insured", "no yes -"},
		{"Urgent ☐ Fragile ☒ Insured ☐ Heavy", "? ? -"},
		{"☐ Fragile ☒ Insured ☐", "? ? -"},
		{"Options: ☒ Fragile ☐ Insured ☒ Chilled ☐\nHeavy goods", "? ? ?"},
		{"Options ☒ Fragile ☐ Insured ☒ Chilled ☐\nHeavy goods", "? ? ?"},
		{"Options: ☒ Heavy ☐\nFragile ☐ Insured ☒ Chilled", "? ? ?"},
		{"Options:|☒ Fragile|☐ Insured|☒ Chilled|☐", "yes no yes"},
		{"Heavy: ☒ Fragile: ☐ Insured: ☒", "no yes -"},
		{"|No|Yes\nFragile|☒|☐\nInsured|☐|☒\nChilled|☐|☐", "no yes -"},
		{"|Yes|No|N/A\nFragile|☐|☒|☐\nInsured|☒|☐|☐\nChilled|☐|☐|☒", "no yes -"},
		{"|Nein|Ja\nFragile|☒|☐\nInsured|☐|☒\nChilled|☒|☒", "no yes ?"},
		{"|No opinion|Yes|No\nFragile|☒|☐|☐\nInsured|☐|☒|☐", "- yes -"},
		{"No|Yes\n☒|☐|Fragile\n☐|☒|Insured", "no yes -"},
		{"|Out|Back\nFragile|☒|☐\nInsured|☐|☒", "? ? -"},
		{"Fragile|☒|☐", "? - -"},
		{"|No|Yes\nFragile|☒\nInsured||☒", "? yes -"},
		{"Fragile:|☒ Yes ☒ No\nInsured:|☒ Yes ☐ No\nChilled:|Yes ☐ No ☒", "? yes no"},
	} {
		result := doc.Result{Fields: fields.Pick(sheet(strings.Split("Shipment\n"+c.lines, "\n")...), form)}
		var got []string
		for _, spec := range form.Fields {
			switch f := result.Field(spec.Name); {
			case f == nil || f.Value == "":
				got = append(got, "-")
			case accept.Has(*f, accept.TwoReadings):
				got = append(got, "?")
			default:
				got = append(got, f.Value)
			}
		}
		if text := strings.Join(got, " "); text != c.want {
			t.Errorf("%q: got %s, want %s", c.lines, text, c.want)
		}
	}
}
