package main

import (
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

var legalForm = regexp.MustCompile(`(?i),? (AB|AG|B\.?V|Corp|GmbH|Inc|Limited|LLC|Ltda?|PLC|S\.?A|S\.?r\.?l|Sdn\.? Bhd)\.?$`)

// withVariations returns d as a model may spell it. Each variation applies to each property or column with the given
// probability: a text has another letter case, a name lacks its legal form, and a date is given as printed.
func withVariations(t doc.Type, d document, rate float64, r *rand.Rand) document {
	varied := map[string]string{}
	var vary func(spec doc.FieldSpec, parents []string)
	vary = func(spec doc.FieldSpec, parents []string) {
		pointers := pointersOf(d.Data, spec, parents)
		for _, column := range spec.Columns {
			vary(column, pointers)
		}
		isRespelled, isShortened := r.Float64() < rate, r.Float64() < rate
		for _, pointer := range pointers {
			text, isText := valueAt(d.Data, pointer).(string)
			printed := d.Printed[pointer]
			switch {
			case !isText || isOption(spec):
			case spec.Type == doc.Date:
				if dates := value.FindDates(printed, value.Hints{}); isRespelled && len(dates) == 1 {
					varied[pointer] = printed[dates[0].Start:dates[0].End]
				}
			case printed == "": // otherwise the text is a code that the schema prescribes
				if isShortened {
					text = legalForm.ReplaceAllString(text, "")
				}
				if isRespelled {
					text = changeCase(text)
				}
				varied[pointer] = text
			}
		}
	}
	for _, spec := range t.Fields {
		vary(spec, []string{""})
	}
	d.Data, _ = mapTexts(d.Data, "", func(pointer, text string) string {
		if v, ok := varied[pointer]; ok {
			return v
		}
		return text
	}).(map[string]any)
	return d
}

// pointersOf returns the pointers to the values, items or rows of a field in the given objects of data.
func pointersOf(data any, spec doc.FieldSpec, parents []string) (pointers []string) {
	for _, parent := range parents {
		items, isList := valueAt(data, parent+spec.Pointer).([]any)
		if !isList {
			pointers = append(pointers, parent+spec.Pointer)
		}
		for i := range items {
			pointers = append(pointers, parent+spec.Pointer+"/"+strconv.Itoa(i))
		}
	}
	return pointers
}

// changeCase returns text in title case, or in capitals if it is in title case. Words with digits stay as they are.
func changeCase(text string) string {
	title, upper := strings.Split(text, " "), strings.Split(text, " ")
	for i, word := range title {
		if letters := []rune(strings.ToLower(word)); word != "" && !value.HasDigit(word) {
			title[i], upper[i] = strings.ToUpper(string(letters[0]))+string(letters[1:]), strings.ToUpper(word)
		}
	}
	if changed := strings.Join(title, " "); changed != text {
		return changed
	}
	return strings.Join(upper, " ")
}

// mapTexts returns a copy of the JSON value v in which change has replaced each string.
func mapTexts(v any, pointer string, change func(pointer, text string) string) any {
	switch v := v.(type) {
	case string:
		return change(pointer, v)
	case []any:
		items := make([]any, len(v))
		for i, item := range v {
			items[i] = mapTexts(item, pointer+"/"+strconv.Itoa(i), change)
		}
		return items
	case map[string]any:
		members := map[string]any{}
		for name, member := range v {
			members[name] = mapTexts(member, pointer+"/"+name, change)
		}
		return members
	}
	return v
}

// inCaseOf returns got with the letter case of want.
func inCaseOf(got, want any) any {
	return mapTexts(got, "", func(pointer, text string) string {
		if right, ok := valueAt(want, pointer).(string); ok && strings.EqualFold(text, right) {
			return right
		}
		return text
	})
}
