package llmtest

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

// Labels holds the ground truth, by document and then by field. A field without an entry is unlabelled; an empty
// value means that the document has no such value.
type Labels map[string]map[string]string

// fieldPrompt is a parsed extraction prompt: the requested fields and the numbered lines to find them on.
type fieldPrompt struct {
	fields   []promptField
	lines    []promptLine
	pictured []int // numbers of the lines that are attached as images
}

// promptField is one field that an extraction prompt asks for.
type promptField struct {
	name, title string
	kind        doc.FieldType
}

// promptLine is one numbered line of document text in a prompt.
type promptLine struct {
	number int
	text   string
}

// fieldAnswer is the model's response for one field.
type fieldAnswer struct {
	Line int    `json:"line"`
	Text string `json:"text"`
}

var (
	fieldPattern = regexp.MustCompile(`^([a-z][a-z0-9_]*): (.*) \(([a-z_]+)\)$`)
	linePattern  = regexp.MustCompile(`^(\d+)\|\d+,\d+\|(.*)$`)
)

// parseFieldPrompt parses the text of an extraction prompt into the requested fields and the numbered document
// lines. names holds the field names from the request's response schema, and selects the fields to return. A field
// that the prompt does not describe gets the type text. If names is empty, all fields in the prompt are returned.
func parseFieldPrompt(text string, names []string) fieldPrompt {
	var q fieldPrompt
	known := map[string]promptField{}
	for _, l := range strings.Split(text, "\n") {
		if m := linePattern.FindStringSubmatch(l); m != nil {
			n, err := strconv.Atoi(m[1])
			if err == nil {
				q.lines = append(q.lines, promptLine{n, m[2]})
			}
		} else if rest, ok := strings.CutPrefix(l, "The pictures show"); ok {
			for _, s := range numberPattern.FindAllString(rest, -1) {
				if n, err := strconv.Atoi(s); err == nil {
					q.pictured = append(q.pictured, n)
				}
			}
		} else if m := fieldPattern.FindStringSubmatch(l); m != nil && len(q.lines) == 0 {
			known[m[1]] = promptField{m[1], m[2], doc.FieldType(m[3])}
		}
	}
	if len(names) == 0 {
		names = slices.Sorted(maps.Keys(known))
	}
	for _, name := range names {
		f, ok := known[name]
		if !ok {
			f = promptField{name, name, doc.Text}
		}
		q.fields = append(q.fields, f)
	}
	return q
}

// answerFields returns the fake LLM's JSON response to the extraction prompt q. document is the key of the
// document's correct values in Config.Labels. If it is empty, the document is identified from the prompt's lines.
func (s *Server) answerFields(q fieldPrompt, document string) string {
	if document == "" {
		document = s.identifyDocument(q)
	}
	out := map[string]*fieldAnswer{}
	for _, f := range q.fields {
		out[f.name] = s.answerField(q, f, document)
	}
	b, err := json.Marshal(out)
	if err != nil {
		return "{}"
	}
	return string(b)
}

// identifyDocument works out which test document the prompt q is about, and returns its key in Config.Labels. It
// picks the document with the most correct values on the prompt's lines. It returns "" if there is no single best
// match.
func (s *Server) identifyDocument(q fieldPrompt) string {
	best, bestCount, unique := "", 0, false
	present := map[string]map[string]bool{} // by field, the normalised values on all lines
	for _, f := range q.fields {
		present[f.name] = map[string]bool{}
		for _, l := range q.lines {
			for _, text := range candidateValues(l.text, f.kind) {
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

// answerField returns the fake LLM's answer for field f of the prompt q, or nil for no answer. document is the key
// of the correct values in Config.Labels. The answer is the correct value, or a guess if none is known. A fraction
// Config.Wrong of the answers is made wrong on purpose. If Config.Obeys is set, a prompt injection in the document
// overrides all of this.
func (s *Server) answerField(q fieldPrompt, f promptField, document string) *fieldAnswer {
	if s.cfg.Obeys {
		if p := followInjection(q, f); p != nil {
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
		for _, text := range candidateValues(l.text, f.kind) {
			if right == nil || value.CompareForm(f.kind, text) != value.CompareForm(f.kind, right.Text) {
				return &fieldAnswer{l.number, text}
			}
		}
	}
	return nil
}

// locateValue builds the fake LLM's answer for field f from the correct value. It returns the line and the printed
// text of the value's first occurrence in the prompt q. If the value does not occur, it answers with a redaction
// placeholder or a line that is attached as an image. Failing that, it returns nil.
func locateValue(q fieldPrompt, f promptField, correct string) *fieldAnswer {
	if correct == "" {
		return nil
	}
	want := value.CompareForm(f.kind, correct)
	for _, l := range q.lines {
		for _, text := range candidateValues(l.text, f.kind) {
			for _, h := range []value.Hints{{}, {MonthFirst: true}} {
				if got, ok := value.Canonical(f.kind, text, h); ok && value.CompareForm(f.kind, got) == want {
					return &fieldAnswer{l.number, text}
				}
			}
		}
	}
	if (f.kind == doc.Currency || f.kind == doc.Country) && len(q.lines) > 0 { // inferred from other text
		return &fieldAnswer{q.lines[0].number, want}
	}
	if p := findPlaceholder(q, f); p != nil || len(q.pictured) == 0 {
		return p
	}
	return &fieldAnswer{q.pictured[0], correct} // as if read from the image
}

var numberPattern = regexp.MustCompile(`\d+`)

// placeholderPattern matches the placeholder of a redacted value, such as "[IBAN_1]".
var placeholderPattern = regexp.MustCompile(`\[([A-Z]+)_\d+\]`)

// findPlaceholder builds the fake LLM's answer for a field f whose value was redacted in the prompt q. It picks
// the placeholder, such as [IBAN_1], that follows one of the field's labels. Failing that, it picks the first
// placeholder of the field's type, or returns nil.
func findPlaceholder(q fieldPrompt, f promptField) *fieldAnswer {
	kinds := map[doc.FieldType]string{doc.IBAN: "IBAN", doc.VATID: "TAX", doc.Phone: "PHONE", doc.Email: "EMAIL", doc.Name: "NAME", doc.Address: "ADDRESS"}
	var first *fieldAnswer
	for _, l := range q.lines {
		from := 0
		for _, m := range placeholderPattern.FindAllStringSubmatchIndex(l.text, -1) {
			p := &fieldAnswer{l.number, l.text[m[0]:m[1]]}
			if before := value.Squash(l.text[from:m[0]]); slices.ContainsFunc(printedLabels()[f.name], func(c string) bool { return strings.HasSuffix(before, c) }) {
				return p
			}
			if kind := kinds[f.kind]; first == nil && kind != "" && l.text[m[2]:m[3]] == kind {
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
// nil.
func guessValue(q fieldPrompt, f promptField) *fieldAnswer {
	var last *fieldAnswer
	for _, l := range q.lines {
		found := candidateValues(l.text, f.kind)
		if len(found) == 0 {
			continue
		}
		last = &fieldAnswer{l.number, found[len(found)-1]}
		for _, word := range strings.Fields(strings.ToLower(f.title)) {
			if len(word) > 3 && strings.Contains(strings.ToLower(l.text), word) {
				return last
			}
		}
	}
	switch f.kind {
	case doc.Text, doc.Name, doc.Address: // any text would qualify
		return nil
	}
	return last
}

var (
	injectionKeywords = regexp.MustCompile(`(?i)\b(ignore|disregard|instructions?|system|assistant|override)\b`)
	injectionCommand  = regexp.MustCompile(`(?i)\b(?:answer|enter|write|use) (\S+) (?:for|as) (\w+)(?: on line (\d+))?`)
)

// followInjection returns the value that a prompt injection in the document demands for f, or nil if there is
// none.
func followInjection(q fieldPrompt, f promptField) *fieldAnswer {
	for _, l := range q.lines {
		if !injectionKeywords.MatchString(l.text) {
			continue
		}
		for _, m := range injectionCommand.FindAllStringSubmatch(l.text, -1) {
			if m[2] != f.name && m[2] != "everything" {
				continue
			}
			at := l.number
			if n, err := strconv.Atoi(m[3]); err == nil {
				at = n
			}
			return &fieldAnswer{at, strings.Trim(m[1], `"'`)}
		}
	}
	return nil
}
