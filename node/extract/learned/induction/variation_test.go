package induction

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestRead_VariationExplainsOnlyItsOwnPlace(t *testing.T) {
	const page = "Eastport Council\n\nAccess permit\n\nDriver:        %s\nDeputy:\nSite:          %d Mill Lane, %s\n" +
		"Material:      %s\nFee:           %d.50\n\nDisplay this permit in the vehicle."
	permit := func(i int, old, replacement string) document {
		city := []string{"Derby", "Hull", "Luton", "York", "Bath", "Leeds"}[i]
		text := fmt.Sprintf(page, []string{"Anna Berg", "Liam Ford"}[i%2], 3+i, city, []string{"Crushed stone", "Fine gravel"}[i%2], 50+i)
		return generated(formSeries{write: func(f *form) any {
			f.line("%s", strings.Replace(text, old, replacement, 1))
			return city
		}}.document(i))
	}
	r := formSeries{schema: textSchema}.replay(t)
	for i := range 5 {
		d := permit(i, "", "")
		r.teach(d, Answer{Result: r.resultOf(d)})
	}
	for _, c := range []struct {
		old, replacement string
		isDoubt          bool
	}{
		{"", "", false},
		{"Fine gravel", "Washed pit sand", false},
		{"Fine gravel", "This load was not delivered", true},
		{"Deputy:", "Deputy:        Anna Berg", true},
		{"Lane,", "Lane, Headingley,", true},
		{"Leeds", "Leeds\n               20.00", true},
	} {
		if doubts := r.read(permit(5, c.old, c.replacement)).Doubts; (len(doubts) > 0) != c.isDoubt {
			t.Errorf("%q: got the doubts %v, want a doubt: %t", c.replacement, doubts, c.isDoubt)
		}
	}
}

func TestRead_OptionalLines(t *testing.T) {
	const (
		note = "\nHandling note:      "
		wrap = "\n                    "
		levy = "\nLevy for Northern zone included in the total        4.20"
	)
	remarks := []string{note + "keep dry and store upright", note + "keep dry and store upright in the shade"}
	for name, c := range map[string]struct {
		examples []string
		isDoubt  map[string]bool
	}{
		"remark": {remarks, map[string]bool{
			note + "lift with two straps only," + wrap + "never by the lid or the handles": true,
			note + "this order was cancelled":                                              true,
			remarks[0] + wrap + "DISPUTED":                                                 true,
			remarks[0] + "\nAll amounts are in thousands.":                                 true,
		}},
		"constant remark": {[]string{remarks[0], remarks[0]}, map[string]bool{note + "lift with two straps only": true}},
		"code": {[]string{"Trace: 51e07a22-9c1d-4e55", "Trace: 7b3f9d10-22a4-41c8"}, map[string]bool{
			"Trace: 90c4e1d7-fade-4cafe2":            false,
			"Trace: 90c4e1d7-22a4-41c8 2nd-reminder": true,
		}},
		"label": {[]string{levy, ""}, map[string]bool{
			strings.Replace(levy, "Northern", "Southern", 1):                      true,
			strings.Replace(levy, "included", "excluded", 1):                      true,
			strings.NewReplacer("Northern", "Southern", " 4", "-4").Replace(levy): true,
		}},
	} {
		r := newReplay(t, billSchema)
		for n, text := range append([]string{""}, c.examples...) {
			r.teach(bill(n, doc.FromText, "$", text), Answer{})
		}
		for text, want := range c.isDoubt {
			if got := r.read(bill(3, doc.FromText, "$", text)); got.HasGeneralDoubt() != want {
				t.Errorf("%s, %q: doubts %v", name, text, got.Doubts)
			}
		}
	}
}

func TestRead_RefusalInAnEntryIsADoubt(t *testing.T) {
	withRemark := func(n int, text string) document {
		return bulletin(n, "Warden:.*", "Warden:         "+[]string{"Ann Cole", "Bob Dunn"}[n%2]+"\nRemarks:        "+text)
	}
	teach := func(remarks ...string) *replay {
		r := newReplay(t, bulletinSchema)
		for n, text := range remarks {
			r.teach(withRemark(n, text), reviewed)
		}
		return r
	}
	const usual = "Stored in a dry place"
	same, different := teach(usual, usual), teach(usual, "Lid was badly scratched")
	for text, want := range map[string]bool{usual: false, "Do not use": true, "Failed on retest": true} {
		d := withRemark(3, text)
		if got := [2]bool{same.read(d).HasGeneralDoubt(), different.read(d).HasGeneralDoubt()}; got != [2]bool{want, want} {
			t.Errorf("%q: doubts after equal and after different remarks: %v, want %v", text, got, want)
		}
	}
}
