package typedraft

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// A value is never part of a proposed name. Text is a value if it has the form of one, or if a proposed field reads it.

// printedValue matches a word with a long number, an amount, a numeric date or an e-mail address. Years and short
// numbers occur in labels, as in "Box 12" and "Sales 2026".
var printedValue = regexp.MustCompile(`\S*(?:\d{5}|\d[.,]\d\d\b|\d[-/.]\d+[-/.]\d\d|\pL-\d{3}|\w@\w)`)

// includesValue reports whether a label includes a value of its document. Such text must not become part of a type, which
// every role can read, model requests contain, and erasure does not change.
func includesValue(label string) bool {
	label = listMarker.ReplaceAllString(label, "")
	return beforeValue(label) != label
}

// beforeValue returns heading up to its first value.
func beforeValue(heading string) string {
	end := len(heading)
	if at := printedValue.FindStringIndex(heading); at != nil {
		end = at[0]
	}
	for _, date := range value.FindDates(heading, value.Hints{}) {
		end = min(end, date.Start)
	}
	if end == len(heading) {
		return heading
	}
	return strings.TrimRight(heading[:end], " :#-–")
}

// fieldValues holds each line of the proposed fields' values, as its wordsKey.
type fieldValues map[string]bool

// nameWord matches a word without digits and punctuation.
var nameWord = regexp.MustCompile(`[\pL\pM]{2,}`)

// wordsKey identifies the words of text regardless of their order and case, so that "LEE, Ann" equals "Ann Lee".
func wordsKey(text string) string {
	words := nameWord.FindAllString(strings.ToLower(text), -1)
	slices.Sort(words)
	return strings.Join(words, " ")
}

// newFieldValues returns the values that rows have in s, apart from the text of checkboxes.
func newFieldValues(rows []Row, s series) fieldValues {
	values := fieldValues{}
	for _, r := range rows {
		if r.Kind == kindTable || r.Kind == kindChoice {
			continue
		}
		for _, d := range s {
			printed := d.field(r.Labels[0]).value
			values[wordsKey(printed)] = true
			for line := range strings.Lines(printed) {
				values[wordsKey(line)] = true
			}
		}
	}
	return values
}

// cut returns name up to its first value. A single word, such as "No" or "Service", is often both a value and part of a
// label, so it counts only next to another value, as a first name is next to a surname.
func (v fieldValues) cut(name string) string {
	words := nameWord.FindAllStringIndex(name, -1)
	isValue := func(first, last int) bool { return v[wordsKey(name[words[first][0]:words[last][1]])] }
	for first := range words {
		for last := first + 1; last < len(words); last++ {
			if isValue(first, last) || isValue(first, last-1) && isValue(last, last) {
				return strings.TrimRight(name[:words[first][0]], " :#-–,(")
			}
		}
	}
	return name
}

// removeFrom returns rows without values in their names, and reports whether it changed any. A field with a value in
// its label is left out, because other documents do not print that label.
func (v fieldValues) removeFrom(rows []Row) (kept []Row, changed bool) {
	titles := nameSet{}
	for _, r := range rows {
		titles.take(r.Name)
	}
	for _, r := range rows {
		if v.cut(r.Name) != r.Name && wordsKey(r.Name) != wordsKey(defaultTableTitle) {
			if changed = true; r.Kind != kindTable {
				continue
			}
			r.Name = titleOf(titles.take(defaultTableTitle))
		}
		var columns []Row
		for _, column := range r.Children {
			if name := v.cut(column.Name); name != column.Name {
				if changed = true; !isUsableLabel(name) {
					continue
				}
				column.Name, column.Labels = name, []string{name}
			}
			columns = append(columns, column)
		}
		r.Children = columns
		kept = append(kept, r)
	}
	return kept, changed
}
