package list

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office"
)

// parseWorkbook returns a table for each visible, non-empty sheet of an .xlsx or .ods workbook.
func (s *sheetSet) parseWorkbook(b []byte) ([]table, error) {
	z, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		return nil, damagedWorkbookError()
	}
	switch office.Recognise(z) {
	case office.Xlsx:
		return s.parseXLSX(z)
	case office.Ods:
		return s.collectRows("content.xml", func(visit office.RowVisitor) error { return office.ReadODSRows(z, visit) })
	default:
		return nil, doc.Errorf(doc.Invalid, "this is not an Excel workbook: save the list as .xlsx or CSV and import that")
	}
}

// parseXLSX returns a table for each visible, non-empty sheet of an .xlsx workbook.
func (s *sheetSet) parseXLSX(z *zip.Reader) ([]table, error) {
	maxText := office.MaxUnpacked
	if s.firstOnly {
		maxText = MaxBytes
	}
	book, err := office.OpenWorkbook(z, maxText)
	if err != nil {
		return nil, s.convertError("xl/", err)
	}
	return s.readSheets(book)
}

// parseXLS returns a table for each visible, non-empty sheet of an .xls workbook. name is used in errors.
func (s *sheetSet) parseXLS(name string, b []byte) ([]table, error) {
	book, err := office.OpenXLS(bytes.NewReader(b), int64(len(b)))
	switch {
	case errors.Is(err, office.ErrOldXLS), errors.Is(err, office.ErrLocked):
		return nil, doc.Errorf(doc.Invalid, "%s is in an old Excel format or is password-protected: save it as .xlsx or CSV without a password", name)
	case err != nil:
		return nil, s.convertError(name, err)
	}
	return s.readSheets(book)
}

// readSheets returns a table for each visible, non-empty sheet of book.
func (s *sheetSet) readSheets(book *office.Workbook) ([]table, error) {
	const minScannedBytes = 64 << 20 // the cells of a smaller sheet need little memory
	s.uses1904 = book.Uses1904()
	for _, source := range book.Sheets {
		sheet := s.addSheet(cmp.Or(source.Name, "1"))
		if s.firstOnly && !s.isSkipped(sheet) {
			if err := checkCounts(book.CountFilled(source, minScannedBytes)); err != nil {
				return nil, err
			}
		}
		var limitErr error
		merges, err := book.Lines(source, func(l office.Line) error {
			limitErr = s.addRow(sheet, convertSheetRow(l))
			return limitErr
		})
		if errors.Is(limitErr, errSheetSkipped) {
			continue
		} else if err != nil {
			return nil, s.convertError(source.Name, cmp.Or(limitErr, err))
		}
		s.tables[sheet].applyMerges(merges)
	}
	return s.filledTables(), nil
}

// collectRows returns a table for each non-empty sheet that read visits. name is used in errors.
func (s *sheetSet) collectRows(name string, read func(office.RowVisitor) error) ([]table, error) {
	var limitErr error
	err := read(func(sheet int, name string, l office.Line) error {
		for len(s.tables) <= sheet {
			s.addSheet("")
		}
		s.tables[sheet].sheet = cmp.Or(name, "1")
		if err := s.addRow(sheet, convertSheetRow(l)); !errors.Is(err, errSheetSkipped) {
			limitErr = err
		}
		return limitErr
	})
	if err != nil {
		return nil, s.convertError(name, cmp.Or(limitErr, err))
	}
	return s.filledTables(), nil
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

// convertError converts an error from reading the named part of a workbook into an error for the user.
func (s *sheetSet) convertError(part string, err error) error {
	if errors.Is(err, office.ErrLocked) {
		return doc.Errorf(doc.Invalid, "the workbook is password-protected: save it without a password and import that")
	}
	if errors.Is(err, office.ErrLarge) && s.firstOnly {
		return TooMuchTextError()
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
		switch {
		case v.Failed || v.LacksResult():
			r.failed = append(r.failed, v.Column)
		case v.Text == "":
		case v.IsNumber:
			r.setValue(v, formatNumberCell(v))
			if v.Format != "" || v.Number != math.Trunc(v.Number) {
				r.formatted = append(r.formatted, formattedNumber{v.Column, v.Number, v.Format})
			}
		default:
			r.setValue(v, v.Text)
		}
		r.setRowsBelow(v.Column, v.RowsBelow)
	}
	return r
}

// setValue stores the cell v. text is its own text, or that of its number.
func (r *row) setValue(v office.Value, text string) {
	isPartlyStruck := false
	for _, isStruck := range v.Parts() {
		isPartlyStruck = isPartlyStruck || isStruck
	}
	if !isPartlyStruck {
		r.setCell(v.Column, normaliseCell(text))
		return
	}
	parts := &cellText{}
	for part, isStruck := range v.Parts() {
		parts.write(part, isStruck)
	}
	if v.IsNumber {
		parts = parts.withText(text)
	}
	r.setText(v.Column, parts)
}

// spreadsheetPrecision is the number of significant digits that a spreadsheet stores.
const spreadsheetPrecision = 15

// formatNumberCell returns a numeric cell with all its digits, however the sheet displays it, and with the leading
// zeros of its number format: a postcode displayed with five digits has five.
func formatNumberCell(v office.Value) string {
	out := office.FormatDecimal(v.Number)
	switch {
	case len(out) > spreadsheetPrecision && !strings.Contains(out, "."):
		return strconv.FormatFloat(v.Number, 'E', -1, 64) // further digits were lost; see truncatedNumber
	case len(v.Format) > len(out) && strings.Trim(v.Format, "0") == "" && v.Number >= 0:
		return v.Format[len(out):] + out
	}
	return out
}
