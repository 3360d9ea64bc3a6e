package find

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/read/patchcode"
)

// maxOpen bounds the fields reported for a type with open keys, so that a book
// does not become a record of megabytes.
const maxOpen = 1000

// Limits of the cells in a document's tables that its type does not define, and of their text.
const maxOpenCells, maxOpenCellBytes = 5000, 500_000

// limitOpenValues returns fs without the fields and rows beyond the limits, and adds to warnings if there are any.
func limitOpenValues(t doc.Type, fs []doc.Field, warnings []doc.Warning) (kept []doc.Field, _ []doc.Warning) {
	if len(fs) > maxOpen {
		fs, warnings = fs[:maxOpen], append(warnings, doc.NewWarning(doc.WarnValuesTruncated, maxOpen, len(fs)))
	}
	cells, keptCells, size := 0, 0, 0
	for _, f := range fs {
		if _, isDefined := t.Field(f.Name); isDefined || len(f.Rows) == 0 {
			kept = append(kept, f)
			continue
		}
		rows := 0
		for _, row := range f.Rows {
			for _, cell := range row {
				size += len(cell.Value)
			}
			if cells += len(row); cells <= maxOpenCells && size <= maxOpenCellBytes {
				rows, keptCells = rows+1, cells
			}
		}
		if f.Rows = f.Rows[:rows]; rows > 0 {
			kept = append(kept, f)
		}
	}
	if cells > keptCells {
		warnings = append(warnings, doc.NewWarning(doc.WarnValuesTruncated, keptCells, cells))
	}
	return kept, warnings
}

// open gives what exact sources say beside the fields of the type: form fields
// and barcodes. Pairs of key and value come with the picked fields.
func open(reading doc.Reading, f read.Facts, known []doc.Field) []doc.Field {
	out := slices.Concat(f.Form, f.Codes)
	for _, p := range reading.Pages {
		for _, s := range p.Symbols {
			if !strings.HasPrefix(s.Format, patchcode.PatchFormat) { // those are bars for the scanner, without content
				out = append(out, doc.Field{
					Name: "barcode", Value: s.Text, Raw: s.Text, Type: doc.Text, Confidence: sureCode(s.Format), Page: p.Number, Box: &s.Box,
					Source: doc.FromBarcode, Method: s.Format,
				})
				accept.Check(&out[len(out)-1], "decoded", true)
			}
		}
	}
	taken := map[string]bool{}
	for _, k := range known {
		taken[k.Name] = true
	}
	return slices.DeleteFunc(out, func(x doc.Field) bool { return taken[x.Name] })
}

// sureBars is the confidence in a bar code. It is too low for acceptance, because one misreading in ten passes a single
// check digit.
const sureBars = 0.95

// sureCode is the confidence in a decoded code: matrix codes carry enough error
// correction to be certain, bars have one check digit or none.
func sureCode(format string) float64 {
	for _, matrix := range []string{"qr", "data_matrix", "aztec", "pdf417", "pdf_417", "maxicode"} {
		if strings.Contains(format, matrix) {
			return 1
		}
	}
	return sureBars
}
