package ui

import (
	"strings"
	"testing"
)

// Where a link replaces a command, no language shows that command any more.
func TestLinksReplaceCommands(t *testing.T) {
	t.Parallel()
	english, err := readMessages("en")
	if err != nil {
		t.Fatal(err)
	}
	u, err := New()
	if err != nil {
		t.Fatal(err)
	}
	for key, format := range english {
		message := formatVerbPattern.ReplaceAllString(format, "1")
		if !strings.HasPrefix(key, serverGroup+"llm.") || findRemedy(message) == nil {
			continue
		}
		for _, language := range []string{"en", "de", "fr"} {
			if shown := u.In(language).Said(message); strings.Contains(shown, "recto llm") {
				t.Errorf("%s, %s: the page shows %q", language, key, shown)
			}
		}
	}
	if got := findRemedy("far rejected the API key: set a new one with recto llm models key far"); got == nil || got.Href != "/cloud?edit=far#add" {
		t.Errorf("a rejected key links to %+v", got)
	}
}
