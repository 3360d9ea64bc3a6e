package rules

import (
	"math/big"
	"slices"

	"github.com/expr-lang/expr/ast"

	"github.com/recto-edge/recto/node/doc"
)

// usage shows how each function is called.
var usage = map[string]string{
	"present": "present(end)", "date": `date("2026-12-31")`, "abs": "abs(total)", "round": "round(net * 0.19, 2)",
	"sum": "sum(rows.amount)", "count": "count(rows)", "all": "all(rows, .amount > 0)", "any": "any(rows, .amount > 0)",
}

func (c *compiler) compileCall(name string, args []ast.Node) (term, error) {
	switch n := len(args); {
	case usage[name] == "":
		return term{}, invalid("there is no function %s: use present, sum, count, all, any, abs, round or date", name)
	case name == "present" && n == 1:
		return c.compilePresent(args[0])
	case name == "date" && n == 1:
		return c.compileAs(kindDate, args[0])
	case name == "abs" && n == 1:
		t, err := c.compileAs(kindNumber, args[0])
		return apply(kindNumber, t, func(v value) value { return value{number: new(big.Rat).Abs(v.number)} }), err
	case name == "round" && n == 2:
		if places, ok := args[1].(*ast.IntegerNode); ok && places.Value <= maxDigits {
			t, err := c.compileAs(kindNumber, args[0])
			return apply(kindNumber, t, func(v value) value { return round(v, places.Value) }), err
		}
	case name == "sum" && n == 1:
		return c.compileLoop(args[0], sumRows, func(p path) (term, error) {
			t, err := p.term()
			if err != nil {
				return t, err
			}
			return convert(t, kindNumber, args[0])
		})
	case name == "sum" && n == 2:
		return c.compileLoop(args[0], sumRows, func(path) (term, error) { return c.compileAs(kindNumber, args[1]) })
	case name == "count" && n >= 1:
		return c.compileLoop(args[0], sumRows, func(p path) (t term, err error) {
			if t = p.presence(); n == 2 {
				t, err = c.compileAs(kindBool, args[1])
			}
			return apply(kindNumber, t, func(v value) value {
				if v.truth {
					return value{number: big.NewRat(1, 1)}
				}
				return value{number: new(big.Rat)}
			}), err
		})
	case name == "all" && n == 2:
		return c.compileLoop(args[0], allRows, func(path) (term, error) { return c.compileAs(kindBool, args[1]) })
	case name == "any" && n == 2:
		return c.compileLoop(args[0], anyRow, func(path) (term, error) { return c.compileAs(kindBool, args[1]) })
	}
	return term{}, invalid("the arguments of %s are wrong: write it like %s", name, usage[name])
}

// round rounds the number v. Halves round away from zero.
func round(v value, places int) value {
	rounded, _ := new(big.Rat).SetString(v.number.FloatString(places))
	return value{number: rounded}
}

func (c *compiler) compilePresent(node ast.Node) (term, error) {
	if query, ok := c.asCell(node); ok {
		_, err := c.compileCell(query)
		query.isExcluding = true
		return term{kind: kindBool, eval: func(e *evaluation) value {
			v, _ := query.read(e)
			return value{truth: v.text != "", cause: v.cause}
		}}, err
	}
	p, err := c.resolve(node)
	if err == nil && p.hasSeveralValues() && p.column.Name != "" {
		err = invalid("the arguments of %s are wrong: write it like %s", "present", "all(rows, present(.amount))")
	}
	return p.presence(), err
}

// presence returns the condition that there is a value at p.
func (p path) presence() term {
	name, isRow := p.spec().Name, p.inRow && p.spec().Type == doc.Table
	return term{kind: kindBool, eval: func(e *evaluation) value {
		return value{truth: isRow || slices.ContainsFunc(e.scope(p), func(f doc.Field) bool { return f.Name == name && (f.Value != "" || len(f.Rows) > 0) })}
	}}
}

// reducer folds the values of n rows into one value of the same kind.
type reducer func(n int, row func(i int) value) value

func allRows(n int, row func(int) value) value { return decide(false, n, row) }

func anyRow(n int, row func(int) value) value { return decide(true, n, row) }

func sumRows(n int, row func(int) value) value {
	sum := value{number: new(big.Rat)}
	for i := 0; i < n && sum.cause == ""; i++ {
		v := row(i)
		if v.cause != "" {
			return v
		}
		sum = bounded(sum.number.Add(sum.number, v.number))
	}
	return sum
}

// compileLoop compiles a visit to the rows of a table or the values of a repeated field. compileBody receives the path
// of over within a row. A table without rows counts as missing, so that a table that was not read passes no rule.
func (c *compiler) compileLoop(over ast.Node, reduce reducer, compileBody func(path) (term, error)) (term, error) {
	if c.loop != nil {
		return term{}, invalid("a condition on one row cannot visit all rows again: split the check into several rules")
	}
	p, err := c.resolve(over)
	if err != nil {
		return term{}, err
	} else if !p.hasSeveralValues() {
		return term{}, invalid("%s has only one value, but a table, a column or a repeated field is needed here", p)
	}
	c.loop, p.inRow = &p.field, true
	body, err := compileBody(p)
	c.loop = nil
	return term{kind: body.kind, eval: func(e *evaluation) value {
		var rows [][]doc.Field
		for i := range e.Fields {
			if f := &e.Fields[i]; f.Name == p.field.Name && p.field.Type == doc.Table {
				rows = append(rows, f.Rows...)
			} else if f.Name == p.field.Name {
				rows = append(rows, e.Fields[i:i+1])
			}
		}
		if len(rows) == 0 {
			return unknown("The value of %s is missing.", p.field.Name)
		} else if e.steps += len(rows); e.steps > maxSteps {
			return value{cause: causeTooCostly}
		}
		defer func() { e.row = nil }()
		return reduce(len(rows), func(i int) value {
			e.row = rows[i]
			return body.eval(e)
		})
	}}, err
}
