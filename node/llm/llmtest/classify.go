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
