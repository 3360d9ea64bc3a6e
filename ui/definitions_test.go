package ui

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestFindingsHaveTheirTexts(t *testing.T) {
	t.Parallel()
	for _, language := range Languages {
		m, err := readMessages(language)
		if err != nil {
			t.Fatal(err)
		}
		for key, english := range definedMessages("en") {
			if warning, ok := strings.CutPrefix(key, serverGroup); ok {
				if language != "en" && m[shownGroup+warning] == "" {
					t.Errorf("%s.server.json lacks %s for %q", language, shownGroup+warning, english)
				}
			} else if !strings.HasPrefix(key, "export_format.") && (m[key] == "" || (m[key] == english) != (language == "en")) {
				t.Errorf("%s.reasons.json has %q for %s, which package doc defines as %q", language, m[key], key, english)
			}
		}
		for _, code := range doc.ReasonCodes() {
			keys := []string{"finding." + string(code), "finding." + string(code) + "_text"}
			if !code.IsControl() {
				keys = []string{"waiting." + string(code)}
			} else if hold := code.Hold(); hold.IsQuestion() && hold.IsClearedBy(doc.ClearedByTypeChange) {
				keys = keys[:1] // a question is shown as a finding only if it outlasts a change of type
			}
			for _, key := range keys {
				if m[key] == "" {
					t.Errorf("%s.reasons.json lacks %s", language, key)
				}
			}
		}
	}
}
