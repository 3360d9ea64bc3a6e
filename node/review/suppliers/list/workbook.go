package list

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office"
)

// parseWorkbook returns a table for each visible, non-empty sheet of an .xlsx or .ods workbook.
func parseWorkbook(b []byte) ([]table, error) {
	z, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		return nil, damagedWorkbookError()
	}
	switch office.Recognise(z) {
	case office.Xlsx:
		return parseXLSX(z)
	case office.Ods:
		return collectRows("content.xml", func(visit office.RowVisitor) error { return office.ReadODSRows(z, visit) })
	default:
		return nil, doc.Errorf(doc.Invalid, "this is not an Excel workbook: save the list as .xlsx or CSV and import that")
	}
}

// parseXLSX returns a table for each visible, non-empty sheet of an .xlsx workbook.
func parseXLSX(z *zip.Reader) ([]table, error) {
	book, err := office.OpenWorkbook(z)
	if err != nil {
		return nil, workbookError("xl/", err)
	}
	return readSheets(book)
}

// parseXLS returns a table for each visible, non-empty sheet of an .xls workbook. name is used in errors.
func parseXLS(name string, b []byte) ([]table, error) {
	book, err := office.OpenXLS(bytes.NewReader(b), int64(len(b)))
	switch {
	case errors.Is(err, office.ErrOldXLS), errors.Is(err, office.ErrLocked):
		return nil, doc.Errorf(doc.Invalid, "%s is in an old Excel format or is password-protected: save it as .xlsx or CSV without a password", name)
	case err != nil:
		return nil, workbookError(name, err)
	}
	return readSheets(book)
}

// readSheets returns a table for each visible, non-empty sheet of book.
func readSheets(book *office.Workbook) ([]table, error) {
	sheets := sheetSet{uses1904: book.Uses1904()}
	for _, s := range book.Sheets {
		sheet := sheets.addSheet(cmp.Or(s.Name, "1"))
		var limitErr error
		merges, err := book.Lines(s, func(l office.Line) error {
			limitErr = sheets.addRow(sheet, convertSheetRow(l))
			return limitErr
		})
		if err != nil {
			return nil, workbookError(s.Name, cmp.Or(limitErr, err))
		}
		sheets.tables[sheet].applyMerges(merges)
	}
	return sheets.filledTables(), nil
}

// collectRows returns a table for each non-empty sheet that read visits. name is used in errors.
func collectRows(name string, read func(office.RowVisitor) error) ([]table, error) {
	var sheets sheetSet
	var limitErr error
	err := read(func(sheet int, name string, l office.Line) error {
		for len(sheets.tables) <= sheet {
			sheets.addSheet("")
		}
		sheets.tables[sheet].sheet = cmp.Or(name, "1")
		limitErr = sheets.addRow(sheet, convertSheetRow(l))
		return limitErr
	})
	if err != nil {
		return nil, workbookError(name, cmp.Or(limitErr, err))
	}
	return sheets.filledTables(), nil
}

// applyMerges empties the cells that merged ranges cover, and records how far the other cells extend.
func (t *table) applyMerges(merges *office.Merges) {
	slices.SortStableFunc(t.rows, func(a, b row) int { return a.line - b.line })
	for i := range t.rows {
		r := &t.rows[i]
		for k := range r.cells {
			if r.cells[k] != "" && merges.Covers(r.line, k) {
				r.cells[k] = ""
				delete(r.struck, k)
			}
			r.setRowsBelow(k, merges.RowsBelow(r.line, k))
		}
		r.cells = r.cells[:r.trimmedLen()]
	}
	t.rows = slices.DeleteFunc(t.rows, func(r row) bool { return len(r.cells) == 0 })
}

// damagedWorkbookError returns the error for a workbook that ends early or cannot be opened.
func damagedWorkbookError() error {
	return doc.Errorf(doc.Invalid, "the workbook is damaged or incomplete: open it, save it again as .xlsx and import that")
}

// memorySize returns the approximate number of bytes that r occupies if its cells share no text.
func (r row) memorySize() int {
	const rowBytes, cellBytes, entryBytes = 56, 16, 64
	size := rowBytes + entryBytes*(len(r.struck)+len(r.rowsBelow)) + cellBytes*(len(r.failed)+2*len(r.formatted))
	for _, c := range r.cells {
		size += cellBytes + len(c)
	}
	return size
}

// workbookError converts an error from reading the named part of a workbook into an error for the user.
func workbookError(part string, err error) error {
	if errors.Is(err, office.ErrLocked) {
		return doc.Errorf(doc.Invalid, "the workbook is password-protected: save it without a password and import that")
	}
	if errors.Is(err, office.ErrLarge) {
		return doc.Errorf(doc.TooLarge, "the workbook holds more than %d MB: remove the sheets that are not part of the list", office.MaxUnpacked>>20)
	}
	if doc.CodeOf(err) == doc.TooLarge {
		return err
	}
	return doc.Errorf(doc.Invalid, "the workbook is damaged in %s: open it, save it again and import that: %w", part, err)
}

// convertSheetRow converts a workbook row to a row of text cells. Cells with errors stay empty.
func convertSheetRow(l office.Line) row {
	r := row{line: l.Number, hidden: l.Hidden}
	for _, v := range l.Values {
		var text cellText
		for part, isStruck := range v.Parts() {
			text.write(part, isStruck)
		}
		switch {
		case v.Failed || v.LacksResult():
			r.failed = append(r.failed, v.Column)
		case v.Text == "":
		case v.IsNumber:
			r.setText(v.Column, text.withText(formatNumberCell(v)))
			if v.Format != "" {
				r.formatted = append(r.formatted, formattedNumber{v.Column, v.Number, v.Format})
			}
		default:
			r.setText(v.Column, &text)
		}
		r.setRowsBelow(v.Column, v.RowsBelow)
	}
	return r
}

// spreadsheetPrecision is the number of significant digits that a spreadsheet stores.
const spreadsheetPrecision = 15

// formatNumberCell returns a numeric cell with all its digits, however the sheet displays it, and with the leading
// zeros of its number format: a postcode displayed with five digits has five.
func formatNumberCell(v office.Value) string {
	out := strconv.FormatFloat(v.Number, 'f', -1, 64)
	switch {
	case len(out) > spreadsheetPrecision && !strings.Contains(out, "."):
		return strconv.FormatFloat(v.Number, 'E', -1, 64) // further digits were lost; see truncatedNumber
	case len(v.Format) > len(out) && strings.Trim(v.Format, "0") == "":
		return v.Format[len(out):] + out
	}
	return out
}
