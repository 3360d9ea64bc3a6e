package einvoice

import (
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/markup"
)

// query selects a value from XML in the mapping tables of national formats. A query holds alternatives separated
// by spaces, of which the first with a value is used:
//
//	A/B, A/B@c  the text or an attribute of the first element at a path (see selectNodes)
//	=X          the constant X
//	A&B         the values of A and B, joined by a space
//	=PL&A       the value of A with the prefix PL, unless the value already has that prefix
//	*A          all values at A, each on a line
//	+A-B        the sum of all amounts at A, less all amounts at B
type query string

// evaluate returns the value of q relative to n, or "" if no alternative has a value.
func (q query) evaluate(n *markup.Node) string {
	for alternative := range strings.FieldsSeq(string(q)) {
		var s string
		if alternative[0] == '+' || alternative[0] == '-' {
			s = sumTerms(n, alternative)
		} else if path, ok := strings.CutPrefix(alternative, "*"); ok {
			s = strings.Join(selectValues(n, path), "\n")
		} else {
			s = joinParts(n, strings.Split(alternative, "&"))
		}
		if s != "" {
			return s
		}
	}
	return ""
}

// joinParts joins the first value at each path. The first part may be a constant.
func joinParts(n *markup.Node, parts []string) string {
	if constant, ok := strings.CutPrefix(parts[0], "="); ok {
		if len(parts) == 1 {
			return constant
		}
		s := joinParts(n, parts[1:])
		if s == "" || strings.HasPrefix(s, constant) {
			return s
		}
		return constant + s
	}
	var out []string
	for _, path := range parts {
		if values := selectValues(n, path); len(values) > 0 {
			out = append(out, values[0])
		}
	}
	return strings.Join(out, " ")
}

// sumTerms evaluates signed paths such as "+A-B". It returns "" if no path has a value. A value that is not a
// decimal is returned instead of the sum, so that the field fails its format check.
func sumTerms(n *markup.Node, expression string) string {
	total, found := new(big.Rat), false
	for term := range strings.FieldsSeq(strings.NewReplacer("+", " +", "-", " -").Replace(expression)) {
		for _, s := range selectValues(n, term[1:]) {
			amount, ok := decimal(s)
			if !ok {
				return s
			}
			if term[0] == '-' {
				amount.Neg(amount)
			}
			total.Add(total, amount)
			found = true
		}
	}
	if !found {
		return ""
	}
	return formatDecimal(total)
}

// formatDecimal returns r with two to eight decimals.
func formatDecimal(r *big.Rat) string {
	s := r.FloatString(8)
	return s[:max(len(s)-6, len(strings.TrimRight(s, "0")))]
}

// selectValues returns the non-empty texts at path, or the values of an attribute if path ends in "@name".
func selectValues(n *markup.Node, path string) []string {
	attribute := ""
	if i := strings.LastIndexByte(path, '@'); i > strings.LastIndexByte(path, ']') {
		path, attribute = path[:i], path[i+1:]
	}
	var out []string
	for _, k := range selectNodes(n, path) {
		s := k.Value()
		if attribute != "" {
			s = k.Attr(attribute)
		}
		if s != "" {
			out = append(out, s)
		}
	}
	return out
}

// selectNodes returns the elements at path below n, or n itself if path is empty. Namespace prefixes are ignored.
// Any step may end in a filter on a child or attribute: [A] requires a value, [A!] no value, [A=x|y] one of
// the listed values, and [A!=x|y] none of them. [1] selects only the first element.
func selectNodes(n *markup.Node, path string) []*markup.Node {
	steps, rest, filtered := strings.Cut(path, "[")
	nodes := []*markup.Node{n}
	if steps != "" {
		nodes = n.All(steps)
	}
	if !filtered {
		return nodes
	}
	filter, rest, _ := strings.Cut(rest, "]")
	if filter == "1" && len(nodes) > 0 {
		return selectNodes(nodes[0], strings.TrimPrefix(rest, "/"))
	}
	subject, list, compared := strings.Cut(filter, "=")
	subject, negated := strings.CutSuffix(subject, "!")
	listed := strings.Split(list, "|")
	var out []*markup.Node
	for _, k := range nodes {
		matches := slices.ContainsFunc(selectValues(k, subject), func(s string) bool { return !compared || slices.Contains(listed, s) })
		if matches != negated {
			out = append(out, selectNodes(k, strings.TrimPrefix(rest, "/"))...)
		}
	}
	return out
}
