package layout

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// Struck-out words and footnote marks are printed, but they are no part of a value.

var superscripts = strings.NewReplacer("0", "⁰", "1", "¹", "2", "²", "3", "³", "4", "⁴", "5", "⁵", "6", "⁶", "7", "⁷", "8", "⁸", "9", "⁹", "-", "⁻", "−", "⁻")

// Superscript returns the text of a raised word with superscript digits, which are not taken for a part of a number.
func Superscript(text string) string {
	if !value.HasDigit(text) {
		return text
	}
	return superscripts.Replace(text)
}

// IsSuperscriptOf reports whether b is raised and follows a without a space.
func IsSuperscriptOf(a, b doc.Word) bool {
	gap := max(a.Box[0], b.Box[0]) - min(a.Box[2], b.Box[2])
	size := max(float32(a.Box.H()), a.Size)
	return b.Style&doc.StyleRaised != 0 && a.Line == b.Line && float32(gap) <= 0.22*size
}

// applyStyles returns words without the struck-out ones and without footnote marks. An exponent, or the ending of an
// ordinal or an abbreviation, is joined to its word. applyStyles does not modify words.
func applyStyles(words []doc.Word) []doc.Word {
	if !slices.ContainsFunc(words, func(w doc.Word) bool { return w.Style&(doc.StyleRaised|doc.StyleStruck) != 0 }) {
		return words
	}
	out := make([]doc.Word, 0, len(words))
	for i, w := range words {
		isAttached := i > 0 && len(out) > 0 && words[i-1].Style&(doc.StyleRaised|doc.StyleStruck) == 0 && IsSuperscriptOf(words[i-1], w)
		switch {
		case w.Style&doc.StyleStruck != 0, w.Style&doc.StyleRaised != 0 && strings.HasPrefix(w.Text, "["):
		case w.Style&doc.StyleRaised == 0:
			out = append(out, w)
		case isAttached && completesWord(words[i-1].Text, w.Text):
			last := &out[len(out)-1]
			last.Text, last.Box = last.Text+Superscript(w.Text), last.Box.Union(w.Box)
		case !isFootnoteMark(w.Text):
			w.Text = Superscript(w.Text)
			out = append(out, w)
		}
	}
	return out
}

// completesWord reports whether raised text belongs to the word before it, as in m², 10⁻³, 1st and Mme.
func completesWord(word, raised string) bool {
	unit := word[len(strings.TrimRightFunc(word, unicode.IsLetter)):]
	switch exponent := strings.TrimLeft(raised, "-−"); {
	case exponent != "" && value.DigitsOnly(exponent):
		isPowerOfTen := strings.HasSuffix(word, "10") && !value.HasDigit(strings.TrimRight(word[:len(word)-2], "x×*·")) || strings.HasSuffix(word, "×10") || strings.HasSuffix(word, "x10")
		isUnit := unit != "" && utf8.RuneCountInString(unit) <= 2 && (raised == "2" || raised == "3" || exponent != raised)
		return isPowerOfTen && exponent[0] != '0' || isUnit
	case strings.ContainsFunc(raised, unicode.IsDigit) || !value.HasLetters(raised, 1):
		return false
	case value.DigitsOnly(word):
		return len(word) <= 2 || len(raised) > 1
	}
	return unit != "" && utf8.RuneCountInString(unit) <= 2
}

// isFootnoteMark reports whether raised text refers to a note, and is neither a currency nor a word.
func isFootnoteMark(raised string) bool {
	return !value.HasLetters(raised, 2) && !strings.ContainsFunc(raised, func(r rune) bool { return unicode.Is(unicode.Sc, r) || r == '%' || r == '°' })
}
