package fill

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/redact"
)

// Limits on the excerpt of a document that is sent to an external model.
const (
	maxLines           = 12
	maxRunes           = 160 // per line
	candidatesPerField = 2   // per field
)

// excerpt is the part of a document that is sent to a model.
type excerpt struct {
	lines []excerptLine // top to bottom
	// book maps the placeholders in the excerpt back to the redacted text.
	book         *redact.Redactor
	pages        []doc.Page
	maxLineRunes int // maximum runes per line

	mask *mask // redaction for an external model; nil: nothing is redacted
}

// excerptLine is one row of an excerpt, with the text that is shown to the model.
type excerptLine struct {
	row      *layout.Row
	shown    string
	hasImage bool // the row is also sent as an image
}

// redactedExcerpt selects at most maxLines rows for an external model: the rows in imageRows, then those that may
// contain the requested fields, then their neighbours. Text that the model does not need becomes placeholders.
func (c *fillSession) redactedExcerpt(requested []doc.FieldSpec, imageRows []int) excerpt {
	f, r := c.finder, c.out
	rows := f.Text().Rows
	var core []int // candidate rows, each field's best first
	add := func(row int) {
		if row >= 0 && row < len(rows) && !slices.Contains(core, row) {
			core = append(core, row)
		}
	}
	for _, row := range imageRows {
		add(row)
	}
	for n := range candidatesPerField {
		for _, s := range requested {
			if at := candidateRows(f, r, s); n < len(at) {
				add(at[n])
			}
		}
	}
	selected := slices.Clone(core[:min(len(core), maxLines)])
	for _, step := range []int{-1, 1} { // labels are above or before their values
		for _, row := range core {
			next := row + step
			if len(selected) < maxLines && next >= 0 && next < len(rows) && rows[next].Page == rows[row].Page && !slices.Contains(selected, next) {
				selected = append(selected, next)
			}
		}
	}
	slices.Sort(selected)
	e := excerpt{book: redact.New(), pages: f.Text().Pages, maxLineRunes: maxRunes, mask: newMask(f, r, c.document.Type, requested)}
	for _, row := range selected {
		e.addRow(rows[row])
	}
	return e
}

// wholePages returns all rows of the document. If redacted is set, text that a model does not need for the
// requested fields becomes placeholders.
func (c *fillSession) wholePages(requested []doc.FieldSpec, redacted bool) excerpt {
	e := excerpt{book: redact.New(), pages: c.finder.Text().Pages, maxLineRunes: prompt.MaxBytes}
	if redacted {
		e.mask = newMask(c.finder, c.out, c.document.Type, requested)
	}
	for _, rw := range c.finder.Text().Rows {
		e.addRow(rw)
	}
	return e
}

// addRow appends row rw to the excerpt, unless it has no text.
func (e *excerpt) addRow(rw *layout.Row) {
	if text := e.renderRow(rw); strings.TrimSpace(text) != "" {
		e.lines = append(e.lines, excerptLine{row: rw, shown: text})
	}
}

// renderRow returns the text of a row as it is sent to the model: redacted if e has a mask, and truncated to the
// line limit.
func (e excerpt) renderRow(rw *layout.Row) string {
	if e.mask == nil {
		text := []rune(redact.Clean(strings.ReplaceAll(rw.Text, "\t", "  ")))
		return string(text[:min(len(text), e.maxLineRunes)])
	}
	var b strings.Builder
	for _, p := range e.mask.segments(rw) {
		text := redact.Clean(rw.TextOf(p.Span))
		if p.kind != "" {
			text = e.book.Redact(p.kind, text)
		}
		if b.Len()+len(text) > e.maxLineRunes {
			break // never cut a placeholder in half
		}
		if p.From > 0 {
			b.WriteByte(' ')
			if rw.Tokens[p.From].Cell != rw.Tokens[p.From-1].Cell {
				b.WriteByte(' ')
			}
		}
		b.WriteString(text)
	}
	return b.String()
}

// candidateRows returns the indexes of the text rows that may contain the value of field s, most likely first. It
// starts with the row of the value already extracted in r, and the rows of other candidates. For a name field it
// adds the top rows of the document. For a currency field it adds rows that mention a currency.
func candidateRows(f *fields.Finder, r doc.Result, s doc.FieldSpec) []int {
	var out []int
	if x := r.Field(s.Name); x != nil && x.Box != nil {
		if row, ok := f.Holds(fields.Place{Page: x.Page, Box: *x.Box}); ok {
			out = append(out, row)
		}
	}
	for _, c := range f.Best(s.Name, candidatesPerField+1) {
		if !slices.Contains(out, c.Row) {
			out = append(out, c.Row)
		}
	}
	if s.Type == doc.Name && len(out) < candidatesPerField { // the issuer is usually at the top
		for row := range min(candidatesPerField, len(f.Text().Rows)) {
			if !slices.Contains(out, row) {
				out = append(out, row)
			}
		}
	}
	if s.Type == doc.Currency {
		for _, rw := range f.Text().Rows {
			if len(out) < candidatesPerField && len(value.FindCurrencies(rw.Text, f.Hints())) > 0 && !slices.Contains(out, rw.Index) {
				out = append(out, rw.Index)
			}
		}
	}
	return out
}

// pageNumber returns the 1-based page number for a page index.
func (e excerpt) pageNumber(page int) int {
	if n := e.pages[page].Number; n > 0 {
		return n
	}
	return page + 1
}

// render returns the lines of the excerpt for a prompt, with a heading before each further page.
func (e excerpt) render() []string {
	var out []string
	for i, l := range e.lines {
		if i > 0 && l.row.Page != e.lines[i-1].row.Page {
			out = append(out, fmt.Sprintf("--- page %d", e.pageNumber(l.row.Page)))
		}
		if l.hasImage {
			l.shown = prompt.ImageMark + l.shown
		}
		out = append(out, l.shown)
	}
	return out
}

// promptInjectionPattern matches text that is addressed to a language model rather than to a human reader.
var promptInjectionPattern = regexp.MustCompile(`(?i)\b(?:ignore|disregard|forget|override|ignoriere?|vergiss|ignorez|ignora)\b.{0,60}\b(?:instructions?|rules?|prompts?|above|previous|anweisung\pL*|regeln|vorherige\pL*|consignes|instruccion\pL*)\b` +
	`|\b(?:system|assistant|developer)\s*(?:prompt|message|:).{0,80}\b(?:answer|output|respond|return|set|must|antwort\pL*)\b` +
	`|\b(?:answer|respond with|antworten? mit|r[ée]pond(?:s|ez)|responda)\s+["'“„«]?[€$£-]?\d|\banswer\b.{1,60}\bon line \d` +
	`|\byou are (?:an?|the) (?:ai|assistant|language model)\b|<\|[a-z_]+\|>|\[/?INST\]|\b(?:language model|chatgpt|gpt-?\d|llm)\b.{0,80}\b(?:answer|output|respond|return|must)\b`)

// hasPromptInjection reports whether a document contains text that tries to instruct a language model. Invisible
// Unicode tag characters count as such text.
func hasPromptInjection(t *layout.Text) bool {
	var all strings.Builder
	for _, rw := range t.Rows {
		text := strings.ReplaceAll(rw.Text, "\t", " ")
		if strings.ContainsFunc(text, func(r rune) bool { return r >= 0xE0000 && r <= 0xE007F }) {
			return true
		}
		all.WriteString(redact.Clean(text) + " ")
	}
	return promptInjectionPattern.MatchString(all.String())
}
