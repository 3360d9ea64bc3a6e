package llmtest

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

// classifyMarker separates the document's lines from the list of document types in a classification prompt.
const classifyMarker = "--- the types"

var typeLinePattern = regexp.MustCompile(`(?m)^([a-z][a-z0-9_]*): .* \(.*\)$`)

// Label keys for classification: the name of the document's type, and a description for a document that has no
// type. They cannot clash with field names.
const (
	LabelType  = "@type"
	LabelAbout = "@about"
)

// answerClassification returns the fake LLM's JSON response to a prompt that asks for a document's type. text is
// the prompt, and document is the key of the correct values in Config.Labels. The response names the correct type
// if the prompt offers it as a choice. It also has a description of the document.
func (s *Server) answerClassification(text, document string) string {
	lines, listed, _ := strings.Cut(text, classifyMarker)
	_, lines, _ = strings.Cut(lines, "\n") // the heading
	if s.cfg.Labels[document] == nil {
		document = s.identifyByText(lines)
	}
	labels := s.cfg.Labels[document]
	if labels == nil {
		labels = map[string]string{LabelAbout: describeDocument(lines)}
	}
	title, printed, _ := strings.Cut(labels[LabelAbout], ": ")
	out := map[string]any{"title": title, "labels": slices.Collect(strings.Lines(printed)), "type": "other"}
	for _, m := range typeLinePattern.FindAllStringSubmatch(listed, -1) {
		if m[1] == labels[LabelType] {
			out["type"] = m[1]
		}
	}
	b, err := json.Marshal(out)
	if err != nil {
		return "{}"
	}
	return string(b)
}

// identifyByText works out which test document the text in lines comes from, and returns its key in Config.Labels.
// It picks the document with the most correct values that occur verbatim in the text. It returns "" if there is
// none.
func (s *Server) identifyByText(lines string) string {
	best, bestCount := "", 0
	for name, labels := range s.cfg.Labels {
		n := 0
		for field, l := range labels {
			if field != LabelType && field != LabelAbout && l != "" && strings.Contains(lines, l) {
				n++
			}
		}
		if n > bestCount || n == bestCount && n > 0 && name < best {
			best, bestCount = name, n
		}
	}
	return best
}

// maxDescribedLabels is the maximum number of printed labels in the description of an unlabelled document.
const maxDescribedLabels = 8

// describeDocument makes up a short description of a document for the fake LLM, in the form "title: label, label".
// lines is the document's text as it appears in the prompt. The title is the first line that has a single cell and
// no digits. The labels are the first cells of lines with several cells. It returns "" if it finds no title or no
// labels.
func describeDocument(lines string) string {
	title, labels := "", []string{}
	for _, l := range strings.Split(lines, "\n") {
		cells := strings.Split(l, " | ")
		if strings.ContainsAny(cells[0], "0123456789,:") || strings.TrimSpace(cells[0]) == "" {
			continue
		}
		if len(cells) == 1 && title == "" {
			title = cells[0]
		}
		if len(cells) > 1 && len(labels) < maxDescribedLabels {
			labels = append(labels, cells[0])
		}
	}
	if title == "" || len(labels) == 0 {
		return ""
	}
	return title + ": " + strings.Join(labels, ", ")
}
