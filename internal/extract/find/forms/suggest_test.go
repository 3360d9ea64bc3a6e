package forms_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/internal/extract/find/fields"
	"github.com/recto-edge/recto/internal/extract/find/forms"
	"github.com/recto-edge/recto/node/doc"
)

// textLine is a line of a fixture: its distance from the previous line, its font size, and its cells separated by "|".
type textLine struct {
	gap, size int
	cells     string
}

func typeset(lines ...textLine) doc.Reading {
	page, y := doc.Page{Number: 1, Width: 1600, Height: 2260, Source: doc.FromText}, 100
	for n, l := range lines {
		y += l.gap
		for column, cell := range strings.Split(l.cells, "|") {
			x := 100 + 460*column
			for _, text := range strings.Fields(cell) {
				width, height := len([]rune(text))*l.size/2, l.size
				if strings.ContainsAny(text, "gjpqy") {
					height += l.size / 4
				}
				page.Words = append(page.Words, doc.Word{Text: text, Line: n, Confidence: 1, Box: doc.Box{x, y, x + width, y + height}})
				x += width + l.size/3
			}
		}
		y += l.size
	}
	return doc.Reading{Pages: []doc.Page{page}}
}

func boxedForm() doc.Reading {
	return typeset(
		textLine{0, 48, "Meridian Instruments"}, textLine{18, 22, "12 Foundry Lane, Leeds LS9 8AB"}, textLine{60, 40, "Calibration Certificate"},
		textLine{60, 17, "Certificate number|Date of calibration|Customer"}, textLine{14, 22, "CC-0412|14 October 2026|Oakfield Dairies"},
		textLine{60, 17, "Instrument|Serial number|Calibrated by"}, textLine{14, 22, "Precision reference|SN-88213|Helen Marsh"}, textLine{10, 22, "transmitter"},
	)
}

// The suggested type has the printed labels as its fields, and extracts their whole values.
func TestSuggestType(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		page  doc.Reading
		title string
		want  []string
	}{
		"labels above values, below a larger letterhead": {boxedForm(), "Calibration Certificate", []string{
			"Certificate number (identifier): CC-0412", "Date of calibration (date): 2026-10-14", "Customer (text): Oakfield Dairies",
			"Instrument (text): Precision reference transmitter", "Serial number (identifier): SN-88213", "Calibrated by (text): Helen Marsh",
		}},
		"a header row in the font of its values": {typeset(
			textLine{0, 40, "Parking Permit"}, textLine{60, 22, "Valid from|Zone|Holder"}, textLine{16, 22, "1 February 2027|North|Jonas Lind"},
		), "Parking Permit", []string{"Valid from (date): 2027-02-01", "Zone (text): North", "Holder (text): Jonas Lind"}},
		"wrapped labels and values": {typeset(
			textLine{0, 40, "Permit to Work"}, textLine{60, 22, "Permit number|PW-5521"},
			textLine{34, 22, "Contractor|Hartley Roofing and Cladding"}, textLine{10, 22, "|Contractors Limited"},
			textLine{34, 22, "Person responsible|Dana Fox"}, textLine{10, 22, "for site safety"},
		), "Permit to Work", []string{
			"Permit number (identifier): PW-5521", "Contractor (text): Hartley Roofing and Cladding Contractors Limited",
			"Person responsible for site safety (text): Dana Fox",
		}},
		"a table": {typeset(
			textLine{0, 40, "Guest Folio"}, textLine{60, 22, "Room:|0412"}, textLine{90, 22, "Date|Description|Charges"},
			textLine{24, 22, "2 May 2026|Accommodation|139.00"}, textLine{24, 22, "3 May 2026|Restaurant|24.50"},
		), "Guest Folio", []string{"Room (identifier): 0412", "Line items (table): 2 rows"}},
		"a logo, and a table without a header": {typeset(
			textLine{0, 60, "VIRIDIS"}, textLine{60, 26, "Certificate of Analysis 2026"}, textLine{60, 22, "Batch: 17|Grade: A"},
			textLine{90, 22, "Lead|0.12|0.50"}, textLine{24, 22, "Zinc|1.40|5.00"}, textLine{24, 22, "Iron|0.30|2.00"},
		), "Certificate of Analysis", []string{"Batch (number): 17", "Grade (text): A"}},
		"figures far below their headings, and a row of empty boxes": {typeset(
			textLine{0, 40, "Contract Note"}, textLine{60, 22, "Note no.|Trade date"}, textLine{34, 22, "A-11184165|26/05/2021"},
			textLine{90, 22, "|Agent|Custodian"},
		), "Contract Note", []string{"Note no. (identifier): A-11184165", "Trade date (date): 2021-05-26"}},
		"colons that stand apart": {typeset(
			textLine{0, 40, "Test Request"}, textLine{60, 22, "Project no.|:|100"}, textLine{14, 22, "Site|: North Quay"}, textLine{14, 22, "Welds|:|12"},
		), "Test Request", []string{"Project no. (identifier): 100", "Site (text): North Quay", "Welds (number): 12"}},
		"a number sign": {typeset(
			textLine{0, 40, "Calibration Sheet"}, textLine{60, 22, "SR #:|1005502506"}, textLine{34, 22, "Load #:|12.5"},
		), "Calibration Sheet", []string{"SR # (identifier): 1005502506", "Load # (number): 12.5"}},
		"an empty document": {},
	} {
		suggested := forms.SuggestType(c.page)
		suggested.Name = "own"
		nameFields(suggested.Fields)
		var got []string
		result := doc.Result{Fields: fields.Pick(c.page, suggested)}
		for _, spec := range suggested.Fields {
			var text string
			if f := result.Field(spec.Name); f != nil && spec.Type == doc.Table {
				text = fmt.Sprintf("%d rows", len(f.Rows))
			} else if f != nil {
				text = f.Value
			}
			got = append(got, fmt.Sprintf("%s (%s): %s", spec.Title, spec.Type, text))
		}
		if suggested.Title != c.title || !slices.Equal(got, c.want) {
			t.Errorf("%s: %q with %q, want %q with %q", name, suggested.Title, got, c.title, c.want)
		}
	}
}

func nameFields(specs []doc.FieldSpec) {
	for i := range specs {
		specs[i].Name = strings.ToLower(strings.ReplaceAll(specs[i].Title, " ", "_"))
		nameFields(specs[i].Columns)
	}
}

// A document of unknown type does not pair a label with the label beside it.
func TestKeyValues_LabelsAboveValues(t *testing.T) {
	t.Parallel()
	result := doc.Result{Fields: fields.Pick(boxedForm(), doc.Type{Name: "generic", OpenKeys: true})}
	for name, want := range map[string]string{"certificate_number": "CC-0412", "customer": "Oakfield Dairies", "instrument": "Precision reference transmitter"} {
		if f := result.Field(name); f == nil || f.Value != want {
			t.Errorf("%s is %+v, want %q", name, f, want)
		}
	}
}
