package fill_test

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// TestManual_ShowsWhatLeaves: the example for the data protection officer in docs/llm.md is what a provider gets, line by line.
func TestManual_ShowsWhatLeaves(t *testing.T) {
	t.Parallel()
	manual, err := os.ReadFile("../../../docs/llm.md")
	if err != nil {
		t.Fatal(err)
	}
	_, example, _ := strings.Cut(string(manual), "by page ")
	example, _, _ = strings.Cut(example, "```")
	lines := strings.Split(strings.TrimSpace(example), "\n")
	if len(lines) < 2 {
		t.Fatal("docs/llm.md has no such example")
	}
	shown := map[doc.DisclosureLevel][]string{}
	var printed []string
	for _, l := range lines[1:] {
		page, masked, _ := strings.Cut(l, "  ")
		shown[doc.CloudPage], shown[doc.CloudMasked] = append(shown[doc.CloudPage], page), append(shown[doc.CloudMasked], strings.TrimSpace(masked))
		printed = append(printed, page)
	}
	for form, want := range shown {
		s := &site{settings: doc.LLMSettings{Providers: []doc.Provider{cloud}, Policy: doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: form}}}}}
		s.asker(t, llmtest.Config{Labels: slipLabels}).Complete(t.Context(), slip(t, printed...))
		var body struct {
			Messages []struct{ Content string }
		}
		if err := json.Unmarshal(s.standin.Requests()[0].Body, &body); err != nil {
			t.Fatal(err)
		}
		asked, sent, _ := strings.Cut(body.Messages[1].Content, prompt.DocumentHeading+"\n")
		sent, _, _ = strings.Cut(sent, prompt.FormatHeading)
		if got := strings.Split(strings.TrimSpace(sent), "\n"); strings.Join(got, "\n") != strings.Join(want, "\n") {
			t.Errorf("by %s a provider gets\n%s\nand the manual says\n%s", form, strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
		if !strings.Contains(asked, "employee: Employee (name)\n") || strings.Contains(body.Messages[1].Content, "slip.pdf") {
			t.Errorf("by %s it is asked %q", form, asked)
		}
	}
}
