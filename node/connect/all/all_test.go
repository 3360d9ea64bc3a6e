package all_test

import (
	"encoding/json"
	"io/fs"
	"regexp"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/ui"
)

var places = regexp.MustCompile(`%(\[\d+\])?[a-z]`)

// Each kind has its texts in all languages, with the same things to fill in.
func TestKindsSpeakAllLanguages(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, k := range all.Kinds() {
		if seen[k.Name] {
			t.Errorf("two kinds are called %s", k.Name)
		}
		seen[k.Name] = true
		texts := map[string]map[string]map[string]string{}
		for _, language := range ui.Languages {
			raw, err := fs.ReadFile(k.Files, language+".json")
			if err != nil {
				t.Fatal(err)
			}
			var own map[string]map[string]string
			if err := json.Unmarshal(raw, &own); err != nil {
				t.Fatalf("%s, %s: %v", k.Name, language, err)
			}
			for _, group := range []string{"server", "server_former", "message"} {
				delete(own, group) // TestMessagesAreTranslated in node/e2e checks these
			}
			texts[language] = own
		}
		for _, name := range []string{"title", "heading", "lead", "add"} {
			if texts["en"][k.Name][name] == "" {
				t.Errorf("%s has no text %s", k.Name, name)
			}
		}
		for _, language := range ui.Languages {
			for group, english := range texts["en"] {
				if len(texts[language][group]) != len(english) {
					t.Errorf("%s, %s: group %s has %d texts, English %d", k.Name, language, group, len(texts[language][group]), len(english))
				}
				for key, text := range english {
					got, want := places.FindAllString(texts[language][group][key], -1), places.FindAllString(text, -1)
					slices.Sort(got)
					slices.Sort(want)
					if texts[language][group][key] == "" || !slices.Equal(got, want) {
						t.Errorf("%s, %s, %q: %v to fill in, English %v", k.Name, language, key, got, want)
					}
				}
			}
		}
	}
}
