package fill

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/redact"
)

// Limits on the excerpt of a document that is sent to a model.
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

	mask       *mask // redaction for an external model; nil: nothing is redacted
	imageLines []int // numbers of the lines that are also sent as images
}

// excerptLine is one numbered row of an excerpt, with the text that is shown to the model.
type excerptLine struct {
	number int // the line number in the prompt
	row    *layout.Row
	shown  string
}

// newExcerpt selects the text rows of a document to send to an LLM, at most maxLines in all. r is the extraction
// result so far, and requested holds the fields to ask for. The rows in imageRows, which are also sent as images,
// are selected first. Next come the rows that may contain the requested fields, and then their neighbours. If
// redacted is true, text that an external model does not need is replaced by placeholders.
func newExcerpt(f *fields.Finder, r doc.Result, t doc.Type, requested []doc.FieldSpec, imageRows []int, redacted bool) excerpt {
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
	e := excerpt{book: redact.New(), pages: f.Text().Pages, maxLineRunes: maxRunes}
	if redacted {
		e.mask = newMask(f, r, t, requested)
	}
	for _, row := range selected {
		if text := e.renderRow(rows[row]); strings.TrimSpace(text) != "" {
			e.lines = append(e.lines, excerptLine{row + 1, rows[row], text})
		}
	}
	return e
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

// lineByNumber returns the line with the given prompt line number and reports whether the excerpt contains it.
func (e excerpt) lineByNumber(number int) (excerptLine, bool) {
	i := slices.IndexFunc(e.lines, func(l excerptLine) bool { return l.number == number })
	if i < 0 {
		return excerptLine{}, false
	}
	return e.lines[i], true
}

// render formats the excerpt for the prompt, one "number|x,y|text" line per row. The position is in percent of the
// page size.
func (e excerpt) render() string {
	var b strings.Builder
	for _, l := range e.lines {
		x, y := 0, 0
		if p := e.pages[l.row.Page]; p.Width > 0 && p.Height > 0 {
			x, y = 100*l.row.Box[0]/p.Width, 100*l.row.Box[1]/p.Height
		}
		fmt.Fprintf(&b, "%d|%d,%d|%s\n", l.number, x, y, l.shown)
	}
	return b.String()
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
