package list

import (
	"archive/zip"
	"bytes"
	"errors"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/flow"
)

// tablesOf reads the sheets of a workbook that are shown.
func tablesOf(b []byte) (out []table, err error) {
	z, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		return nil, doc.Errorf(doc.Invalid, "the workbook is damaged or was not copied whole: open it, save it again as .xlsx and import that")
	}
	if flow.Recognise(z) != flow.Xlsx {
		return nil, doc.Errorf(doc.Invalid, "this is not an Excel workbook: save the list as .xlsx or CSV and import that")
	}
	book, err := flow.OpenWorkbook(z, tidy)
	if err != nil {
		return nil, unreadable("xl/", err)
	}
	for _, s := range book.Sheets {
		t := table{sheet: s.Name}
		_, err := book.Lines(s, func(l flow.Line) error {
			if t.rows = append(t.rows, rowOf(l)); len(t.rows) > maxRows+1 { // the headings are one of them
				return flow.ErrLarge
			}
			return nil
		})
		switch {
		case len(t.rows) > maxRows+1:
			return nil, tooMany()
		case err != nil:
			return nil, unreadable(s.Name, err)
		case len(t.rows) > 0:
			out = append(out, t)
		}
	}
	return out, nil
}

func unreadable(where string, err error) error {
	if errors.Is(err, flow.ErrLarge) {
		return doc.Errorf(doc.TooLarge, "the workbook holds more than %d MB: leave out sheets that are no list of suppliers", flow.MaxUnpacked>>20)
	}
	return doc.Errorf(doc.Invalid, "the workbook is damaged in %s: open it, save it again and import that: %w", where, err)
}

func rowOf(l flow.Line) row {
	r := row{line: l.Number, hidden: l.Hidden}
	for _, v := range l.Values {
		if v.Text == "" || v.Failed || v.Column >= maxColumns {
			continue
		}
		r.cells = append(r.cells, make([]string, max(0, v.Column+1-len(r.cells)))...)
		if r.cells[v.Column] = v.Text; v.IsNumber {
			r.cells[v.Column] = digitsOf(v)
		}
	}
	return r
}

// exact is how many digits a spreadsheet keeps of a number.
const exact = 15

// digitsOf gives a number with all its digits, however the sheet shows it, and with the zeros that its format puts before it: a
// postcode that is shown with five digits has five.
func digitsOf(v flow.Value) string {
	out := strconv.FormatFloat(v.Number, 'f', -1, 64)
	switch {
	case len(out) > exact && !strings.Contains(out, "."):
		return strconv.FormatFloat(v.Number, 'E', -1, 64) // what follows was lost: see cutShort
	case len(v.Format) > len(out) && strings.Trim(v.Format, "0") == "":
		return v.Format[len(out):] + out
	}
	return out
}
