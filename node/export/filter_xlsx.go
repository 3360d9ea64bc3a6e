package export

import (
	"archive/zip"
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"html"
	"io"
	"io/fs"
	"math"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// The markup that xlsxWriter produces. It escapes all text, so no value matches these patterns.
var (
	sheetPart     = regexp.MustCompile(`^xl/worksheets/(sheet\d+-\d+)\.xml$`)
	rowReference  = regexp.MustCompile(`(<row r="|<c r="[A-Z]+)\d+`)
	firstCellText = regexp.MustCompile(`^<row [^>]*><c r="A\d+"[^>]*><is><t[^>]*>([^<]*)`)
	noteMarkup    = regexp.MustCompile(`<comment ref="([A-Z]+)(\d+)"[^>]*><text><t>([^<]*)`)
	sheetFilter   = regexp.MustCompile(`(<autoFilter ref="A1:[A-Z]+)\d+`)
	filterEnd     = regexp.MustCompile(`\d+</definedName>`)
)

// workbookFilter copies a workbook without some of its rows.
type workbookFilter struct {
	in   *zip.Reader
	out  xlsxWriter
	keep RowFilter

	lastRows     []int    // of each copied worksheet
	withoutNotes []string // the worksheets that are left without notes
}

func filterXLSX(file []byte, keep RowFilter) ([]byte, error) {
	in, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	f := workbookFilter{in: in, out: xlsxWriter{out: zip.NewWriter(&out)}, keep: keep}
	for _, part := range in.File { // the two parts that list the worksheets come after them
		switch sheet := sheetPart.FindStringSubmatch(part.Name); {
		case sheet != nil:
			err = f.copySheet(part, sheet[1])
		case !strings.HasPrefix(path.Base(part.Name), "sheet"): // copySheet writes the notes
			err = f.copyPart(part.Name)
		}
		if err != nil {
			return nil, fmt.Errorf("copy %s: %w", part.Name, err)
		}
	}
	err = f.out.out.Close()
	return out.Bytes(), err
}

// copyPart copies a part that belongs to no worksheet, and updates what it states about the worksheets.
func (f *workbookFilter) copyPart(name string) error {
	content, err := fs.ReadFile(f.in, name)
	if err != nil {
		return err
	}
	sheet := 0
	text := filterEnd.ReplaceAllStringFunc(string(content), func(old string) string {
		if sheet++; sheet > len(f.lastRows) {
			return old
		}
		return strconv.Itoa(f.lastRows[sheet-1]) + "</definedName>"
	})
	for _, name := range f.withoutNotes {
		text = strings.Replace(text, notesContentType(name), "", 1)
	}
	return f.out.writeZipEntry(name, text)
}

// readNotes returns the columns that have a note in a worksheet, by row. It keeps the text of the notes for writeNotes.
func (f *workbookFilter) readNotes(sheet string) (map[int][]int, error) {
	content, err := fs.ReadFile(f.in, "xl/notes/"+sheet+".xml")
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	columns := map[int][]int{}
	for _, note := range noteMarkup.FindAllStringSubmatch(string(content), -1) {
		column := 0
		for _, letter := range note[1] {
			column = column*26 + int(letter-'A') + 1
		}
		row, _ := strconv.Atoi(note[2]) // the pattern matches only digits
		columns[row], f.out.style.note = append(columns[row], column-1), html.UnescapeString(note[3])
	}
	return columns, err
}

// copySheet copies the headings and the remaining rows of a worksheet, with their notes, and renumbers the rows.
func (f *workbookFilter) copySheet(part *zip.File, name string) error {
	notedColumns, err := f.readNotes(name)
	if err != nil {
		return err
	}
	in, err := part.Open()
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := f.out.out.Create(part.Name)
	if err != nil {
		return err
	}
	rows := bufio.NewScanner(in)
	rows.Buffer(nil, math.MaxInt32)
	rows.Split(scanRows)
	var notes cellNotes
	written := 0
	for read := 1; rows.Scan(); read++ {
		text := rows.Text()
		switch {
		case !strings.HasSuffix(text, rowEnd): // the end of the worksheet
			if text = sheetFilter.ReplaceAllString(text, "${1}"+strconv.Itoa(written)); len(notes) == 0 {
				text = strings.Replace(text, notesDrawing, "", 1)
			}
		case read > 1 && !f.keep(firstText(text)):
			continue
		default:
			if written++; written != read {
				text = rowReference.ReplaceAllString(text, "${1}"+strconv.Itoa(written))
			}
			for _, column := range notedColumns[read] {
				notes.add(1, written, column)
			}
		}
		if _, err := io.WriteString(out, text); err != nil {
			return err
		}
	}
	f.lastRows = append(f.lastRows, written)
	if len(notes) == 0 {
		f.withoutNotes = append(f.withoutNotes, name)
		return rows.Err()
	}
	return errors.Join(rows.Err(), f.out.writeNotes(name, notes))
}

const rowEnd = "</row>"

// scanRows is a bufio.SplitFunc that splits a worksheet after each row.
func scanRows(data []byte, atEOF bool) (advance int, token []byte, err error) {
	if i := bytes.Index(data, []byte(rowEnd)); i >= 0 {
		return i + len(rowEnd), data[:i+len(rowEnd)], nil
	}
	if atEOF && len(data) > 0 {
		return len(data), data, nil
	}
	return 0, nil, nil
}

// firstText returns the text in the first column of a row, or "" if that column has none.
func firstText(row string) string {
	return slices.Concat(firstCellText.FindStringSubmatch(row), []string{"", ""})[1]
}
