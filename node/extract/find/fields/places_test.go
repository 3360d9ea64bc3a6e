package fields_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

func TestExtract_DoubtsANumberThatBeginsALongerText(t *testing.T) {
	t.Parallel()
	docType := doc.Type{Name: "slip", Fields: []doc.FieldSpec{{Name: "entry", Type: doc.Number, Labels: []string{"Entry"}}}}
	for entry, want := range map[string]bool{
		"12 Dock Road": true, "12 rue Victor Hugo": true, "12 Broadway": true, "12 Dock Road, Leeds": true,
		"12": false, "12 kg": false, "12 kg net": false, "GBP 1,450.00": false,
		"£1,250 per month": false, "28.50 per hour": false, "850,00 € par mois": false, "EUR 99.00 incl. VAT": false, "40 per week": false,
		"99,00 EUR inkl. MwSt.": false, "2.280,00 EUR (3 Monatsmieten)": false,
	} {
		words := fixturetest.Pages("Slip\n\nEntry:   " + entry + "\nDriver:   Ines Marlowe")
		fs := fields.Extract(words, docType, lesson.Knowledge{}, nil).Fields
		if isDoubted := len(fs) == 0 || accept.Has(fs[0], accept.Inexact); isDoubted != want {
			t.Errorf("%q gives %+v", entry, fs)
		}
	}
}

func TestExtract_ReadsAFieldAtItsPlace(t *testing.T) {
	t.Parallel()
	report := func(depot string) doc.Reading {
		return fixturetest.Pages("Vehicle inspection report\n\n" + depot + "\n\nReport no:   VR-520\nDriver:   Ines Marlowe\n\nKeep this form.")
	}
	clicked := report("Eastfield")
	at := slices.IndexFunc(clicked.Pages[0].Words, func(w doc.Word) bool { return w.Text == "Eastfield" })
	depot := doc.FieldSpec{Name: "depot", Type: doc.Text}
	invoice := fixturetest.Type(t, "invoice")
	invoice.Fields = append(slices.Clone(invoice.Fields), depot)
	for _, docType := range []doc.Type{{Name: "inspection", Fields: []doc.FieldSpec{depot}}, invoice} {
		docType.Places = []doc.FieldPlace{{Field: "depot", Document: "a", Page: 1, Box: clicked.Pages[0].Words[at].Box}}
		known := lesson.Knowledge{Memory: lesson.WithPlaces(nil, []*induction.Example{fields.LearnPlaces(docType, "a", clicked)})}
		read := func(words doc.Reading) doc.Field {
			return fixturetest.Field(accept.Decide(docType, fields.Extract(words, docType, known, nil).Fields), "depot")
		}
		if f := read(report("Northgate")); f.Value != "Northgate" || f.Accepted {
			t.Errorf("%s: the same layout gives %+v", docType.Name, f)
		}
		if f := read(fixturetest.Pages("Lease agreement\n\nBaker Ltd\n\nRent:   1,850.00")); f.Value != "" {
			t.Errorf("%s: another layout gives %+v", docType.Name, f)
		}
	}
}

func TestExtract_ReadsAnyTextAtAPlace(t *testing.T) {
	t.Parallel()
	slip := func(lines ...string) doc.Reading {
		return fixturetest.Pages("Hire slip\n\nSlip no:   HS-700\nDeposit:   EUR 50.00\n\n\n" +
			strings.Join(lines, "\n\n\n") + "\n\n\nReturn the goods clean.")
	}
	clicked := slip("Flat 2, 9 Quay Side", "Makita 18 V drill set", "Hall 3 North", "Summer Fair 14 June 2026 Stand A")
	words := clicked.Pages[0].Words
	at := slices.IndexFunc(words, func(w doc.Word) bool { return w.Text == "Hall" })
	docType := doc.Type{Name: "slip", Fields: []doc.FieldSpec{{Name: "place", Type: doc.Text}}}
	docType.Places = []doc.FieldPlace{{Field: "place", Document: "a", Page: 1, Box: words[at].Box.Union(words[at+2].Box)}}
	known := lesson.Knowledge{Memory: lesson.WithPlaces(nil, []*induction.Example{fields.LearnPlaces(docType, "a", clicked)})}
	for _, want := range []string{"Hall 12 East", "Yard 7 West"} {
		other := slip("Unit 14, 220 Mill Lane", "Bosch 36 V saw", want, "Book Fair 15 July 2026 Stand B")
		if f := fixturetest.Field(accept.Decide(docType, fields.Extract(other, docType, known, nil).Fields), "place"); f.Value != want || f.Accepted {
			t.Errorf("%s gives %+v", want, f)
		}
	}
	for name, other := range map[string]doc.Reading{
		"a blank entry":            slip("Unit 14, 220 Mill Lane", "Bosch 36 V saw", "", "Book Fair 15 July 2026 Stand B"),
		"fixed text that moves up": slip("Unit 14, 220 Mill Lane", "Bosch 36 V saw"),
		"a label":                  slip("Unit 14, 220 Mill Lane", "Bosch 36 V saw", "Driver: Tom", "Book Fair 15 July 2026 Stand B"),
	} {
		if f := fixturetest.Field(fields.Extract(other, docType, known, nil).Fields, "place"); f.Value != "" {
			t.Errorf("%s gives %+v", name, f)
		}
	}
}
