package fields_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/find/fields"
	"github.com/recto-edge/recto/internal/extract/learned/induction"
	"github.com/recto-edge/recto/internal/extract/learned/lesson"
	"github.com/recto-edge/recto/internal/extract/papertest"
	"github.com/recto-edge/recto/node/doc"
)

func TestExtract_DoubtsANumberThatBeginsALongerText(t *testing.T) {
	t.Parallel()
	docType := doc.Type{Name: "slip", Fields: []doc.FieldSpec{{Name: "entry", Type: doc.Number, Labels: []string{"Entry"}}}}
	for entry, want := range map[string]bool{
		"12 Dock Road": true, "12 rue Victor Hugo": true, "12 Broadway": true, "12 Dock Road, Leeds": true,
		"12": false, "12 kg": false, "12 kg net": false, "GBP 1,450.00": false,
	} {
		words := papertest.Pages("Slip\n\nEntry:   " + entry + "\nDriver:   Ines Marlowe")
		fs := fields.Extract(words, docType, lesson.Knowledge{}, nil).Fields
		if isDoubted := len(fs) == 0 || accept.Has(fs[0], accept.Inexact); isDoubted != want {
			t.Errorf("%q gives %+v", entry, fs)
		}
	}
}

func TestExtract_ReadsAFieldAtItsPlace(t *testing.T) {
	t.Parallel()
	report := func(depot string) doc.Reading {
		return papertest.Pages("Vehicle inspection report\n\n" + depot + "\n\nReport no:   VR-520\nDriver:   Ines Marlowe\n\nKeep this form.")
	}
	clicked := report("Eastfield")
	at := slices.IndexFunc(clicked.Pages[0].Words, func(w doc.Word) bool { return w.Text == "Eastfield" })
	depot := doc.FieldSpec{Name: "depot", Type: doc.Text}
	invoice := papertest.Type(t, "invoice")
	invoice.Fields = append(slices.Clone(invoice.Fields), depot)
	for _, docType := range []doc.Type{{Name: "inspection", Fields: []doc.FieldSpec{depot}}, invoice} {
		docType.Places = []doc.FieldPlace{{Field: "depot", Document: "a", Page: 1, Box: clicked.Pages[0].Words[at].Box}}
		known := lesson.Knowledge{Memory: lesson.WithPlaces(nil, []*induction.Example{fields.LearnPlaces(docType, "a", clicked)})}
		read := func(words doc.Reading) doc.Field {
			return papertest.Field(accept.Decide(docType, fields.Extract(words, docType, known, nil).Fields), "depot")
		}
		if f := read(report("Northgate")); f.Value != "Northgate" || f.Accepted {
			t.Errorf("%s: the same layout gives %+v", docType.Name, f)
		}
		if f := read(papertest.Pages("Lease agreement\n\nBaker Ltd\n\nRent:   1,850.00")); f.Value != "" {
			t.Errorf("%s: another layout gives %+v", docType.Name, f)
		}
	}
}
