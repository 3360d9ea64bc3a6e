// Package reflist defines reference lists: an organisation's own tables, such as its patients, which rules look up by key.
package reflist

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/textmatch"
)

// List is a table with a key column. It is immutable, and safe for concurrent use.
type List struct {
	columns []string
	key     int // index in columns
	rows    [][]string
	schema  Schema
	keys    []string // the textmatch.Key of each row's key
	byKey   map[string]int
	repeats map[int][]int // the later rows with the same key, by the first row
	similar func() *similarIndex
}

// Schema is what an import has determined about the cells of a list. It is part of the stored format.
type Schema struct {
	Columns []Column `json:"columns"`
	// Omitted holds the texts of the file that are not keys of the list, but may have been meant as keys: those of hidden
	// rows, of the key column's heading, and of the rows above the headings.
	Omitted []string `json:"omitted,omitempty"`
}

// Column holds the type and the values of a column.
type Column struct {
	Type     doc.FieldType `json:"type"` // Text, Number, Percent, Date or YesNo
	Notation Format        `json:"notation,omitempty"`
	// Values holds the canonical value of each row, or "" if its cell is empty or is not of the type. It is nil if the
	// cells themselves are canonical.
	Values []string `json:"values,omitempty"`
}

// Source provides the current lists.
type Source interface {
	// List returns the list with the given name, whatever the caller's access scope. Errors: NotFound, Unavailable.
	List(ctx context.Context, name string) (*List, error)
}

// New returns a list of text columns, which keeps its arguments. Each row has a cell for each column. Errors: Invalid.
func New(columns []string, keyColumn string, rows [][]string) (*List, error) {
	return NewTyped(columns, keyColumn, rows, Schema{Columns: slices.Repeat([]Column{{Type: doc.Text}}, len(columns))})
}

// NewTyped is like New for a list whose columns have types.
func NewTyped(columns []string, keyColumn string, rows [][]string, schema Schema) (*List, error) {
	l := &List{
		columns: columns, key: slices.Index(columns, keyColumn), rows: rows, schema: schema,
		keys: make([]string, len(rows)), byKey: make(map[string]int, len(rows)), repeats: map[int][]int{},
	}
	if l.key < 0 {
		return nil, doc.Errorf(doc.Invalid, "the list has no column %q: choose another key column", keyColumn)
	}
	lacksValues := func(c Column) bool { return c.Values != nil && len(c.Values) != len(rows) }
	lacksCells := func(row []string) bool { return len(row) != len(columns) }
	if len(schema.Columns) != len(columns) || slices.ContainsFunc(schema.Columns, lacksValues) || slices.ContainsFunc(rows, lacksCells) {
		return nil, doc.Errorf(doc.Invalid, "the entries of the list do not fit its columns: import the list again")
	}
	for i, row := range rows {
		l.keys[i] = textmatch.Key(row[l.key])
		if first, isTaken := l.byKey[l.keys[i]]; isTaken {
			l.repeats[first] = append(l.repeats[first], i)
		} else if l.keys[i] != "" {
			l.byKey[l.keys[i]] = i
		}
	}
	l.indexPlainNumbers()
	l.similar = sync.OnceValue(l.indexSimilar)
	return l, nil
}

// indexPlainNumbers lets 4711 find 4711.0, and 104711 find 104,711, if all keys are whole numbers. Programs that export a
// numeric column add these marks.
func (l *List) indexPlainNumbers() {
	plain := map[int]string{}
	for i, key := range l.keys {
		number, ok := plainNumber(key)
		if !ok {
			return
		} else if number != key {
			plain[i] = number
		}
	}
	for i := range l.keys {
		if _, isTaken := l.byKey[plain[i]]; plain[i] != "" && !isTaken {
			l.byKey[plain[i]] = l.byKey[l.keys[i]]
		}
	}
}

// plainNumber returns a whole number without decimal zeros and without commas between thousands.
func plainNumber(s string) (string, bool) {
	if isDigits(s) {
		return s, true
	}
	for _, zeros := range []string{".0", ".00", ",0", ",00"} {
		if whole, ok := strings.CutSuffix(s, zeros); ok {
			s = whole
			break
		}
	}
	groups := strings.Split(s, ",")
	isGrouped := len(groups[0]) <= 3 && !slices.ContainsFunc(groups[1:], func(g string) bool { return len(g) != 3 })
	number := strings.Join(groups, "")
	return number, isDigits(number) && (len(groups) == 1 || isGrouped)
}

func isDigits(s string) bool {
	return s != "" && !strings.ContainsFunc(s, func(r rune) bool { return !isDigit(r) })
}

func isDigit(r rune) bool { return r >= '0' && r <= '9' }

// Columns returns the names of the columns. The caller must not modify them.
func (l *List) Columns() []string { return l.columns }

// KeyColumn returns the name of the key column.
func (l *List) KeyColumn() string { return l.columns[l.key] }

// Len returns the number of rows.
func (l *List) Len() int { return len(l.rows) }

// Rows returns the text of all rows in the order of the file. The caller must not modify them.
func (l *List) Rows() [][]string { return l.rows }

// Schema returns the types and values of the columns. The caller must not modify them.
func (l *List) Schema() Schema { return l.schema }

// Types describes the columns.
func (l *List) Types() []ColumnType {
	types := make([]ColumnType, len(l.columns))
	for k, c := range l.schema.Columns {
		types[k] = ColumnType{Column: l.columns[k], Type: string(c.Type), Notation: c.Notation}
	}
	return types
}

// Value returns the canonical value of a cell. It returns "" if the cell is empty or unreadable, or is in a text column.
func (l *List) Value(row, column int) string {
	switch c := l.schema.Columns[column]; {
	case c.Type == doc.Text:
		return ""
	case c.Values != nil:
		return c.Values[row]
	}
	return l.rows[row][column]
}

// Find returns the index of the first row with the given key.
func (l *List) Find(key string) (row int, ok bool) {
	row, ok = l.byKey[textmatch.Key(key)]
	return row, ok
}

// Repeats returns the later rows that have the key of a row that Find has returned. An import refuses such rows, but
// a stored list may have them.
func (l *List) Repeats(row int) []int { return l.repeats[row] }

// Row returns the cells of the first row with the given key, in the order of Columns. The caller must not modify them.
func (l *List) Row(key string) (cells []string, ok bool) {
	i, ok := l.Find(key)
	if !ok {
		return nil, false
	}
	return l.rows[i], true
}

// Key returns the textmatch.Key of the key of Rows()[i].
func (l *List) Key(i int) string { return l.keys[i] }
