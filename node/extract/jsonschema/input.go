package jsonschema

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// ParseInput returns the doc.Field.Value for a reviewer's text, if the text has a form that only the field's schema
// defines: the JSON of a structured field, a date with a time, or a duration in ISO 8601. It returns false if the text is
// to be parsed by the field's type. Errors: Invalid.
func ParseInput(s doc.FieldSpec, text string) (string, bool, error) {
	text = strings.TrimSpace(text)
	switch {
	case s.Structured:
		if _, err := decode([]byte(text)); err != nil {
			return "", false, doc.Errorf(doc.Invalid, "%s: the value is not valid JSON: %w", s.Name, err)
		}
		v, err := FromJSON(s, []byte(text))
		if err == nil && v == "" {
			err = doc.Errorf(doc.Invalid, "%s: to remove the value, leave it empty", s.Name)
		}
		return v, true, err
	case s.Type == doc.Date && strings.Contains(text, "T"), s.Type == doc.Duration && strings.HasPrefix(text, "P"):
		allowed, err := summaryOf(s)
		return text, err == nil && formats[allowed.body.text("format")] == s.Type && Check(s, text) == nil, err
	}
	return "", false, nil
}
