package fill

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/layout"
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
	doubtful   bool // in a sentence, or at a place where another value was already found
	notOnPage  bool // not found on the page: only a suggestion for the reviewer
}

// ground verifies an LLM's answer for field s against the document. The answer p consists of a line number and the
// text that the model read there. The returned value is built from the document's own words on that line. It
// returns false if the text is not a valid value for the field. It also returns false if the text is not on that
// line, unless the line was sent as an image.
func (e excerpt) ground(f *fields.Finder, s doc.FieldSpec, p citation) (groundedValue, bool) {
	l, ok := e.lineByNumber(p.Line)
	if !ok {
		return groundedValue{}, false
	}
	text, ok := e.book.Restore(p.Text, l.shown)
	if !ok || s.Type == doc.Currency && isAmbiguousCurrencySign(text) {
		return groundedValue{}, false
	}
	number := e.pageNumber(l.row.Page)
	span, raw, ok := findInRow(l.row, text)
	if !ok {
		v, ok := value.Canonical(s.Type, text, f.Hints())
		return groundedValue{value: v, raw: text, page: number, box: l.row.Box, fromImage: true}, ok && slices.Contains(e.imageLines, l.number)
	}
	v, ok := value.Canonical(s.Type, raw, f.Hints())
	return groundedValue{value: v, raw: raw, page: number, box: l.row.BoxOf(span), inSentence: pages.InSentence(l.row, span)}, ok
}

// confirmsInferred reports whether an LLM's answer, cited, agrees with the currency or country in extracted. It is
// for values that are not printed but were inferred, such as the currency of a till receipt. The LLM can only
// confirm such a value; a value that the LLM alone infers is never used. It returns false for other types of
// field.
func (e excerpt) confirmsInferred(s doc.FieldSpec, cited citation, extracted *doc.Field) bool {
	if s.Type != doc.Currency && s.Type != doc.Country || extracted == nil || isAmbiguousCurrencySign(cited.Text) {
		return false
	}
	_, lineExists := e.lineByNumber(cited.Line)
	v, ok := value.Canonical(s.Type, cited.Text, value.Hints{})
	return lineExists && ok && v == extracted.Value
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
