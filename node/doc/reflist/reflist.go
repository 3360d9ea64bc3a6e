// Package reflist defines reference lists: an organisation's own tables, such as its patients, which rules look up by key.
package reflist

import (
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// List is a table with a key column. It is immutable, and safe for concurrent use.
type List struct {
	columns []string
	key     int // index in columns
	rows    [][]string
	keys    []string // normalised, by row
	byKey   map[string]int
}

// Source provides the current lists.
type Source interface {
	// List returns the list with the given name, whatever the caller's access scope. Errors: NotFound, Unavailable.
	List(ctx context.Context, name string) (*List, error)
}

// New returns a list, which keeps its arguments. Each row has a cell for each column. Errors: Invalid.
func New(columns []string, keyColumn string, rows [][]string) (*List, error) {
	l := &List{columns: columns, key: slices.Index(columns, keyColumn), rows: rows, byKey: make(map[string]int, len(rows))}
	if l.key < 0 {
		return nil, doc.Errorf(doc.Invalid, "the list has no column %q: choose another key column", keyColumn)
	}
	for i, row := range rows {
		if len(row) != len(columns) || NormaliseKey(row[l.key]) == "" {
			return nil, doc.Errorf(doc.Invalid, "entry %d of the list is incomplete: give it a key, or remove it", i+1)
		}
		key := NormaliseKey(row[l.key])
		if earlier, isTaken := l.byKey[key]; isTaken {
			return nil, doc.Errorf(doc.Invalid, "entries %d and %d of the list have the same key: remove one of them", earlier+1, i+1)
		}
		l.byKey[key], l.keys = i, append(l.keys, key)
	}
	return l, nil
}

// NormaliseKey returns the form in which keys are compared: without spaces and in upper case. Leading zeros stay.
func NormaliseKey(key string) string { return strings.ToUpper(strings.Join(strings.Fields(key), "")) }

// Columns returns the names of the columns. The caller must not modify them.
func (l *List) Columns() []string { return l.columns }

// KeyColumn returns the name of the key column.
func (l *List) KeyColumn() string { return l.columns[l.key] }

// Len returns the number of rows.
func (l *List) Len() int { return len(l.rows) }

// Rows returns all rows in the order of the file. The caller must not modify them.
func (l *List) Rows() [][]string { return l.rows }

// Row returns the cells of the row with the given key, in the order of Columns. The caller must not modify them.
func (l *List) Row(key string) (cells []string, ok bool) {
	i, ok := l.byKey[NormaliseKey(key)]
	if !ok {
		return nil, false
	}
	return l.rows[i], true
}

// Key returns the normalised key of Rows()[i].
func (l *List) Key(i int) string { return l.keys[i] }
