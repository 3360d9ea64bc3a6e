package extract

import (
	"fmt"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/classify"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func assayPage(n int, field, cell, otherCell string) doc.Reading {
	return printedFrom(doc.FromText, fmt.Sprintf("Harbour Laboratory\nAssay certificate\n\n%-28sWH-10%d\n%-28s%s\n\n%-28s%s\n%-28s%s\n%-28s%s",
		"Certificate code", n, "Result", field, "Sample", "Finding", "North quay", otherCell, "South quay", cell))
}

func assayOffice(t *testing.T, ft doc.FieldType) *office {
	return &office{t: t, types: []doc.Type{{Name: "assay", Title: "Assay certificate", Fields: []doc.FieldSpec{
		{Name: "code", Title: "Certificate code", Type: doc.Identifier}, {Name: "result", Title: "Result", Type: ft},
		{Name: "samples", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "sample", Type: doc.Text}, {Name: "finding", Type: ft}}},
	}}, {Name: classify.Generic, OpenKeys: true}}, knowledge: Known{}}
}

// confirmedAssays returns an office that has approved two certificates, whose values of type ft are printed in format.
func confirmedAssays(t *testing.T, ft doc.FieldType, format string) *office {
	o := assayOffice(t, ft)
	for n := range 2 {
		o.approve(assayPage(n, fmt.Sprintf(format, 13+n), fmt.Sprintf(format, 17+n), fmt.Sprintf(format, 20+n)))
	}
	return o
}

// Three spaces separate two cells.
func TestNewMarksAndWordsBesideANumberHold(t *testing.T) {
	t.Parallel()
	for format, ft := range map[string]doc.FieldType{
		"%d.50 EUR": doc.Money, "%d,50": doc.Money, "%d,5 kg": doc.Number, "%d": doc.Number, "%d,5 %%": doc.Percent,
	} {
		o, plain, other := confirmedAssays(t, ft, format), fmt.Sprintf(format, 25), fmt.Sprintf(format, 31)
		o.wantRoute(plain, assayPage(2, plain, other, other), doc.RouteLocal)
		for _, change := range []string{"%s (void)", "%s Haben", "%s -", "%s   (void)", "%s   CR", "CR %s", "ab %s", "<   %s", "-   %s", "(   %s   )"} {
			if printed := fmt.Sprintf(change, plain); o.read(assayPage(2, printed, other, other)).Route != doc.RouteReview {
				t.Errorf("the field %q finishes after documents with %q", printed, plain)
			}
		}
		for _, change := range []string{"%s (-)", "(%s", "%s)"} {
			if printed := fmt.Sprintf(change, plain); o.read(assayPage(2, other, printed, other)).Route != doc.RouteReview {
				t.Errorf("the cell %q finishes after documents with %q", printed, plain)
			}
		}
	}
}

func TestMarksOfAllConfirmedDocumentsDoNotHold(t *testing.T) {
	t.Parallel()
	for _, format := range []string{"%d.50 EUR net", "-   %d.50", "%d.50   -", "%d.50   paid"} {
		o := assayOffice(t, doc.Money)
		for n := range 2 {
			o.approve(assayPage(n, fmt.Sprintf(format, 13+n), "17.50", "20.50"))
		}
		o.wantRoute(format, assayPage(2, fmt.Sprintf(format, 25), "31.50", "32.50"), doc.RouteLocal)
	}
}

// A second reader or a threshold may accept a value without a confirmed layout, unless the value has failed a check.
func TestSignInACellOfItsOwnFailsACheck(t *testing.T) {
	t.Parallel()
	for _, printed := range []string{"<   25.50", "25.50   CR"} {
		o := confirmedAssays(t, doc.Number, "%d.50")
		f := fixturetest.Field(o.read(assayPage(2, printed, "31.50", "32.50")).Fields, "result")
		if f.Value == "25.5" && len(f.FailedChecks) == 0 {
			t.Errorf("%q: got %+v, want a failed check", printed, f)
		}
	}
}

func TestCellKeepsItsCurrencyAndItsPower(t *testing.T) {
	t.Parallel()
	lastCell := func(r doc.Result) doc.Field {
		cells := slices.Concat(fixturetest.Field(r.Fields, "samples").Rows...)
		if len(cells) != 4 {
			t.Fatalf("got the cells %+v", cells)
		}
		return cells[3]
	}
	if got := lastCell(confirmedAssays(t, doc.Money, "%d.50 EUR").read(assayPage(2, "15.50 EUR", "25.50 USD", "22.50 EUR"))); got.Currency != "USD" {
		t.Errorf("25.50 USD has the currency %q", got.Currency)
	}
	for _, printed := range []string{"2.5 x 10³", "4 x 10⁻²", "1½ cups"} {
		if got := lastCell(confirmedAssays(t, doc.Text, "%d.5 mg/l").read(assayPage(2, "15.5 mg/l", printed, "22.5 mg/l"))); got.Value != printed {
			t.Errorf("%q is read as %q", printed, got.Value)
		}
	}
	if got := lastCell(confirmedAssays(t, doc.Money, "%d,50").read(assayPage(2, "15,50", "25,50 100", "22,50"))); got.Accepted {
		t.Errorf("25,50 100 is accepted as %s", got.Value)
	}
}
