package layout

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/raised"
)

// Struck-out words and footnote marks are printed, but they are not part of a value.

// Superscript returns the text of a raised word with superscript digits, which are not taken for a part of a number.
func Superscript(text string) string { return raised.Superscript(text) }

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
		case isAttached && raised.CompletesWord(words[i-1].Text, w.Text):
			last := &out[len(out)-1]
			last.Text, last.Box = last.Text+Superscript(w.Text), last.Box.Union(w.Box)
		case !raised.IsFootnoteMark(w.Text):
			w.Text = Superscript(w.Text)
			out = append(out, w)
		}
	}
	return out
}
