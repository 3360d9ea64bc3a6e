package llmtest

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// answerDraft returns the response to a request for a draft. A labelled document gets its LabelDraft, or else a text
// field for each of its single values. Otherwise the fields are the comma-separated parts of the description.
func (s *Server) answerDraft(text string) string {
	description, lines, _ := strings.Cut(strings.TrimPrefix(text, prompt.DescriptionHeading), prompt.DocumentHeading)
	labels := s.cfg.Labels[s.identifyByText(lines)]
	if labels[LabelDraft] != "" {
		return labels[LabelDraft]
	}
	names := slices.Sorted(maps.Keys(labels))
	if len(names) == 0 {
		names = strings.Split(description, ",")
	}
	draft := prompt.Draft{Fields: []prompt.DraftField{}}
	draft.Title, _, _ = strings.Cut(labels[LabelAbout], ": ")
	for _, name := range names {
		if name = strings.TrimSpace(name); name != "" && !strings.Contains(name, "@") && !strings.HasPrefix(labels[name], "[") {
			draft.Fields = append(draft.Fields, prompt.DraftField{
				Name: name, Kind: string(doc.Text), Options: []string{}, Children: []prompt.DraftField{},
			})
		}
	}
	return string(prompt.Marshal(draft))
}
