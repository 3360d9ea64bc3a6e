package rules

import (
	"maps"
	"slices"

	"github.com/expr-lang/expr/ast"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
)

// A failed look-up fails "in", but passes "not in". So a rule that passes is evaluated again for each entry that one of
// its keys may stand for, and must pass with that entry too. This covers every way of negating or nesting a look-up.

// entryID names a key of a list.
type entryID struct{ list, key string }

// openKey is a key whose similar entries may change the result of the current rule.
type openKey struct {
	entryID
	field   string
	reading reflist.Reading
}

const causeSimilar = "The list %s has an entry that may be meant: its key differs only in notation or in one character."

// similarSteps is what one search for similar entries counts against maxSteps.
const similarSteps = 20

// readingOf returns how far the characters of f can be trusted.
func readingOf(f *doc.Field) reflist.Reading {
	switch {
	case f.IsVerified():
		return reflist.Verified
	case f.Handwritten:
		return reflist.Handwritten
	case slices.Contains([]doc.Source{doc.FromText, doc.FromForm, doc.FromXML, doc.FromBarcode, doc.FromPerson}, f.Source):
		return reflist.Stated
	}
	return reflist.Recognised
}

// checkSimilar evaluates a condition that is true again, with the similar entries of its open keys. It returns a value
// with a cause unless the condition stays true.
func (e *evaluation) checkSimilar(condition term) value {
	matches := e.matches
	defer func() { e.assumed, e.matches = nil, matches }()
	return e.assumeEach(condition, map[entryID]int{}, map[openKey]bool{})
}

// assumeEach adds each similar entry of the open keys to assumed, and then one for all keys at once. It skips the keys
// in seen. An assumption may lead the condition to further keys, as the right side of "or" has them.
func (e *evaluation) assumeEach(condition term, assumed map[entryID]int, seen map[openKey]bool) value {
	var open []openKey
	for _, key := range e.openKeys {
		if !seen[key] {
			seen[key], open = true, append(open, key)
		}
	}
	defer func() {
		for _, key := range open {
			delete(seen, key)
		}
	}()
	assume := func(rows map[entryID]int, key openKey) value {
		e.assumed, e.openKeys = rows, nil
		if v := condition.eval(e); v.cause != "" || !v.truth {
			return e.similarFailure(key, rows[key.entryID])
		}
		return e.assumeEach(condition, rows, seen)
	}
	var last openKey
	together := maps.Clone(assumed)
	for _, key := range open {
		if e.steps += similarSteps; e.steps > maxSteps {
			return value{cause: causeTooCostly}
		}
		for _, row := range e.lists[key.list].Similar(key.key, key.reading) {
			one := maps.Clone(assumed)
			last, one[key.entryID], together[key.entryID] = key, row, row
			if v := assume(one, key); v.cause != "" {
				return v
			}
		}
	}
	if len(together) > len(assumed)+1 {
		return assume(together, last)
	}
	return value{truth: true}
}

// similarFailure returns the result of a rule that does not pass if key stands for the given row.
func (e *evaluation) similarFailure(key openKey, row int) value {
	e.unknownKey = Match{List: key.list, KeyField: key.field}
	switch {
	case e.steps > maxSteps:
		return value{cause: causeTooCostly}
	case row == reflist.OmittedRow:
		return unknown("The file of the list %s has this key in a hidden row, or above its entries.", key.list)
	}
	return unknown(causeSimilar, key.list)
}

// excludeSimilarTexts returns membership, the term of "key in array" under a negation. The returned term has a cause if the
// key is none of the array's texts, but may stand for one.
func excludeSimilarTexts(membership, key term, array *ast.ArrayNode) (term, error) {
	var rows [][]string
	for _, element := range array.Nodes {
		if text, ok := element.(*ast.StringNode); ok {
			rows = append(rows, []string{text.Value})
		}
	}
	texts, err := reflist.New([]string{"key"}, "key", rows)
	return term{kind: kindBool, eval: func(e *evaluation) value {
		v := membership.eval(e)
		if v.cause != "" || v.truth {
			return v
		}
		e.steps += similarSteps
		if k := key.eval(e); len(texts.Similar(k.text, k.reading)) > 0 {
			return unknown(causeSimilar, array.String())
		}
		return v
	}}, err
}
