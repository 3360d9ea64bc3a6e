package pages

import (
	_ "embed"
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file reads from the name and description of a property which rows or values it asks for.

// scopeJSON holds the words of descriptions, by language and meaning.
//
//go:embed scope.json
var scopeJSON []byte

// comparisonsJSON holds the phrases that compare with a number, by language and relation. Those of "or >=" and "or <=" follow it.
//
//go:embed comparisons.json
var comparisonsJSON []byte

// scopeWords and comparisons return the meaning of each normalised word or phrase of their files.
var (
	scopeWords  = sync.OnceValue(func() map[string]string { return readMeanings(scopeJSON) })
	comparisons = sync.OnceValue(func() map[string]string { return readMeanings(comparisonsJSON) })
)

func readMeanings(file []byte) map[string]string {
	var languages map[string]map[string][]string
	if err := json.Unmarshal(file, &languages); err != nil {
		panic(err) // the file is embedded
	}
	meanings := map[string]string{}
	for _, lists := range languages {
		for meaning, words := range lists {
			for _, word := range words {
				meanings[value.Squash(word)] = meaning
			}
		}
	}
	return meanings
}

// mentions reports whether the name or description of s has a word with the given meaning that is not negated.
func mentions(s doc.FieldSpec, meaning string) bool {
	for word := range readScope(s).named {
		if scopeWords()[word] == meaning {
			return true
		}
	}
	return false
}

// AsksForDerivedValue reports whether s asks for a calculated number, or for a text in other words than the page's.
func AsksForDerivedValue(s doc.FieldSpec) bool {
	s.Description = strings.ReplaceAll(s.Description, "minus sign", "sign")
	return mentions(s, "calculated") || !IsNumeric(s.Type) && mentions(s, "reworded")
}

// AsksForCopy reports whether s asks for a text in the words of the page.
func AsksForCopy(s doc.FieldSpec) bool { return mentions(s, "copied") }

// AsksForLimit reports whether s asks for a limit, which a page may print with a comparison sign.
func AsksForLimit(s doc.FieldSpec) bool {
	return mentions(s, "limits") || mentions(s, "extremes") || strings.ContainsAny(s.Description, "<>≤≥")
}

// AsksForCurrency reports whether s asks for a currency.
func AsksForCurrency(s doc.FieldSpec) bool { return mentions(s, "currencies") }

// NamesPeriod reports whether s asks for a day or a month, whose figures may be printed in another order.
func NamesPeriod(s doc.FieldSpec) bool { return mentions(s, "periods") }

// AsksForSigns reports whether s speaks of the signs of its numbers.
func AsksForSigns(s doc.FieldSpec) bool { return mentions(s, "signed") }

// DefinesSign reports whether s states which sign its numbers have, or names an outflow, which has either sign.
func DefinesSign(s doc.FieldSpec) bool {
	isAboutSigns := func(word string) bool { return strings.HasPrefix(scopeWords()[word], "sign") }
	return slices.ContainsFunc(splitWords(s.Name+" "+s.Description), isAboutSigns)
}

// scope holds the words with which a list names the rows that it asks for, and those that it excludes.
type scope struct {
	named, excluded                map[string]bool
	includesTotals, excludesTotals bool
}

func readScope(s doc.FieldSpec) scope {
	out := scope{named: map[string]bool{}, excluded: map[string]bool{}}
	isTotal := func(word string) bool { return strings.HasSuffix(scopeWords()[word], "totals") }
	endsClause := func(r rune) bool { return strings.ContainsRune(".;)\n", r) }
	for clause := range strings.FieldsFuncSeq(s.Name+"."+s.Title+"."+s.Description, endsClause) {
		mode := ""
		for _, word := range splitWords(clause) {
			switch meaning := scopeWords()[word]; {
			case meaning == "exclude", meaning == "include" && mode == "": // "do not include" excludes
				mode = meaning
			case mode == "exclude":
				out.excluded[word], out.excludesTotals = true, out.excludesTotals || isTotal(word)
			default:
				isWanted := meaning == "subtotals" || meaning == "totals" && mode == "include" // "total" may name a column
				out.named[word], out.includesTotals = true, out.includesTotals || isWanted
			}
		}
	}
	for _, col := range s.Columns { // a property that marks totals, such as is_total
		isMark := col.Type == doc.YesNo || col.Type == doc.Choice
		if isMark && slices.ContainsFunc(splitWords(col.Name+" "+string(col.Schema)), isTotal) {
			out.includesTotals = true
		}
	}
	return out
}

// isNamedIn reports whether set has all words of text, after any label that ends with a colon.
func isNamedIn(set map[string]bool, text string) bool {
	words := splitWords(text[strings.LastIndex(strings.TrimRight(text, ": "), ":")+1:])
	return len(words) > 0 && fractionPresent(words, set) == 1
}

// rowTexts returns the texts by which a row may be selected: those of its cells, and then of its group headings.
func rowTexts(row structure.Row) (texts []string) {
	for _, cell := range slices.Concat(row.Cells, row.Groups) {
		texts = append(texts, cell.Text)
	}
	return texts
}

// filter returns a function that reports whether the scope excludes a row, given the rows of its table that the model
// returned. Either the scope names the text that all those have in a column, as in "only the North quay", or it
// excludes a text that none of them has.
func (s scope) filter(returned []structure.Row) func(structure.Row) bool {
	named, excluded := map[int]int{}, map[int]bool{}
	for _, row := range returned {
		for k, text := range rowTexts(row) {
			if isNamedIn(s.named, text) {
				named[k]++
			}
			excluded[k] = excluded[k] || isNamedIn(s.excluded, text)
		}
	}
	return func(row structure.Row) bool {
		for k, text := range rowTexts(row) {
			isUnselected := named[k] == len(returned) && text != "" && !isNamedIn(s.named, text)
			if isUnselected || !excluded[k] && value.HasLetters(text, 2) && isNamedIn(s.excluded, text) {
				return true
			}
		}
		return s.excludesTotals && locale.HasPrefix("sums", row.Text())
	}
}

// findUnwantedTotals reports for each row whether it is a total that the list does not ask for. Unless the list
// excludes totals, several with labels such as "Total assets" mean a statement whose results are lines like any other,
// and so does a total with a name of its own, such as "Net income".
func (t *tableMatcher) findUnwantedTotals() []bool {
	isTotal := func(l *tableLine) bool { return l != nil && l.tableRow().Kind == structure.RowTotal }
	out, n := make([]bool, len(t.rows)), count(t.printed, isTotal)
	isBare := func(l *tableLine) bool {
		if !isTotal(l) {
			return false
		}
		label := l.TextOf(l.Cells[0])
		return strings.HasSuffix(scopeWords()[value.Squash(label)], "totals") || locale.Has("carried over", label)
	}
	isStatement := n > 1 && count(t.printed, isBare) < n
	if !t.scope.includesTotals && (t.scope.excludesTotals || !isStatement) && 2*n < len(t.rows) {
		for i, l := range t.printed {
			out[i] = isTotal(l) && (t.scope.excludesTotals || locale.Has("sums", l.Text) || hasTotalsLabel(l.Row))
		}
	}
	return out
}

// maySelectRows reports whether the list may ask for only some rows: its description has a condition, or its name a
// qualifier that the document never prints, as in overdue_items.
func (t *tableMatcher) maySelectRows() bool {
	words := splitWords(t.spec.Name)
	isQualified := slices.ContainsFunc(words[:max(0, len(words)-1)], func(word string) bool {
		return scopeWords()[word] != "lists" && !t.HasFragment(word)
	})
	return isQualified || mentions(t.spec, "conditions") || mentions(t.spec, "empty") || mentions(t.spec, "selections") ||
		mentions(t.spec, "ranks") || AsksForLimit(t.spec) ||
		len(t.scope.excluded) > 0 && !t.scope.excludesTotals
}
