package jsonschema

import (
	"strconv"

	"github.com/recto-edge/recto/node/doc"
)

// listUnchecked returns one entry for each property of data that has unchecked values, in the order of data.
func listUnchecked(data any, values map[string]Value) (out []doc.ExtractionProblem) {
	counts := map[string]int{}
	var walk func(v any, pointer, property string)
	walk = func(v any, pointer, property string) {
		switch v := v.(type) {
		case *object:
			for _, key := range v.names() {
				walk(v.get(key), childPointer(pointer, key), childPointer(property, key))
			}
		case []any:
			for i, item := range v {
				walk(item, childPointer(pointer, i), property+"/*")
			}
		default:
			if !values[pointer].Unchecked {
				return
			}
			if counts[property]++; counts[property] == 1 {
				out = append(out, doc.ExtractionProblem{Code: doc.ProblemUnchecked, Pointer: property})
			}
		}
	}
	walk(data, "", "")
	for i := range out {
		subject := "1 value"
		if n := counts[out[i].Pointer]; n > 1 {
			subject = strconv.Itoa(n) + " values"
		}
		out[i].Message = subject + " cannot be checked against the page"
	}
	return out
}
