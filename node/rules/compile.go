package rules

import (
	"errors"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/conf"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/parser"

	"github.com/recto-edge/recto/node/doc"
)

// compiler checks the syntax tree of one rule and turns it into terms. It refuses every node that it does not list.
type compiler struct {
	typ    doc.Type
	rule   *rule
	source []rune
	nodes  int
	loop   *doc.FieldSpec // the table or repeated field whose rows are being visited
	// negations counts the enclosing operators that exclude something: not, != and a comparison with false.
	negations int
}

// reference is a place where a check names a field, or a column of that field.
type reference struct {
	field, column string
	at            file.Location
}

func (c *compiler) compileCheck() (term, error) {
	tree, err := parser.ParseWithConfig(c.rule.Check, &conf.Config{MaxNodes: maxNodes, DisableIfOperator: true})
	if syntax, ok := errors.AsType[*file.Error](err); ok {
		switch field := c.findOperatorField(); {
		case field != "":
			return term{}, invalid("the field %s has the name of an operator, so no rule can read it: give the field another name", field)
		case strings.Contains(syntax.Message, `Operator("=")`):
			return term{}, invalid("a single = is not a comparison: write ==, !=, <= or >=")
		case strings.Contains(syntax.Message, "maximum allowed nodes"):
			return term{}, errTooComplex()
		}
		return term{}, invalid("the check cannot be read at character %d: look for a missing operator, bracket or quotation mark", syntax.From+1)
	} else if err != nil {
		return term{}, err
	}
	t, err := c.compileAs(kindBool, tree.Node)
	if err == nil && len(c.rule.fields) == 0 {
		err = invalid("the check reads no field: write the names of fields without quotation marks")
	}
	return t, err
}

func errTooComplex() error {
	return invalid("the check has too many parts: split it into several rules")
}

func errUnsupported(what any) error { return invalid("rules do not support %s", what) }

// compile returns the term of node. Each evaluation of the term counts against maxSteps.
func (c *compiler) compile(node ast.Node) (term, error) {
	if c.nodes++; c.nodes > maxNodes { // a < b < c repeats b
		return term{}, errTooComplex()
	}
	t, err := c.compileNode(node)
	if eval := t.eval; !t.literal {
		t.eval = func(e *evaluation) value {
			if e.steps++; e.steps > maxSteps {
				return value{cause: causeTooCostly}
			}
			return eval(e)
		}
	}
	return t, err
}

const causeTooCostly = "The rules need too many steps for this document."

func (c *compiler) compileNode(node ast.Node) (term, error) {
	switch n := node.(type) {
	case *ast.BoolNode:
		return constant(kindBool, value{truth: n.Value}), nil
	case *ast.StringNode:
		return constant(kindText, value{text: n.Value}), nil
	case *ast.IntegerNode, *ast.FloatNode:
		return c.compileNumber(n.Location())
	case *ast.IdentifierNode, *ast.PointerNode, *ast.MemberNode:
		if query, ok := c.asCell(n); ok {
			return c.compileCell(query)
		} else if id, ok := n.(*ast.IdentifierNode); ok && id.Value == "received" && !c.isField(id) {
			return term{kind: kindDate, eval: received}, nil
		}
		return c.compileField(n)
	case *ast.PredicateNode:
		return c.compile(n.Node)
	case *ast.UnaryNode:
		return c.compileUnary(n)
	case *ast.BinaryNode:
		return c.compileBinary(n)
	case *ast.BuiltinNode:
		return c.compileCall(n.Name, n.Arguments)
	case *ast.CallNode:
		return c.compileCall(n.Callee.String(), n.Arguments)
	case *ast.NilNode:
		return term{}, invalid("rules do not support nil: write present(field) or not present(field)")
	}
	return term{}, errUnsupported(node)
}

// compileNumber reads a literal from the source, because the parser's float64 is not exact.
func (c *compiler) compileNumber(at file.Location) (term, error) {
	digits := string(c.source[at.From:at.To])
	v, ok := parseCanonical(kindNumber, digits)
	if !ok || len(digits) > 1 && digits[0] == '0' && digits[1] != '.' {
		return term{}, invalid("%s is not a plain number, such as 1234.50: put dates and identifiers in quotation marks", digits)
	}
	return constant(kindNumber, v), nil
}

func received(e *evaluation) value {
	if e.ReceivedAt.IsZero() {
		return unknown("The value of %s is missing.", "received")
	}
	return dayOf(e.ReceivedAt)
}

func (c *compiler) compileAs(k kind, node ast.Node) (term, error) {
	t, err := c.compile(node)
	if err != nil {
		return t, err
	}
	return convert(t, k, node)
}

// convert returns t, the term of node, as a term of kind k. Only cells of lists and quoted dates and answers change their kind.
func convert(t term, k kind, node ast.Node) (term, error) {
	switch {
	case t.kind == k:
		return t, nil
	case t.kind == kindCell:
		return t.cell.term(k), nil
	case t.literal && t.kind == kindText && (k == kindDate || k == kindBool):
		if v, ok := parseCanonical(k, t.eval(nil).text); ok {
			return constant(k, v), nil
		}
	}
	switch k {
	case kindNumber:
		return t, invalid("%s is not a number, but is used as one", node)
	case kindDate:
		return t, invalid(`%s is not a date, but is used as one: write a date as "2026-12-31", and date(…) around a list's cell in a calculation`, node)
	case kindBool:
		return t, invalid("%s is not a condition: compare it with something, and put a comparison after not in brackets", node)
	}
	return t, invalid("%s is not a text, but is compared with one: put a text or an identifier in quotation marks", node)
}

func (c *compiler) isField(n *ast.IdentifierNode) bool {
	_, ok := c.typ.Field(n.Value)
	return ok
}

// path is a resolved name: a field, a column of a table, or either of these in the current row.
type path struct {
	field, column doc.FieldSpec
	inRow         bool
}

func (p path) String() string { return strings.TrimSuffix(p.field.Name+"."+p.column.Name, ".") }

// spec returns the definition of the values at p.
func (p path) spec() doc.FieldSpec {
	if p.column.Name != "" {
		return p.column
	}
	return p.field
}

func (p path) hasSeveralValues() bool {
	return !p.inRow && (p.field.Repeated || p.field.Type == doc.Table)
}

// resolve returns the path that node names, and records the reference.
func (c *compiler) resolve(node ast.Node) (p path, err error) {
	at := node.Location()
	switch n := node.(type) {
	case *ast.IdentifierNode:
		if p.field, err = findField(c.typ.Fields, n.Value); err != nil {
			return p, err
		}
	case *ast.PointerNode:
		if c.loop == nil || n.Name != "" {
			return p, errUnsupported(n)
		}
		return path{field: *c.loop, inRow: true}, nil
	case *ast.MemberNode:
		name, isName := n.Property.(*ast.StringNode)
		if !isName || n.Optional {
			return p, invalid("%s names no column: write list[key].column or table.column", n)
		}
		if p, err = c.resolve(n.Node); err != nil {
			return p, err
		} else if p.spec().Type != doc.Table {
			return p, invalid("%s is not a table, so it has no columns", p)
		}
		if p.column, err = findField(p.field.Columns, name.Value); err != nil {
			return p, err
		}
		at = name.Location()
	default:
		return p, invalid("%s is not the name of a field", node)
	}
	c.rule.references = append(c.rule.references, reference{p.field.Name, p.column.Name, at})
	if !slices.Contains(c.rule.fields, p.field.Name) {
		c.rule.fields = append(c.rule.fields, p.field.Name)
	}
	return p, nil
}

func findField(specs []doc.FieldSpec, name string) (doc.FieldSpec, error) {
	var names []string
	for _, f := range specs {
		if f.Name == name {
			return f, nil
		}
		names = append(names, f.Name)
	}
	return doc.FieldSpec{}, invalid("there is no field or column %q: use one of %s", name, strings.Join(names, ", "))
}

func (c *compiler) compileField(node ast.Node) (term, error) {
	p, err := c.resolve(node)
	if err != nil {
		return term{}, err
	}
	return p.term()
}

// term returns the term for the single value at p.
func (p path) term() (term, error) {
	spec, name := p.spec(), p.String()
	if p.hasSeveralValues() || spec.Type == doc.Table {
		return term{}, invalid("%s has several values: use sum, count, all, any or in, as in sum(rows.amount) or all(rows, .amount > 0)", name)
	} else if spec.Structured {
		return term{}, invalid("%s is a structured value: a rule can only test it with present", name)
	}
	k := kindOf(spec)
	return term{kind: k, field: name, eval: func(e *evaluation) value {
		f := fieldIn(e.scope(p), spec.Name)
		v := parseField(k, name, f.Value)
		if v.reading = readingOf(f); v.cause == "" && e.IsInDoubt != nil && e.IsInDoubt(*f) {
			return inDoubt(name)
		} else if v.cause == "" && k == kindDate {
			return e.readDate(name, f, v)
		}
		return v
	}}, nil
}

// parseField returns the value of the named field, whose canonical form is text.
func parseField(k kind, name, text string) value {
	if text == "" {
		return unknown("The value of %s is missing.", name)
	} else if v, ok := parseCanonical(k, text); ok {
		return v
	}
	return unknown("The value of %s has an invalid format.", name)
}

// scope returns the fields among which the single value at p is.
func (e *evaluation) scope(p path) []doc.Field {
	if p.inRow {
		return e.row
	}
	return e.Fields
}
