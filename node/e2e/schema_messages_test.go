package e2e_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/ui"
)

func TestSchemaErrorsAreTranslatedWhole(t *testing.T) {
	t.Parallel()
	pages, err := ui.New()
	if err != nil {
		t.Fatal(err)
	}
	english := regexp.MustCompile(`\b(cannot|must|invalid|expected|unexpected|line)\b|%!`)
	for _, schema := range []string{
		`{"type": "object",}`, `{"type":`, `{"type": "string"}`, `{"type": "text"}`, `{"$ref": "other.json"}`,
		`{"properties": {"a": "string"}}`, `{"properties": {"a": {"type": "text"}}}`, `{"properties": {"a": {"enum": 1}}}`,
		strings.Repeat(`{"items":`, 500) + "{}" + strings.Repeat("}", 500),
	} {
		_, err := jsonschema.Convert([]byte(schema), "a")
		if err == nil {
			t.Fatalf("%s is accepted", schema)
		}
		for _, language := range ui.Languages[1:] {
			if got := pages.In(language).Said(err.Error()); ui.IsEnglish(got) || english.MatchString(got) {
				t.Errorf("%s: %s", language, got)
			}
		}
	}
}
