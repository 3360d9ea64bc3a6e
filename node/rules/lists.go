package rules

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/expr-lang/expr/ast"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/doc/textmatch"
)

// cellQuery is list[key].column.
type cellQuery struct {
	list, column string
	keyNode      ast.Node
	key          term
	equatedField string // see ListUse
	kind         kind   // as which the rule reads the cell
	// isExcluding is set if the rule passes for what the cell does not state. The entries with similar keys then count too.
	isExcluding bool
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
	c.rule.cells, q.isExcluding = append(c.rule.cells, q), c.negations > 0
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
		_, row, v := e.lookUp(name, key, false)
		return value{truth: row != noRow, cause: v.cause}
	}}, err
}

// noRow is the row of an unknown key.
const noRow = reflist.OmittedRow - 1

// lookUp returns a list and the index of its row for a key, whose value it also returns. The row is noRow if the key is
// unknown, or if the value has a cause. An unknown key is open to similar entries, and so is any key if isExcluding is set.
func (e *evaluation) lookUp(name string, key term, isExcluding bool) (*reflist.List, int, value) {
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
		return nil, noRow, unknown("The list %s is missing or cannot be read.", name)
	}
	v := key.eval(e)
	if v.cause != "" {
		return list, noRow, v
	}
	row, ok := list.Find(v.text)
	if ok && !isExcluding {
		return list, row, v
	}
	id := entryID{name, v.text}
	if assumed, isAssumed := e.assumed[id]; isAssumed {
		return list, assumed, v
	}
	e.openKeys = append(e.openKeys, openKey{id, key.field, v.reading})
	if ok {
		return list, row, v
	}
	if e.unknownKey.List == "" {
		e.unknownKey = Match{List: name, KeyField: key.field}
	}
	return list, noRow, v
}

// ColumnIndex returns the index of the only column with the given name, or -1. If no column has exactly that name, case
// and punctuation do not count, so that date_of_birth finds "Date of birth".
func ColumnIndex(columns []string, name string) int {
	if i := slices.Index(columns, name); i >= 0 {
		return i
	}
	simplify := func(s string) string {
		return textmatch.Key(strings.Join(strings.FieldsFunc(s, unicode.IsPunct), ""))
	}
	name = simplify(name)
	isSame := func(column string) bool { return simplify(column) == name }
	if i := slices.IndexFunc(columns, isSame); !slices.ContainsFunc(columns[i+1:], isSame) {
		return i
	}
	return -1
}

// read returns the text of the cell, which may be empty, and its canonical value if it has one.
func (q *cellQuery) read(e *evaluation) (text value, canonical string) {
	list, row, key := e.lookUp(q.list, q.key, q.isExcluding)
	if key.cause != "" {
		return key, ""
	}
	i := ColumnIndex(list.Columns(), q.column)
	if i < 0 {
		return unknown("The list %s has no column %s.", q.list, q.column), ""
	} else if row < 0 {
		return unknown("The list %s has no entry with this key.", q.list), ""
	}
	cell := list.Rows()[row][i]
	if slices.ContainsFunc(list.Repeats(row), func(other int) bool { return !textmatch.Equal(list.Rows()[other][i], cell) }) {
		return unknown("The list %s has several entries with this key.", q.list), ""
	}
	return value{text: cell}, list.Value(row, i)
}

// term returns the cell as a term of kind k.
func (q *cellQuery) term(k kind) term {
	q.kind = k
	return term{kind: k, cell: q, eval: func(e *evaluation) value {
		cell, canonical := q.read(e)
		switch {
		case cell.cause == "" && cell.text == "":
			return unknown("The entry in the list %s has no value in the column %s.", q.list, q.column)
		case cell.cause != "" || k == kindText:
			return cell
		}
		if v, ok := parseCanonical(k, canonical); ok {
			return v
		}
		return unknown("The entry in the list %s has an invalid or ambiguous value in the column %s.", q.list, q.column)
	}}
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
		if v.cause == "" && v.truth && e.row == nil && e.assumed == nil && q.isDistinctive(e) {
			e.matches = append(e.matches, Match{List: q.list, KeyField: q.key.field, Field: field.field})
		}
		return v
	}}
}

// isDistinctive reports whether the cell differs from those of all keys that differ in one character. A value that such
// entries share, such as a town, would match a misread key too.
func (q *cellQuery) isDistinctive(e *evaluation) bool {
	const maxKeyLength = 40
	list, row, v := e.lookUp(q.list, q.key, false)
	column, key := ColumnIndex(list.Columns(), q.column), []rune(strings.ToUpper(textmatch.Plain(v.text)))
	if len(key) > maxKeyLength || list.Columns()[column] == list.KeyColumn() {
		return false
	}
	cell := textmatch.Key(list.Rows()[row][column])
	for i, original := range key {
		replacements := "0123456789"
		if !unicode.IsDigit(original) {
			replacements += "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
		}
		for _, key[i] = range replacements {
			if other, ok := list.Row(string(key)); ok && key[i] != original && textmatch.Key(other[column]) == cell {
				return false
			}
		}
		key[i] = original
	}
	return true
}
