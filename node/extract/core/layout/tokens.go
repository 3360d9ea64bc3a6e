package layout

import (
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Chinese, Japanese, Korean and Thai print a label, its value and a unit without spaces. This file cuts such words into
// tokens, so that the rules can treat them like the words of other scripts.

// cutUnspaced returns tokens with each word of an unspaced script cut at numbers, at brackets and before a known ending.
func cutUnspaced(tokens []Token) []Token {
	if !slices.ContainsFunc(tokens, func(t Token) bool { return strings.ContainsFunc(t.Text, locale.IsUnspaced) }) {
		return tokens
	}
	var out []Token
	for _, t := range tokens {
		letters, from := []rune(t.Text), 0
		isCode := value.HasDigit(t.Text) || strings.ContainsAny(t.Text, ".:")
		for i := 1; i <= len(letters); i++ {
			endsMark := from > 0 && i-from == len("No.") && strings.EqualFold(string(letters[from:i]), "No.")
			if i < len(letters) && !endsMark && !isTokenBoundary(letters[i-1], letters[i], isCode) {
				continue
			}
			if ending := from + endingAt(letters[from:i]); ending > from {
				out, from = append(out, t.part(letters, from, ending)), ending
			}
			out, from = append(out, t.part(letters, from, i)), i
		}
	}
	return out
}

// isTokenBoundary reports whether a token ends between the characters a and b. Latin letters are cut off only if
// isCode is true, because they are also part of names.
func isTokenBoundary(a, b rune, isCode bool) bool {
	isValue := func(r rune) bool {
		return value.IsDigit(r) || r == '%' || r == '/' || unicode.Is(unicode.Sc, r) || isCode && r <= unicode.MaxASCII && unicode.IsLetter(r)
	}
	return locale.IsUnspaced(a) && isValue(b) || isValue(a) && locale.IsUnspaced(b) ||
		strings.ContainsRune("([【〔", b) || strings.ContainsRune(")]】〕", a) && !strings.ContainsRune(":,.", b)
}

// endings returns the words that are cut from the end of a longer word, longest first.
var endings = sync.OnceValue(func() (out []string) {
	for _, list := range []locale.Kind{"honorifics", "invoices", "credit notes", "proforma", "offers"} {
		out = append(out, slices.DeleteFunc(locale.Words(list), func(w string) bool { return !strings.ContainsFunc(w, locale.IsUnspaced) })...)
	}
	slices.SortStableFunc(out, func(a, b string) int { return len(b) - len(a) })
	return out
})

// endingAt returns the index at which a known ending of word begins, or 0 if word has none or is a known phrase.
func endingAt(word []rune) int {
	text := string(word)
	for _, ending := range endings() {
		if head, ok := strings.CutSuffix(text, ending); ok && !knownPhrases()[value.Squash(text)].isWhole {
			return len([]rune(head))
		}
	}
	return 0
}

// part returns the characters [from, to) of t, whose text is letters.
func (t Token) part(letters []rune, from, to int) Token {
	left, width, whole := t.Box[0], t.Box.W(), max(1, columns(letters))
	t.Text, t.Attached = string(letters[from:to]), from > 0
	t.Squash, t.Box[0], t.Box[2] = value.Squash(t.Text), left+width*columns(letters[:from])/whole, left+width*columns(letters[:to])/whole
	return t
}

// columns estimates the width of letters, in widths of a digit.
func columns(letters []rune) (n int) {
	for _, r := range letters {
		if locale.IsEastAsian(r) {
			n += 2
		} else if !unicode.IsMark(r) {
			n++
		}
	}
	return n
}
