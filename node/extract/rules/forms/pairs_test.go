package forms_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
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
