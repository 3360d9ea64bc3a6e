package detect

import (
	"os"
	"strings"
	"testing"
)

func TestManualListsRulesAndReasons(t *testing.T) {
	t.Parallel()
	manual, err := os.ReadFile("../../../docs/reference/detection.md")
	if err != nil {
		t.Fatal(err)
	}
	check := func(code, text string) {
		if row := "| `" + code + "` | " + text + " |"; !strings.Contains(string(manual), row) {
			t.Errorf("the manual lacks the row %s", row)
		}
	}
	check(confirmedRule.code, confirmedRule.text)
	for _, r := range policy {
		check(r.code, r.text)
	}
	for code, text := range reasonTexts {
		check(code, text)
	}
}
