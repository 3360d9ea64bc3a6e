package rules

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/expr-lang/expr/ast"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
)

// cellQuery is list[key].column.
type cellQuery struct {
	list, column string
	keyNode      ast.Node
	key          term
	equatedField string // see ListUse
}

// asCell reports whether node has the form list[key].column.
func (c *compiler) asCell(node ast.Node) (*cellQuery, bool) {
	if outer, ok := node.(*ast.MemberNode); ok {
		inner, isEntry := outer.Node.(*ast.MemberNode)
		column, isColumn := outer.Property.(*ast.StringNode)
		if isEntry && isColumn {
			if list, ok := inner.Node.(*ast.IdentifierNode); ok && !c.isField(list) {
				return &cellQuery{list: list.Value, column: column.Value, keyNode: inner.Property}, true
			}
		}
	}
	return nil, false
}

func (c *compiler) compileCell(q *cellQuery) (_ term, err error) {
	c.rule.cells = append(c.rule.cells, q)
	q.key, err = c.compileKey(q.list, q.keyNode)
	return term{kind: kindCell, cell: q}, err
}

// compileKey compiles a key of the given list as a text.
func (c *compiler) compileKey(list string, node ast.Node) (term, error) {
	c.rule.lists = append(c.rule.lists, list)
	t, err := c.compile(node)
	if err != nil {
		return t, err
	} else if t.kind == kindNumber {
		return t, invalid("%s is a number and loses leading zeros, so it cannot be the key of a list: give the field the format Identifier", node)
	}
	return convert(t, kindText, node)
}

func (c *compiler) compileInList(name string, keyNode ast.Node) (term, error) {
	key, err := c.compileKey(name, keyNode)
	return term{kind: kindBool, eval: func(e *evaluation) value {
		_, row, v := e.lookUp(name, key)
		return value{truth: row != nil, cause: v.cause}
	}}, err
}

// lookUp returns a list and its row for a key, whose value it also returns. The row is nil if the key is unknown, or if
// the value has a cause.
func (e *evaluation) lookUp(name string, key term) (*reflist.List, []string, value) {
	list, isLoaded := e.lists[name]
	if !isLoaded && e.Lists != nil {
		var err error
		if list, err = e.Lists.List(e.ctx, name); err != nil && doc.CodeOf(err) != doc.NotFound {
			e.err = cmp.Or(e.err, err)
		}
		if e.lists == nil {
			e.lists = map[string]*reflist.List{}
		}
		e.lists[name] = list
	}
	if list == nil {
		return nil, nil, unknown("The list %s is missing or cannot be read.", name)
	}
	v := key.eval(e)
	if v.cause != "" {
		return list, nil, v
	}
	row, ok := list.Row(v.text)
	if !ok && e.unknownKey.List == "" {
		e.unknownKey = Match{List: name, KeyField: key.field}
	}
	return list, row, v
}

// ColumnIndex returns the index of the only column with the given name, or -1. If no column has exactly that name, case
// and punctuation do not count, so that date_of_birth finds "Date of birth".
func ColumnIndex(columns []string, name string) int {
	if i := slices.Index(columns, name); i >= 0 {
		return i
	}
	simplify := func(s string) string {
		return foldText(strings.Join(strings.FieldsFunc(s, unicode.IsPunct), ""))
	}
	name = simplify(name)
	isSame := func(column string) bool { return simplify(column) == name }
	if i := slices.IndexFunc(columns, isSame); !slices.ContainsFunc(columns[i+1:], isSame) {
		return i
	}
	return -1
}

// read returns the text of the cell, which may be empty.
func (q *cellQuery) read(e *evaluation) value {
	list, row, key := e.lookUp(q.list, q.key)
	if key.cause != "" {
		return key
	}
	i := ColumnIndex(list.Columns(), q.column)
	if i < 0 {
		return unknown("The list %s has no column %s.", q.list, q.column)
	} else if row == nil {
		return unknown("The list %s has no entry with this key.", q.list)
	}
	return value{text: strings.TrimSpace(row[i])}
}

// term returns the cell as a term of kind k.
func (q *cellQuery) term(k kind) term {
	t := apply(k, term{eval: q.read}, func(cell value) value {
		if cell.text == "" {
			return unknown("The entry in the list %s has no value in the column %s.", q.list, q.column)
		} else if v, ok := parseCell(k, cell.text); ok {
			return v
		}
		return unknown("The entry in the list %s has an invalid or ambiguous value in the column %s.", q.list, q.column)
	})
	t.cell = q
	return t
}

// recordMatch returns equality, the term of field == cell. If the operands are a field and a cell whose key is another
// field, the returned term also records a Match.
func recordMatch(equality, field, cell term) term {
	q := cell.cell
	if q == nil || field.field == "" || q.key.field == "" || field.field == q.key.field || field.kind == kindBool {
		return equality
	}
	q.equatedField = field.field
	return term{kind: kindBool, eval: func(e *evaluation) value {
		v := equality.eval(e)
		if v.cause == "" && v.truth && e.row == nil && q.isDistinctive(e) {
			e.matches = append(e.matches, Match{List: q.list, KeyField: q.key.field, Field: field.field})
		}
		return v
	}}
}

// isDistinctive reports whether the cell differs from those of all keys that differ in one character. A value that such
// entries share, such as a town, would match a misread key too.
func (q *cellQuery) isDistinctive(e *evaluation) bool {
	const maxKeyLength = 40
	list, row, v := e.lookUp(q.list, q.key)
	column, key := ColumnIndex(list.Columns(), q.column), []rune(strings.ToUpper(v.text))
	if len(key) > maxKeyLength || list.Columns()[column] == list.KeyColumn() {
		return false
	}
	cell := foldText(row[column])
	for i, original := range key {
		replacements := "0123456789"
		if !unicode.IsDigit(original) {
			replacements += "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
		}
		for _, key[i] = range replacements {
			if other, ok := list.Row(string(key)); ok && key[i] != original && foldText(other[column]) == cell {
				return false
			}
		}
		key[i] = original
	}
	return true
}
