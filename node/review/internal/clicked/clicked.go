// Package clicked reads the value that a reviewer points at on a page, with the parser that reads documents. It never
// completes a value: a date without a year is rejected.
package clicked

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Value is a canonical value, and the box around its words.
type Value struct {
	Value string
	Box   doc.Box
}

// maxWords is the largest number of words in a value of the types that are not searched for in running text.
var maxWords = map[doc.FieldType]int{doc.Money: 6, doc.Number: 5, doc.Percent: 2, doc.Country: 4, doc.Phone: 6}

// At returns the whole value of type ft to which the word in the middle of box belongs. It returns false if there is none.
func At(ft doc.FieldType, words []doc.Word, box doc.Box, h value.Hints) (Value, bool) {
	run, at := findRun(words, box)
	if at < 0 {
		return Value{}, false
	}
	if ft == doc.Text || ft == doc.Name || ft == doc.Address || ft == doc.Choice {
		return readWords(ft, run, h)
	}
	if v, ok := searchRun(ft, run, at, h); ok {
		return v, true
	}
	for n := min(maxWords[ft], len(run)); n > 1; n-- {
		for from := max(0, at-n+1); from <= at && from+n <= len(run); from++ {
			if isOneValue(ft, joinWords(run[from:from+n]), h) {
				return readWords(ft, run[from:from+n], h)
			}
		}
	}
	return readWords(ft, run[at:at+1], h)
}

// Read returns the value of type ft that text states. It returns false if text states none, or several.
func Read(ft doc.FieldType, text string, h value.Hints) (string, bool) {
	if found := search(ft, value.Plain(text), h); len(found) == 1 {
		return found[0].Value, true
	} else if len(found) > 1 {
		return "", false
	}
	parsed, ok := value.Parse(ft, trimPunctuation(ft, text), h)
	if !ok || parsed.Doubts&(value.Qualified|value.Unexplained|value.ExtraDecimals) != 0 {
		return "", false
	}
	return parsed.Value, true
}

// isOneValue reports whether every word of text belongs to one value of type ft.
func isOneValue(ft doc.FieldType, text string, h value.Hints) bool {
	parsed, ok := value.Parse(ft, trimPunctuation(ft, text), h)
	return ok && parsed.Doubts&^value.TwoReadings == 0 && (ft != doc.Phone || !value.HasLetters(text, 1))
}

// search returns the values in a running text, for the types whose form shows where a value begins and ends.
func search(ft doc.FieldType, text string, h value.Hints) []value.Found {
	switch ft {
	case doc.Date, doc.Duration:
		return value.Find(ft, text, h)
	case doc.IBAN, doc.VATID, doc.Email, doc.Phone:
		return value.FindCodes(ft, text, h)
	case doc.Currency:
		return slices.DeleteFunc(value.FindCurrencies(text, h), func(f value.Found) bool { return f.Value == "" })
	}
	return nil
}

// searchRun returns the result of search that includes run[at].
func searchRun(ft doc.FieldType, run []doc.Word, at int, h value.Hints) (Value, bool) {
	var text strings.Builder
	starts := []int{0}
	for _, w := range run {
		text.WriteString(value.Plain(w.Text) + " ")
		starts = append(starts, text.Len())
	}
	for _, found := range search(ft, text.String(), h) {
		includes := func(i int) bool { return found.Start < starts[i+1]-1 && starts[i] < found.End }
		if !includes(at) {
			continue
		}
		v := Value{Value: found.Value}
		for i, w := range run {
			if includes(i) {
				v.Box = v.Box.Union(w.Box)
			}
		}
		return v, true
	}
	return Value{}, false
}

func readWords(ft doc.FieldType, words []doc.Word, h value.Hints) (v Value, ok bool) {
	for _, w := range words {
		v.Box = v.Box.Union(w.Box)
	}
	v.Value, ok = Read(ft, joinWords(words), h)
	return v, ok
}

func joinWords(words []doc.Word) string {
	texts := make([]string, len(words))
	for i, w := range words {
		texts[i] = w.Text
	}
	return strings.Join(texts, " ")
}

// trimPunctuation removes the punctuation of a sentence from text. Brackets around a number are its minus sign.
func trimPunctuation(ft doc.FieldType, text string) string {
	text = strings.TrimLeft(strings.TrimRight(text, " :;,"), " :;")
	isNumber := ft == doc.Money || ft == doc.Number
	if isNumber || ft == doc.Percent {
		text = strings.TrimSuffix(text, ".")
	}
	if open := strings.Index(text, "("); (open > 0 || open == 0 && isNumber) && strings.Contains(text, ")") {
		return text
	}
	return strings.TrimRight(strings.TrimLeft(text, "(["), ")]")
}

// findRun returns the words on the line of box that no wide gap or separator divides from box, and the index of the
// word at box. The index is -1 if there is no such word.
func findRun(words []doc.Word, box doc.Box) (run []doc.Word, at int) {
	for _, w := range words {
		if shared := min(w.Box[3], box[3]) - max(w.Box[1], box[1]); 2*shared > min(w.Box.H(), box.H()) {
			run = append(run, w)
		}
	}
	slices.SortStableFunc(run, func(a, b doc.Word) int { return cmp.Compare(a.Box[0], b.Box[0]) })
	middle := (box[0] + box[2]) / 2
	if at = slices.IndexFunc(run, func(w doc.Word) bool { return w.Box[0] <= middle && middle <= w.Box[2] }); at < 0 {
		return nil, -1
	}
	maxGap := run[at].Box.H() * 11 / 10
	isSeparator := func(w doc.Word) bool { return strings.Trim(w.Text, "·•|–—") == "" }
	continues := func(i int) bool {
		return !isSeparator(run[i-1]) && !isSeparator(run[i]) && run[i].Box[0]-run[i-1].Box[2] <= maxGap
	}
	from, to := at, at+1
	for from > 0 && continues(from) {
		from--
	}
	for to < len(run) && continues(to) {
		to++
	}
	return run[from:to], at - from
}
