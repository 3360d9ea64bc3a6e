package coverage_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/coverage"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// checkScan returns the quotes of the findings about table, on a page whose handwritten words begin with "~".
func checkScan(text, table string) string {
	pages := fixturetest.Pages(text).Pages
	for i := range pages[0].Words {
		w := &pages[0].Words[i]
		w.Text, w.Handwritten = strings.CutPrefix(w.Text, "~")
	}
	report := coverage.NewDocument(pages).Check(doc.FieldSpec{Name: spec.Name, Type: doc.Table, Columns: spec.Columns[:2]},
		placeTable(pages[0], table), nil)
	var quotes []string
	for _, f := range append(report.Rows, report.Words...) {
		quotes = append(quotes, f.Text)
	}
	return strings.Join(quotes, "; ")
}

func TestUnalignedRowsOfTwoCellsAreReported(t *testing.T) {
	const head = "Article                   Stock\n\n\nBracket                   112\n\n\n"
	for name, c := range map[string]struct{ rest, want string }{
		"handwritten text":   {"   ~Hingeplate            140\n\n\nValve                     195", "Hingeplate 140; Valve 195"},
		"the last row":       {"   ~Hingeplate            140", "Hingeplate 140"},
		"a misread figure":   {"Hinge                       ~lUO", "Hinge lUO"},
		"undetected writing": {"   Hingeplate             140\n\n\nValve                     195", "Hingeplate 140; Valve 195"},
		"a total":            {"Total                       ~447", ""},
		"a labelled value":   {"Counted:                    ~3.5.", ""},
		"a distant note":     {"\n\n\n   ~Hingeplate            140", ""},
	} {
		if got := checkScan(head+c.rest, "Bracket,112"); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestRestOfHandwrittenCellIsReported(t *testing.T) {
	const page = `
Article                                 Stock
Bracket                                 112
Hinge                                   140
ROW
Gasket                                  163
Washer                                  171`
	for row, want := range map[string]string{
		"~Valve    ~seat                         195":         "seat",
		"Valve     ~seat                         195":         "seat",
		"~Valve    seat                          195":         "seat",
		"Valve                                   195   ~okay": "",
	} {
		got := checkScan(strings.Replace(page, "ROW", row, 1), "Bracket,112;Hinge,140;Valve,195;Gasket,163;Washer,171")
		if got != want {
			t.Errorf("%s: got %q, want %q", row, got, want)
		}
	}
}
