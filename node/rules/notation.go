package rules

import (
	"regexp"
	"strings"

	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/parser/lexer"
)

// mayHaveThousands matches a number whose point marks thousands in many countries.
var mayHaveThousands = regexp.MustCompile(`^[1-9]\d{0,2}\.\d{3}$`)

// checkNotation returns an error if Expr would give the check another meaning than its author may intend. The syntax tree
// does not show that, because it lacks the comments and the spacing.
func (c *compiler) checkNotation() error {
	tokens, err := lexer.Lex(file.NewSource(c.rule.Check))
	if err != nil {
		return nil // the parser reports the error with its position
	}
	var isCall []bool // for each open bracket
	for i, t := range tokens {
		end := 0
		if i > 0 {
			end = tokens[i-1].To
		}
		from := t.From
		if t.Kind == lexer.EOF {
			from = len(c.source)
		}
		switch isInCall := len(isCall) > 0 && isCall[len(isCall)-1]; {
		case end < from && strings.Contains(string(c.source[end:from]), "/"):
			return invalid("// and /* begin a comment, so part of the check would be ignored: remove the comment, or divide with a single /")
		case t.Is(lexer.Bracket, "(", "[", "{"):
			isCall = append(isCall, t.Value == "(" && i > 0 && tokens[i-1].Kind == lexer.Identifier)
		case t.Kind == lexer.Bracket:
			isCall = isCall[:max(0, len(isCall)-1)]
		case t.Kind == lexer.Number && mayHaveThousands.MatchString(t.Value):
			return invalid("%s may mean thousands or decimals: write %s or %s", t.Value, strings.Replace(t.Value, ".", "", 1), withClearDecimals(t.Value))
		case !isInCall && i >= 2 && hasDecimalComma(tokens[i-2], tokens[i-1], t):
			return invalid("%s may be one number or two: write decimals with a point, and put a space after the comma between values",
				string(c.source[tokens[i-2].From:t.To]))
		}
	}
	return nil
}

// hasDecimalComma reports whether three tokens are two numbers with nothing but a comma between them.
func hasDecimalComma(a, comma, b lexer.Token) bool {
	return a.Kind == lexer.Number && comma.Is(lexer.Operator, ",") && b.Kind == lexer.Number && b.From == a.To+len(",")
}

// withClearDecimals returns a number that has three decimals with fewer or with four.
func withClearDecimals(number string) string {
	if short := strings.TrimRight(number, "0"); short != number {
		return strings.TrimSuffix(short, ".")
	}
	return number + "0"
}

// findOperatorField returns the name of a field that the check names, but that Expr reads as an operator, or "".
func (c *compiler) findOperatorField() string {
	tokens, _ := lexer.Lex(file.NewSource(c.rule.Check)) // there are none after an error
	for _, t := range tokens {
		if _, isField := c.typ.Field(t.Value); isField && t.Kind == lexer.Operator {
			return t.Value
		}
	}
	return ""
}
