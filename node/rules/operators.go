package rules

import (
	"math/big"

	"github.com/expr-lang/expr/ast"
)

func (c *compiler) compileUnary(n *ast.UnaryNode) (term, error) {
	switch n.Operator {
	case "not", "!":
		c.negations++
		t, err := c.compileAs(kindBool, n.Node)
		c.negations--
		return term{kind: kindBool, eval: func(e *evaluation) value {
			before := e.unknownKey
			v := t.eval(e)
			if v.truth = !v.truth; v.cause == "" {
				e.unknownKey = before // a key that must not be in a list is no unknown key
			}
			return v
		}}, err
	case "-":
		t, err := c.compileAs(kindNumber, n.Node)
		return apply(kindNumber, t, func(v value) value { return value{number: new(big.Rat).Neg(v.number)} }), err
	}
	return term{}, errUnsupported(n)
}

func (c *compiler) compileBinary(n *ast.BinaryNode) (term, error) {
	switch n.Operator {
	case "and", "&&", "or", "||":
		left, err := c.compileAs(kindBool, n.Left)
		if err != nil {
			return left, err
		}
		right, err := c.compileAs(kindBool, n.Right)
		return connect(n.Operator == "or" || n.Operator == "||", []term{left, right}), err
	case "in":
		return c.compileIn(n)
	}
	if n.Operator == "!=" || n.Operator == "==" && (isDenial(n.Left) || isDenial(n.Right)) {
		c.negations++
		defer func() { c.negations-- }()
	}
	left, err := c.compile(n.Left)
	if err != nil {
		return left, err
	}
	right, err := c.compile(n.Right)
	if err != nil {
		return right, err
	}
	switch n.Operator {
	case "==", "!=", "<", "<=", ">", ">=":
		return compare(n, left, right)
	case "+", "-", "*", "/":
		return calculate(n, left, right)
	}
	return term{}, errUnsupported(n.Operator)
}

// isDenial reports whether node is false or "no".
func isDenial(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.BoolNode:
		return !n.Value
	case *ast.StringNode:
		v, ok := parseCanonical(kindBool, n.Value)
		return ok && !v.truth
	}
	return false
}

// connect joins conditions with or if decisive is true, and otherwise with and.
func connect(decisive bool, conditions []term) term {
	return term{kind: kindBool, eval: func(e *evaluation) value {
		return decide(decisive, len(conditions), func(i int) value { return conditions[i].eval(e) })
	}}
}

// decide returns decisive if one of n conditions has that value, even if another one cannot be evaluated.
func decide(decisive bool, n int, condition func(i int) value) value {
	result := value{truth: !decisive}
	for i := range n {
		if v := condition(i); v.cause == "" && v.truth == decisive {
			return v
		} else if result.cause == "" {
			result.cause = v.cause
		}
	}
	return result
}

// apply returns a term of kind k that applies f to the value of t, if t has one.
func apply(k kind, t term, f func(value) value) term {
	return term{kind: k, eval: func(e *evaluation) value {
		v := t.eval(e)
		if v.cause != "" {
			return v
		}
		return f(v)
	}}
}

// combine is like apply for two operands.
func combine(k kind, left, right term, f func(a, b value) value) term {
	return term{kind: k, eval: func(e *evaluation) value {
		a, b := left.eval(e), right.eval(e)
		if a.cause != "" {
			return a
		} else if b.cause != "" {
			return b
		}
		return f(a, b)
	}}
}

func compare(n *ast.BinaryNode, left, right term) (_ term, err error) {
	k, op := left.kind, n.Operator
	if k == kindCell || left.literal && right.kind != kindCell {
		k = right.kind
	}
	if k == kindCell {
		k = kindText
	}
	isOrder := op != "==" && op != "!="
	if isOrder && k != kindNumber && k != kindDate {
		return term{}, invalid("only numbers and dates have an order, so %s cannot be evaluated: use == or !=", n)
	}
	if left, err = convert(left, k, n.Left); err != nil {
		return left, err
	}
	if right, err = convert(right, k, n.Right); err != nil {
		return right, err
	}
	t := combine(kindBool, left, right, func(a, b value) value {
		if !isOrder {
			return value{truth: isEqual(k, a, b) == (op == "==")}
		}
		order := a.number.Cmp(b.number)
		return value{truth: order < 0 && op[0] == '<' || order > 0 && op[0] == '>' || order == 0 && len(op) == 2}
	})
	if op == "==" && k == kindDate && (left.cell != nil || right.cell != nil) {
		t = confirmDateOrder(left, right)
	}
	if op == "==" {
		t = recordMatch(recordMatch(t, left, right), right, left)
	}
	return t, nil
}

// calculate compiles arithmetic. A date plus or minus a number of days is a date, and two dates differ by a number of days.
func calculate(n *ast.BinaryNode, left, right term) (_ term, err error) {
	op, kinds := n.Operator, [3]kind{kindNumber, kindNumber, kindNumber} // of left, right and the result
	isDate := func(t term) bool { return t.kind == kindDate || t.literal && t.kind == kindText }
	switch {
	case op == "-" && isDate(right):
		kinds = [3]kind{kindDate, kindDate, kindNumber}
	case (op == "+" || op == "-") && isDate(left):
		kinds = [3]kind{kindDate, kindNumber, kindDate}
	case op == "+" && isDate(right):
		kinds = [3]kind{kindNumber, kindDate, kindDate}
	}
	if left, err = convert(left, kinds[0], n.Left); err != nil {
		return left, err
	}
	if right, err = convert(right, kinds[1], n.Right); err != nil {
		return right, err
	}
	f := map[string]func(z, x, y *big.Rat) *big.Rat{"+": (*big.Rat).Add, "-": (*big.Rat).Sub, "*": (*big.Rat).Mul, "/": (*big.Rat).Quo}[op]
	return combine(kinds[2], left, right, func(a, b value) value {
		if op == "/" && b.number.Sign() == 0 {
			return unknown("The calculation divides by zero.")
		}
		return bounded(f(new(big.Rat), a.number, b.number))
	}), nil
}

// compileIn compiles membership in written values, in a list, or in the values of a column or a repeated field.
func (c *compiler) compileIn(n *ast.BinaryNode) (term, error) {
	if id, ok := n.Right.(*ast.IdentifierNode); ok && !c.isField(id) {
		return c.compileInList(id.Value, n.Left)
	}
	left, err := c.compile(n.Left)
	if err != nil {
		return left, err
	}
	array, ok := n.Right.(*ast.ArrayNode)
	if !ok {
		return c.compileLoop(n.Right, anyRow, func(p path) (term, error) {
			right, err := p.term()
			if err != nil {
				return right, err
			}
			return compare(&ast.BinaryNode{Operator: "==", Left: n.Left, Right: n.Right}, left, right)
		})
	}
	equalities := make([]term, len(array.Nodes))
	for i, element := range array.Nodes {
		right, err := c.compile(element)
		if err != nil {
			return right, err
		}
		if equalities[i], err = compare(&ast.BinaryNode{Operator: "==", Left: n.Left, Right: element}, left, right); err != nil {
			return right, err
		}
	}
	if len(equalities) == 0 {
		return term{}, errUnsupported(array)
	}
	if c.negations > 0 && left.kind == kindText {
		return excludeSimilarTexts(connect(true, equalities), left, array)
	}
	return connect(true, equalities), nil
}
