package export

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/parquet-go/parquet-go"

	"github.com/recto-edge/recto/node/doc"
)

// RowFilter reports whether a row stays in a file. It is called for each row in order. first is the text of the row's
// first column, which is the document's ID unless the file has a template.
type RowFilter func(first string) bool

// FilterRows returns a file that this package has written with the layout l, at any time, without
// the rows that keep rejects. The other rows keep their values.
func FilterRows(file []byte, l Layout, keep RowFilter) ([]byte, error) {
	switch l.Format {
	case doc.ExportCSV:
		return filterCSV(file, l, keep), nil
	case doc.ExportLines:
		return filterJSONL(file, keep)
	case doc.ExportParquet:
		return filterParquet(file, keep)
	case doc.ExportXLSX:
		return filterXLSX(file, keep)
	}
	return nil, fmt.Errorf("unknown format %q", l.Format)
}

// filterCSV does not use a csv.Reader, which skips the row of a single empty value.
func filterCSV(file []byte, l Layout, keep RowFilter) (out []byte) {
	if rest, found := bytes.CutPrefix(file, []byte("\uFEFF")); found && l.BOM {
		out, file = []byte("\uFEFF"), rest
	}
	start, isQuoted, isHeading := 0, false, !l.NoHeadings
	for i, c := range file {
		if isQuoted = isQuoted != (c == '"'); c != '\n' || isQuoted {
			continue
		}
		row := file[start : i+1]
		if isHeading || keep(string(row[:bytes.IndexAny(row, ",\n")])) {
			out = append(out, row...)
		}
		start, isHeading = i+1, false
	}
	return out
}

func filterJSONL(file []byte, keep RowFilter) (out []byte, err error) {
	for line := range bytes.Lines(file) {
		var members map[string]json.RawMessage // a struct would also match a field named Document
		if err := json.Unmarshal(line, &members); err != nil {
			return nil, err
		}
		if keep(string(bytes.Trim(members["document"], `"`))) {
			out = append(out, line...)
		}
	}
	return out, nil
}

func filterParquet(file []byte, keep RowFilter) ([]byte, error) {
	in, err := parquet.OpenFile(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	w := newParquetFile(&out, in.Schema())
	for _, group := range in.RowGroups() {
		rows := group.Rows()
		if err := errors.Join(copyParquetRows(w, rows, keep), rows.Close(), w.Flush()); err != nil {
			return nil, err
		}
	}
	err = w.Close()
	return out.Bytes(), err
}

func copyParquetRows(to parquet.RowWriter, from parquet.RowReader, keep RowFilter) error {
	for row := make([]parquet.Row, 1); ; {
		n, readErr := from.ReadRows(row)
		if n > 0 && keep(row[0][0].String()) {
			if _, err := to.WriteRows([]parquet.Row{row[0].Clone()}); err != nil {
				return err
			}
		}
		if errors.Is(readErr, io.EOF) {
			return nil
		}
		if readErr != nil {
			return readErr
		}
	}
}
