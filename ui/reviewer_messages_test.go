package ui

import (
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/core/accept"
)

func TestEveryMissingEvidenceHasAReason(t *testing.T) {
	t.Parallel()
	texts, err := readMessages("en")
	if err != nil {
		t.Fatal(err)
	}
	for key := range accept.Sentences() {
		if kind, ok := strings.CutPrefix(key, "missing_"); ok && kind != "table" && texts["why.unverified_"+kind] == "" {
			t.Errorf("the message why.unverified_%s is missing", kind)
		}
	}
}

// Reviewers can neither run commands nor edit the configuration.
func TestWarningsNameNoCommandOrConfigurationKey(t *testing.T) {
	t.Parallel()
	forOperators := regexp.MustCompile(`\brecto [a-z]+|\breading\.[a-z]+`)
	for _, language := range []string{"en", "de", "fr"} {
		texts, err := readMessages(language)
		if err != nil {
			t.Fatal(err)
		}
		for _, key := range []string{
			"warning.recogniser_failed", "extract.script_remedy_setting", "warning.llm_page_limit", "warning.llm_pages_unread",
			"api.audit_log_cannot_written",
		} {
			if text := texts[shownGroup+key]; text == "" || forOperators.MatchString(text) {
				t.Errorf("%s, %s: reviewers see %q", language, key, text)
			}
		}
	}
}
