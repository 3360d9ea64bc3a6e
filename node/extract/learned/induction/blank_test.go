package induction

import (
	"fmt"
	"testing"
)

func TestRead_BlankEntryNeverGetsTheNextLabel(t *testing.T) {
	remarks := []string{"Interior needs cleaning.", "Book a follow-up visit.", "Spare key is missing.", "", ""}
	for name, format := range map[string]string{
		"rows":           "Job card:     J-%d\nRemarks:      %s\nInspector:    G. Hartnell",
		"single spaces":  "Job card: J-%d\nRemarks: %s\nInspector: G. Hartnell",
		"without colons": "Job card      J-%d\nRemarks       %s\nInspector     G. Hartnell",
		"one row":        "Job card:     J-%d\nRemarks:      %-30sChecked by:   G. Hartnell",
		"one row inline": "Job card: J-%d\nRemarks: %-30sChecked by: G. Hartnell",
		"below":          "Job card:\nJ-%d\nRemarks:\n%s\nChecked by:\nG. Hartnell",
		"varying entry":  "Remarks: %[2]s\nJob card: J-%[1]d\nInspector: G. Hartnell",
		"last entry":     "Job card:     J-%d\nRemarks:      %s",
	} {
		filledIn := func(n int, remark string) document {
			return generated(formSeries{write: func(f *form) any {
				if f.line("%s", fmt.Sprintf(format, 500+17*n, remark)); remark == "" {
					return nil
				}
				return remark
			}}.document(n))
		}
		r := formSeries{schema: textSchema}.replay(t)
		for n, remark := range remarks {
			r.teach(filledIn(n, remark), reviewed)
			v := r.read(filledIn(9, "")).Values["v"]
			if len(v.Fields) > 0 || (v.State == Verified) != (n == len(remarks)-1) { // two blank examples verify the next blank
				t.Errorf("%s, after %d examples: got %q with the doubts %v", name, n+1, listValues(v.Fields), v.Doubts)
			}
		}
		d := filledIn(9, "Tyres are worn out.")
		if wrong := r.differences(d, r.read(d)); wrong != nil {
			t.Errorf("%s: %v", name, wrong)
		}
	}
}
