package llmtest

import "strings"

// identifyByText works out which test document the text in lines comes from, and returns its key in Config.Labels.
// It picks the document with the most correct values that occur verbatim in the text. It returns "" if there is
// none.
func (s *Server) identifyByText(lines string) string {
	best, bestCount := "", 0
	for name, labels := range s.cfg.Labels {
		n := 0
		for field, l := range labels {
			if !strings.Contains(field, "@") && l != "" && strings.Contains(lines, l) {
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
		cells := strings.Split(strings.ReplaceAll(l, " | ", "  "), "  ")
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
