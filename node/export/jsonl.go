package export

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// jsonlWriter writes one JSON object per document, with nested tables as arrays of objects. Empty values are
// omitted.
type jsonlWriter struct {
	out    *bufio.Writer
	tables []table
	buf    bytes.Buffer // the object in progress
	inner  int          // index in tables of the JSON array being written; 0 if there is none
}

func newJSONLWriter(w io.Writer, tables []table) *jsonlWriter {
	return &jsonlWriter{out: bufio.NewWriterSize(w, 1<<16), tables: tables}
}

// writeRow writes a row of the table with the given index. A row of table 0 starts a new document's JSON object;
// other rows are appended to an array within that object.
func (l *jsonlWriter) writeRow(tableIndex int, r row) error {
	if tableIndex == 0 {
		if err := l.flushObject(); err != nil {
			return err
		}
		l.buf.WriteByte('{')
		if err := l.writeMembers(l.tables[0].columns, r.values); err != nil {
			return err
		}
		return l.writeUpload(r)
	}
	switch {
	case l.inner == tableIndex:
		l.buf.WriteByte(',')
	case l.inner != 0:
		l.buf.WriteByte(']')
		fallthrough
	default:
		l.buf.WriteString(`,"` + uniqueColumnName(l.tables[tableIndex].name, commonColumns) + `":[`) // table names need no escaping
		l.inner = tableIndex
	}
	l.buf.WriteByte('{')
	err := l.writeMembers(l.tables[tableIndex].columns[1:], r.values[1:]) // omit the document ID: the enclosing object has it
	l.buf.WriteByte('}')
	return err
}

// writeUpload adds the caller's reference and metadata, and the data, to the object of r, which already has a member.
func (l *jsonlWriter) writeUpload(r row) error {
	if r.reference != "" {
		l.buf.WriteByte(',')
		if err := l.writeMembers([]column{{l.freeKey("upload_", "reference"), kindText}}, []string{r.reference}); err != nil {
			return err
		}
	}
	if r.metadata != "" {
		l.buf.WriteString(`,"` + l.freeKey("upload_", "metadata") + `":` + string(r.metadata))
	}
	return l.writeDerived(r.derived)
}

// writeDerived adds the members of m that are not empty.
func (l *jsonlWriter) writeDerived(m doc.DerivedMembers) error {
	if m.Data != nil { // json.Marshal would escape HTML
		l.buf.WriteString(`,"` + l.freeKey("schema_", "data") + `":` + string(m.Data))
	}
	for _, member := range []struct {
		name  string
		value any
		isSet bool
	}{
		{"data_currency", m.DataCurrency, m.DataCurrency != ""},
		{"data_currencies", m.DataCurrencies, len(m.DataCurrencies) > 0},
		{"data_units", m.DataUnits, len(m.DataUnits) > 0},
		{"verdict", m.Verdict, m.Verdict != ""},
		{"payment", m.Payment, m.Payment != nil},
		{"data_problems", m.DataProblems, len(m.DataProblems) > 0},
		{"data_doubts", m.DataDoubts, len(m.DataDoubts) > 0},
		{"data_unchecked", m.DataUnchecked, len(m.DataUnchecked) > 0},
		{"data_statuses", m.DataStatuses, len(m.DataStatuses) > 0},
		{"data_handwritten", m.DataHandwritten, len(m.DataHandwritten) > 0},
	} {
		if !member.isSet {
			continue
		}
		raw, err := json.Marshal(member.value)
		if err != nil {
			return err
		}
		l.buf.WriteString(`,"` + l.freeKey("schema_", member.name) + `":` + string(raw))
	}
	return nil
}

// freeKey returns name, with the prefix if a field or table of the document type has that name.
func (l *jsonlWriter) freeKey(prefix, name string) string {
	for slices.ContainsFunc(l.tables[0].columns, func(c column) bool { return c.name == name }) ||
		slices.ContainsFunc(l.tables[1:], func(t table) bool { return t.name == name }) {
		name = prefix + name
	}
	return name
}

// writeMembers writes the non-empty values as JSON object members.
func (l *jsonlWriter) writeMembers(columns []column, values []string) error {
	first := true
	for i, v := range values {
		if v == "" {
			continue
		}
		if !first {
			l.buf.WriteByte(',')
		}
		first = false
		l.buf.WriteString(`"` + columns[i].name + `":`)
		if k := columns[i].kind; (k == kindInteger || k == kindNumber || k == kindMoney) && doc.IsDecimal(v) && json.Valid([]byte(v)) {
			l.buf.WriteString(v)
			continue
		}
		if columns[i].kind == kindNameList {
			l.buf.WriteString(`["` + strings.ReplaceAll(v, nameSeparator, `","`) + `"]`)
			continue
		}
		enc := json.NewEncoder(&l.buf)
		enc.SetEscapeHTML(false)
		if err := enc.Encode(v); err != nil {
			return err
		}
		l.buf.Truncate(l.buf.Len() - 1) // drop the newline that Encode adds
	}
	return nil
}

// flushObject closes and writes the object in progress, if any.
func (l *jsonlWriter) flushObject() error {
	if l.buf.Len() == 0 {
		return nil
	}
	if l.inner != 0 {
		l.buf.WriteByte(']')
	}
	l.inner = 0
	l.buf.WriteString("}\n")
	_, err := l.buf.WriteTo(l.out)
	return err
}

func (l *jsonlWriter) close() error {
	if err := l.flushObject(); err != nil {
		return err
	}
	return l.out.Flush()
}
