package structure

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/direction"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// Cell is a table cell, or the text of another Block.
type Cell struct {
	// Text has raised digits as superscript characters. It is the file's own text if the block is stated. Otherwise, the
	// text of a paragraph, list item or footnote has a line feed between printed lines and a tab at each wide gap.
	Text string
	// Struck holds the byte ranges of Text that are struck out, in ascending order.
	Struck [][2]int
	// Lines holds the words of each printed line, or of each part of it between wide gaps, in reading order.
	Lines [][]doc.Word
	// Box encloses the words. It is empty if there are none.
	Box doc.Box
	// Columns and Rows are the extent of a merged cell, and 0 otherwise. The cells that it covers are empty.
	Columns, Rows int
}

// Words returns the words of c in reading order.
func (c Cell) Words() []doc.Word { return slices.Concat(c.Lines...) }

// Value returns the text of c on one line, without what is struck out.
func (c Cell) Value() string {
	text := c.Text
	for _, r := range slices.Backward(c.Struck) {
		text = text[:r[0]] + text[r[1]:]
	}
	return strings.Join(strings.Fields(text), " ")
}

// SplitWords returns the words of text in valid UTF-8, without control characters.
func SplitWords(text string) []string {
	return strings.FieldsFunc(strings.ToValidUTF8(text, "\ufffd"), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) })
}

// cellFormat controls how newCell writes the text of a cell.
type cellFormat struct {
	keepsLines bool  // write line feeds and tabs, instead of spaces
	marker     *word // is left out of the text; may be nil
}

// newCell returns the cell that consists of lines.
func (s *sheet) newCell(lines []line, format cellFormat) (c Cell) {
	var text textBuilder
	var previous *word
	for _, l := range lines {
		separator := "\n"
		for _, part := range l.parts(s.wideGap) {
			var words []doc.Word
			for _, w := range s.readingOrder(part) {
				words, c.Box = append(words, *w.source), c.Box.Union(w.source.Box)
				if w == format.marker {
					continue
				}
				text.addWord(chooseSeparator(previous, w, separator, format.keepsLines), *w.source)
				previous, separator = w, " "
			}
			c.Lines, separator = append(c.Lines, words), "\t"
		}
	}
	c.Text, c.Struck = text.String(), text.struck
	return c
}

// chooseSeparator returns the text between the words a and b, where a may be nil. printed is a line feed, a tab or a space.
func chooseSeparator(a, b *word, printed string, keepsLines bool) string {
	if a == nil || printed == " " && layout.IsSuperscriptOf(*a.source, *b.source) {
		return ""
	}
	if keepsLines {
		return printed
	}
	last, _ := utf8.DecodeLastRuneInString(a.Text)
	if first, _ := utf8.DecodeRuneInString(b.Text); printed == "\n" && locale.IsUnspaced(last) && locale.IsUnspaced(first) {
		return ""
	}
	if printed == "\n" && strings.ContainsRune("-.@", last) && wrappedWord.MatchString(a.Text+printed+b.Text) {
		return ""
	}
	return " "
}

// wrappedWord matches a line break after the hyphen of a name or a code, or within an incomplete e-mail address. A
// hyphen before a small letter may stand for a part of a word, as in "pre- and post-war".
var wrappedWord = pattern.New(`\p{Ll}-\n\p{Lu}|\pL-\n\d|\w@(?:[\w-]+[-.])?\n[a-z]`)

// readingOrder returns neighbouring words of a line in the order in which they are read.
func (s *sheet) readingOrder(words line) line {
	if !s.hasRightToLeft {
		return words
	}
	words = slices.Clone(words)
	if s.isMirrored {
		slices.Reverse(words)
	}
	direction.Reorder(words, func(w *word) string { return w.Text }, s.isMirrored)
	return words
}

// verticalCell returns the cell for a line that runs up or down the page.
func (s *sheet) verticalCell(words line) (c Cell) {
	var text textBuilder
	c.Lines = make([][]doc.Word, 1)
	for i, w := range words {
		text.addWord(" "[:min(i, 1)], *w.source)
		c.Lines[0], c.Box = append(c.Lines[0], *w.source), c.Box.Union(w.source.Box)
	}
	c.Text, c.Struck = text.String(), text.struck
	return c
}

// textBuilder builds the text of a cell.
type textBuilder struct {
	strings.Builder
	struck [][2]int
}

// addWord appends separator and the text of w.
func (b *textBuilder) addWord(separator string, w doc.Word) {
	n := len(b.struck)
	continues := n > 0 && b.struck[n-1][1] == b.Len() && strings.Trim(separator, " ") == ""
	b.WriteString(separator)
	from := b.Len()
	if w.Style&doc.StyleRaised != 0 {
		w.Text = layout.Superscript(w.Text)
	}
	b.WriteString(w.Text)
	switch {
	case w.Style&doc.StyleStruck == 0:
	case continues:
		b.struck[n-1][1] = b.Len()
	default:
		b.struck = append(b.struck, [2]int{from, b.Len()})
	}
}
