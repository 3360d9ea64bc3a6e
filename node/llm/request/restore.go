package request

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/redact"
)

// maxAboutRunes limits a model's description of a document.
const maxAboutRunes = 600

// restoreAnswer replaces the placeholders in the answer of p. shown is the prompt.
// A value with a placeholder that the model was not shown counts as unanswered.
func (r *reader) restoreAnswer(p *part, shown string) {
	a := &p.answer
	about, _ := r.redactor.Restore(redact.Clean(a.About), shown)
	a.About = string([]rune(about)[:min(len([]rune(about)), maxAboutRunes)])
	for _, s := range p.fields {
		for _, row := range a.Tables[s.Name] {
			for i, column := range s.Columns {
				row[i] = r.restoreValue(column, row[i], shown)
			}
		}
		values := a.Values[s.Name]
		for i, v := range values {
			values[i] = r.restoreValue(s, v, shown)
		}
		if kept := slices.DeleteFunc(values, func(v Value) bool { return v.JSON == nil }); len(kept) > 0 {
			a.Values[s.Name] = kept
		} else if len(values) > 0 {
			delete(a.Values, s.Name)
		}
	}
}

var isoDatePattern = regexp.MustCompile(`^"\d{4}-\d\d-\d\d`)

// restoreValue returns the value v of field s without placeholders, or the zero Value if one is unknown. A number or
// date that comes back as printed is converted.
func (r *reader) restoreValue(s doc.FieldSpec, v Value, shown string) Value {
	isKnown := true
	restore := func(text string) string {
		text, ok := r.redactor.Restore(text, shown)
		isKnown = isKnown && ok
		return text
	}
	if r.mask != nil {
		v.JSON, v.Printed = mapStrings(v.JSON, restore), restore(v.Printed)
	}
	if !isKnown || v.JSON == nil {
		return Value{}
	}
	wantsNumber := (s.Type == doc.Money || s.Type == doc.Number || s.Type == doc.Percent) && !bytes.Contains(s.Schema, []byte(`"string"`))
	wantsDate := s.Type == doc.Date && !isoDatePattern.Match(v.JSON) && (s.Schema == nil || bytes.Contains(s.Schema, []byte(`"date"`)))
	if v.JSON[0] != '"' || !wantsNumber && !wantsDate {
		return v
	}
	if canonical, ok := value.Canonical(s.Type, v.Text(), r.Finder.Hints()); ok && wantsDate {
		if value.IsAmbiguousDate(v.Text()) {
			v.AmbiguousDate = v.Text()
		}
		v.JSON = prompt.Marshal(canonical)
	} else if ok && json.Valid([]byte(canonical)) {
		v.JSON = json.RawMessage(canonical)
	}
	return v
}

// mapStrings returns raw with change applied to each string and member name.
func mapStrings(raw json.RawMessage, change func(string) string) json.RawMessage {
	if members, ok := prompt.Members(raw); ok {
		for i, m := range members {
			members[i] = prompt.Member{Name: change(m.Name), Value: mapStrings(m.Value, change)}
		}
		return prompt.Object(members)
	}
	if items, ok := prompt.Items(raw); ok {
		for i, item := range items {
			items[i] = mapStrings(item, change)
		}
		return prompt.Marshal(items)
	}
	if bytes.HasPrefix(raw, []byte(`"`)) {
		return prompt.Marshal(change(prompt.Text(raw)))
	}
	return raw
}
