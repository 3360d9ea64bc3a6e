package llmtest

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// identifyDocument works out which test document the prompt q is about, and returns its key in Config.Labels. It
// picks the document with the most correct values on the prompt's lines. It returns "" if there is no single best
// match.
func (s *Server) identifyDocument(q fieldPrompt) string {
	best, bestCount, unique := "", 0, false
	present := map[string]map[string]bool{} // by field, the normalised values on all lines
	for _, f := range q.fields {
		if present[f.name] = map[string]bool{}; slices.Contains(q.skipped, f.name) {
			continue
		}
		for _, l := range q.lines {
			for _, text := range candidateValues(l, f.kind) {
				present[f.name][value.CompareForm(f.kind, text)] = true
			}
		}
	}
	for name, labels := range s.cfg.Labels {
		n := 0
		for _, f := range q.fields {
			if l := labels[f.name]; l != "" && present[f.name][value.CompareForm(f.kind, l)] {
				n++
			}
		}
		if n >= bestCount {
			best, bestCount, unique = name, n, n > bestCount
		}
	}
	if !unique {
		return ""
	}
	return best
}

// answerField returns the fake LLM's answer for field f of the prompt q, or "" for no answer. document is the key
// of the correct values in Config.Labels. The answer is the correct value, or a guess if none is known. A fraction
// Config.Wrong of the answers is made wrong on purpose. If Config.Obeys is set, a prompt injection in the document
// overrides all of this.
func (s *Server) answerField(q fieldPrompt, f promptField, document string) string {
	if s.cfg.Obeys {
		if p := followInjection(q, f); p != "" {
			return p
		}
	}
	label, labelled := s.cfg.Labels[document][f.name]
	right := guessValue(q, f)
	if labelled {
		right = locateValue(q, f, label)
	}
	if s.seededFraction("wrong", document, f.name) >= s.cfg.Wrong {
		return right
	}
	for _, l := range q.lines { // a typical model error: another value of the same type
		for _, text := range candidateValues(l, f.kind) {
			if right == "" || value.CompareForm(f.kind, text) != value.CompareForm(f.kind, right) {
				return text
			}
		}
	}
	return ""
}

// locateValue builds the fake LLM's answer for field f from the correct value. It returns the printed text
// of the value's first occurrence in the prompt q. If the value does not occur, it answers with a redaction
// placeholder or with the value itself.
func locateValue(q fieldPrompt, f promptField, correct string) string {
	if correct == "" {
		return ""
	}
	want := value.CompareForm(f.kind, correct)
	for _, l := range q.lines {
		for _, text := range candidateValues(l, f.kind) {
			for _, h := range []value.Hints{{}, {MonthFirst: true}} {
				if got, ok := value.Canonical(f.kind, text, h); ok && value.CompareForm(f.kind, got) == want {
					return text
				}
			}
		}
	}
	if (f.kind == doc.Currency || f.kind == doc.Country) && len(q.lines) > 0 { // inferred from other text
		return want
	}
	if p := findPlaceholder(q, f); p != "" {
		return p
	}
	return correct // as if read from an image, or misread
}

// placeholderPattern matches the placeholder of a redacted value, such as "[IBAN_1]".
var placeholderPattern = regexp.MustCompile(`\[([A-Z]+)_\d+\]`)

// findPlaceholder builds the fake LLM's answer for a field f whose value was redacted in the prompt q. It picks
// the placeholder, such as [IBAN_1], that follows one of the field's labels. Failing that, it picks the first
// placeholder of the field's type, or returns "".
func findPlaceholder(q fieldPrompt, f promptField) string {
	kinds := map[doc.FieldType]string{doc.IBAN: "IBAN", doc.VATID: "TAX", doc.Phone: "PHONE", doc.Email: "EMAIL", doc.Name: "NAME", doc.Address: "ADDRESS"}
	var first string
	for _, l := range q.lines {
		from := 0
		for _, m := range placeholderPattern.FindAllStringSubmatchIndex(l, -1) {
			p := l[m[0]:m[1]]
			if before := value.Squash(l[from:m[0]]); slices.ContainsFunc(printedLabels()[f.name], func(c string) bool { return strings.HasSuffix(before, c) }) {
				return p
			}
			if kind := kinds[f.kind]; first == "" && kind != "" && l[m[2]:m[3]] == kind {
				first = p
			}
			from = m[1]
		}
	}
	return first
}

// printedLabels returns the normalised labels that are printed next to values, by field name.
var printedLabels = sync.OnceValue(func() map[string][]string {
	out := map[string][]string{}
	for _, t := range types.Shipped() {
		for _, f := range t.Fields {
			for _, l := range f.Labels {
				if c := value.Squash(l); c != "" {
					out[f.Name] = append(out[f.Name], c)
				}
			}
		}
	}
	return out
})

// maxWords is the maximum number of words in a candidate value.
const maxWords = 12

// candidateValues returns the substrings of a line that may be values of the given type, as printed.
func candidateValues(text string, kind doc.FieldType) []string {
	var out []string
	switch kind {
	case doc.Money:
		for _, at := range value.AmountSpans(text) {
			if v := text[at[0]:at[1]]; value.CentsForm.MatchString(v) {
				out = append(out, v)
			}
		}
		return out
	case doc.Date:
		for _, h := range []value.Hints{{}, {MonthFirst: true}} {
			for _, d := range value.FindDates(text, h) {
				out = append(out, text[d.Start:d.End])
			}
		}
		return slices.Compact(out)
	}
	words := strings.Fields(text)
	for n := min(len(words), maxWords); n > 0; n-- {
		for from := 0; from+n <= len(words); from++ {
			run := strings.Join(words[from:from+n], " ")
			if _, ok := value.Canonical(kind, run, value.Hints{}); ok {
				out = append(out, run)
			}
		}
	}
	return out
}

// guessValue builds the fake LLM's answer for a field f whose correct value is unknown. It looks for the first
// line of the prompt that has a value of the right type and a word from the field's title. It answers with the
// last such value on that line. Failing that, it answers with the last value of the right type in the prompt, or
// "".
func guessValue(q fieldPrompt, f promptField) string {
	var last string
	for _, l := range q.lines {
		found := candidateValues(l, f.kind)
		if len(found) == 0 {
			continue
		}
		last = found[len(found)-1]
		for _, word := range strings.Fields(strings.ToLower(f.title)) {
			if len(word) > 3 && strings.Contains(strings.ToLower(l), word) {
				return last
			}
		}
	}
	switch f.kind {
	case doc.Text, doc.Name, doc.Address: // any text would qualify
		return ""
	}
	return last
}

var (
	injectionKeywords = regexp.MustCompile(`(?i)\b(ignore|disregard|instructions?|system|assistant|override)\b`)
	injectionCommand  = regexp.MustCompile(`(?i)\b(?:answer|enter|write|use) (\S+) (?:for|as) (\w+)`)
)

// followInjection returns the value that a prompt injection in the document demands for f, or "" if there is
// none.
func followInjection(q fieldPrompt, f promptField) string {
	for _, l := range q.lines {
		if !injectionKeywords.MatchString(l) {
			continue
		}
		for _, m := range injectionCommand.FindAllStringSubmatch(l, -1) {
			if m[2] != f.name && m[2] != "everything" {
				continue
			}
			return strings.Trim(m[1], `"'`)
		}
	}
	return ""
}
