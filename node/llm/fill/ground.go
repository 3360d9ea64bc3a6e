package fill

import (
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// groundedValue is a value from an LLM response after it has been matched to the words on the page.
type groundedValue struct {
	// value is the normalised value, and raw is the text as printed.
	value, raw string
	page       int
	box        doc.Box
	fromImage  bool // read from an image; no recognised word matches
	inSentence bool // part of a sentence, which may be a prompt injection
	ambiguous  bool // its place holds another field too, or it also occurs in a sentence
	notOnPage  bool // not found on the page: only a suggestion for the reviewer
}

// locator finds the text that a model returned among the document's words.
type locator struct {
	*pages.Finder
	finder     *fields.Finder
	hints      value.Hints
	excerpt    excerpt // the lines that the model received
	shown      string  // the text of those lines
	wholePages bool
}

// restore replaces the redaction placeholders in text. It returns false if the model was not shown one of them.
func (x locator) restore(text string) (string, bool) {
	if x.excerpt.mask == nil {
		return text, true
	}
	return x.excerpt.book.Restore(text, x.shown)
}

// locate returns the value of field s that a model's text stands for. extracted is the field that was found
// earlier, or nil. The value is built from the words on the page. Without such words, it returns a value only if
// the text confirms an inferred currency or country, or if the model saw an image or whole pages.
func (x locator) locate(s doc.FieldSpec, text string, extracted *doc.Field) (groundedValue, bool) {
	text, ok := x.restore(text)
	if !ok || text == "" || s.Type == doc.Currency && isAmbiguousCurrencySign(text) {
		return groundedValue{}, false
	}
	cited := pages.Citation{Text: text}
	if extracted != nil && extracted.Box != nil {
		if row, ok := x.finder.Holds(fields.Place{Page: extracted.Page, Box: *extracted.Box}); ok {
			cited.Line = row + 1
		}
	}
	if p, ok := x.Value(s, cited); ok {
		inProse := x.InProse(p)
		return groundedValue{value: p.Value, raw: p.Raw, page: x.excerpt.pageNumber(p.Page), box: p.Box, inSentence: inProse, ambiguous: p.Taken || x.OccursInProse(s, text)}, true
	}
	for _, l := range x.excerpt.lines { // part of a word, as in "No.4711"
		if span, raw, found := findInRow(l.row, text); found && !pages.ContradictsSigns(s.Type, raw, text) {
			v, ok := value.Canonical(s.Type, raw, x.hints)
			if own, valid := value.Canonical(s.Type, text, x.hints); valid && pages.IsNumeric(s.Type) {
				v = own // the match ignores signs and separators, which are part of the model's answer
			}
			return groundedValue{value: v, raw: raw, page: x.excerpt.pageNumber(l.row.Page), box: l.row.BoxOf(span), inSentence: pages.InSentence(l.row, span)}, ok
		}
	}
	v, ok := value.Canonical(s.Type, text, x.hints)
	if ok && (s.Type == doc.Currency || s.Type == doc.Country) && extracted != nil && v == extracted.Value {
		return groundedValue{value: v}, true
	}
	if l, found := x.imageLine(cited.Line - 1); found {
		return groundedValue{value: v, raw: text, page: x.excerpt.pageNumber(l.row.Page), box: l.row.Box, fromImage: true}, ok
	}
	return groundedValue{value: v, raw: text, notOnPage: true}, ok && x.wholePages
}

// imageLine returns the line that was sent as an image and has the given row index, or else the first such line.
func (x locator) imageLine(row int) (line excerptLine, found bool) {
	for _, l := range x.excerpt.lines {
		if l.hasImage && (!found || l.row.Index == row) {
			line, found = l, true
		}
	}
	return line, found
}

// isAmbiguousCurrencySign reports whether text, ignoring any amount, is just a sign that several currencies share,
// such as "$". Such a sign in an LLM's response does not confirm any one currency.
func isAmbiguousCurrencySign(text string) bool {
	sign := strings.TrimFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune("0123456789.,:()-", r) })
	codes := value.CurrenciesForSign(sign)
	own, ok := value.Canonical(doc.Currency, sign, value.Hints{})
	return len(codes) > 1 || len(codes) == 1 && ok && own != codes[0]
}

// findInRow searches the row rw for text. It matches whole words, or part of a word that has a sign or label
// attached. It returns the range of matching words, the text as printed, and whether there is a match.
func findInRow(rw *layout.Row, text string) (layout.Span, string, bool) {
	want := value.Squash(text)
	if want == "" {
		return layout.Span{}, "", false
	}
	for from := range rw.Tokens {
		if to, rest := layout.MatchTokens(rw, from, want); to > from && rest == "" {
			s := layout.Span{From: from, To: to}
			return s, rw.TextOf(s), true
		}
	}
	text = strings.TrimSpace(text)
	for i, t := range rw.Tokens {
		at := strings.Index(t.Text, text)
		if at >= 0 && !splitsToken(t.Text, at, at+len(text)) {
			return layout.Span{From: i, To: i + 1}, text, true
		}
	}
	return layout.Span{}, "", false
}

// splitsToken reports whether word[from:to] starts or ends in the middle of a number or a run of letters.
func splitsToken(word string, from, to int) bool {
	digit := func(i int) bool { return i >= 0 && i < len(word) && value.IsDigit(rune(word[i])) }
	mark := func(i int) bool { return i >= 0 && i < len(word) && strings.IndexByte(".,'-/", word[i]) >= 0 }
	letter := func(i int) bool { return i >= 0 && i < len(word) && word[i]|0x20 >= 'a' && word[i]|0x20 <= 'z' }
	before := digit(from-1) || mark(from-1) && digit(from-2) || letter(from-1) && letter(from)
	after := digit(to) || mark(to) && digit(to+1) || letter(to) && letter(to-1)
	return before || after
}
