package ticks

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// The words that represent a ticked and an empty check box on a page.
const (
	On  = "☒"
	Off = "☐"
)

// Characters that are check boxes or radio buttons, including those of the Windows symbol fonts. Round ones count
// only if a page has both filled and empty ones; otherwise they are list bullets.
const (
	fullBoxes  = "☒☑✓✔✗✘☓🗹🗷🗸\uf0fe\uf0fd\uf0fc\uf0fb\uf052\uf053\uf054"
	emptyBoxes = "☐□❏❐❑❒◻▢\uf0a8\uf06f\uf070\uf071\uf072\uf0a3"
	fullRings  = "●◉⦿🔘\uf0a4"
	emptyRings = "○◯⚪\uf0a1"
)

// bracketed matches a typed check box: "(x)", "[ ]".
var bracketed = pattern.New(`^[(\[]([` + tickCharacters + `_ ]?)[)\]]`)

// tickCharacters are the characters typed into a check box.
const tickCharacters = "xX×✓✔✗✘"

func isTickCharacter(s string) bool {
	return utf8.RuneCountInString(s) == 1 && strings.Contains(tickCharacters, s)
}

// ParseBox reports whether word is a check box (ok) and whether the box is ticked (on).
func ParseBox(word string) (on, ok bool) { return word == On, word == On || word == Off }

// MergeIntoWords returns a copy of a document's recognised text in which every check box appears as a word. The
// word is the constant On for a ticked box and Off for an empty one. It covers boxes that are typed, such as
// "[x]", and boxes that are drawn. It does not modify r.
func MergeIntoWords(r doc.Reading) doc.Reading {
	out := doc.Reading{Pages: slices.Clone(r.Pages)}
	clearNegativeCrosses(out.Pages)
	for i := range out.Pages {
		out.Pages[i].Words = wordsWithBoxes(out.Pages[i])
	}
	return out
}

// wordsWithBoxes returns the words of p with its typed and drawn check boxes as words.
func wordsWithBoxes(p doc.Page) []doc.Word {
	words := normaliseTypedBoxes(p.Words)
	if !isBackgroundPattern(words, p.Ticks) {
		words = insertDrawnBoxes(words, p.Ticks)
	}
	if len(words) == 0 {
		return p.Words
	}
	return words
}

// normaliseTypedBoxes turns each check box that is typed as characters, such as "[x]", into a word of its own. The
// word is the constant On for a ticked box and Off for an empty one.
func normaliseTypedBoxes(words []doc.Word) []doc.Word {
	rings := hasAny(words, fullRings) && hasAny(words, emptyRings)
	out := make([]doc.Word, 0, len(words))
	for i := 0; i < len(words); i++ {
		w := words[i]
		if joined, n := joinSpacedBox(words[i:]); n > 0 {
			out = append(out, joined)
			i += n - 1
			continue
		}
		sign, size := leadingBox(w.Text, rings)
		if size == 0 {
			out = append(out, w)
			continue
		}
		box, rest := splitWord(w, size)
		box.Text = sign
		if out = append(out, box); rest.Text != "" {
			out = append(out, rest)
		}
	}
	return out
}

// hasAny reports whether any word contains one of the characters in chars.
func hasAny(words []doc.Word, chars string) bool {
	return slices.ContainsFunc(words, func(w doc.Word) bool { return strings.ContainsAny(w.Text, chars) })
}

// leadingBox recognises a typed check box, such as "[x]", at the start of s. sign is the constant On for a ticked
// box and Off for an empty one. size is the length of the box in s in bytes, or 0 if there is no box. Round
// characters, as used for radio buttons, count only if allowRound is true.
func leadingBox(s string, allowRound bool) (sign string, size int) {
	if m := bracketed.FindStringSubmatch(s); m != nil {
		if strings.Trim(m[1], "_ ") == "" {
			return Off, len(m[0])
		}
		return On, len(m[0])
	}
	r, size := utf8.DecodeRuneInString(s)
	switch {
	case r == utf8.RuneError:
	case strings.ContainsRune(fullBoxes, r), allowRound && strings.ContainsRune(fullRings, r):
		return On, size
	case strings.ContainsRune(emptyBoxes, r), allowRound && strings.ContainsRune(emptyRings, r):
		return Off, size
	}
	return "", 0
}

// joinSpacedBox joins the leading words of ws if they form a typed check box with spaces, such as "( )" or "[ x
// ]". n is the number of words joined, or 0.
func joinSpacedBox(ws []doc.Word) (box doc.Word, n int) {
	if ws[0].Text != "(" && ws[0].Text != "[" || len(ws) < 2 {
		return box, 0
	}
	n, sign := 2, Off
	if isTickCharacter(ws[1].Text) {
		n, sign = 3, On
	}
	if len(ws) < n || !strings.HasPrefix(ws[n-1].Text, ")") && !strings.HasPrefix(ws[n-1].Text, "]") || len(ws[n-1].Text) > 1 || ws[n-1].Line != ws[0].Line {
		return box, 0
	}
	box = ws[0]
	box.Text = sign
	for _, w := range ws[1:n] {
		box.Box = box.Box.Union(w.Box)
	}
	return box, n
}

// splitWord splits w after size bytes and divides its bounding box in proportion.
func splitWord(w doc.Word, size int) (first, rest doc.Word) {
	first, rest = w, w
	first.Text, rest.Text = w.Text[:size], w.Text[size:]
	at := w.Box[0] + w.Box.W()*utf8.RuneCountInString(first.Text)/utf8.RuneCountInString(w.Text)
	first.Box[2], rest.Box[0] = at, at
	return first, rest
}

const (
	fewestOfPattern = 6 // minimum number of squares in a background pattern
	besideWord      = 2 // maximum distance from a box to its label, in word heights
)

// isBackgroundPattern reports whether the detected check boxes in ticks are really the pattern of the surface
// under a photographed document, such as cloth or a perforated table. That is assumed if most of the boxes look
// ticked and have no word next to them.
func isBackgroundPattern(words []doc.Word, ticks []doc.Tick) bool {
	alone, reach := 0, besideWord*WordHeight(words)
	for _, t := range ticks {
		if t.On && !slices.ContainsFunc(words, func(w doc.Word) bool {
			return w.Box.Overlaps(doc.Box{t.Box[0] - reach, t.Box[1], t.Box[2] + reach, t.Box[3]})
		}) {
			alone++
		}
	}
	return len(ticks) >= fewestOfPattern && 2*alone > len(ticks)
}

// insertDrawnBoxes adds the drawn check boxes to words. It removes text recognised at a box's position, which is
// really the box's cross or sides.
func insertDrawnBoxes(words []doc.Word, ticks []doc.Tick) []doc.Word {
	charWidth := averageCharWidth(words)
	for _, t := range ticks {
		if slices.ContainsFunc(words, func(w doc.Word) bool { _, is := ParseBox(w.Text); return is && w.Box.Overlaps(t.Box) }) {
			continue // already present as a character
		}
		box := doc.Word{Text: Off, Box: t.Box, Confidence: 1, Line: -1}
		if t.On {
			box.Text = On
		}
		kept := make([]doc.Word, 0, len(words)+1)
		for _, w := range words {
			if w = trimBoxFromWord(w, t.Box, charWidth); w.Text != "" {
				kept = append(kept, w)
			}
		}
		box.Line = lineNumberFor(kept, t.Box)
		words = append(kept, box)
	}
	slices.SortStableFunc(words, func(a, b doc.Word) int { return cmp.Or(a.Line-b.Line, a.Box[0]-b.Box[0]) })
	return words
}

const (
	gapBehind = 0.3 // gap between a box and its label, as a fraction of the box width
	almostOne = 0.9 // surplus characters that show a box was read as a character
)

// trimBoxFromWord removes a check box from a word w that OCR read on top of it, and returns the rest of the word.
// The result has empty text if the box covers most of w. OCR may or may not have read the box as a character.
// charWidth, the page's average character width, is used to decide whether a character must be dropped.
func trimBoxFromWord(w doc.Word, box doc.Box, charWidth float64) doc.Word {
	if !w.Box.Overlaps(box) || min(w.Box[3], box[3])-max(w.Box[1], box[1]) < min(w.Box.H(), box.H())/2 {
		return w
	}
	covered := min(w.Box[2], box[2]) - max(w.Box[0], box[0])
	if 2*covered < box.W() {
		return w
	}
	letters := []rune(w.Text)
	rest := w.Box.W() - covered
	if 3*rest < 2*box.W() && len(letters) < 3 || 4*rest < box.W() {
		w.Text = ""
		return w
	}
	boxAtEnd, extra := w.Box[0] < box[0]-covered/2, 0
	if boxAtEnd {
		slices.Reverse(letters) // put the characters next to the box first
	}
	if strings.ContainsRune(likeBoxes, letters[0]) && float64(len(letters)) > (float64(rest)-gapBehind*float64(box.W()))/charWidth+almostOne {
		extra = 1
	}
	for extra < len(letters)-1 && !value.IsAlnum(letters[extra]) {
		extra++
	}
	if letters = letters[extra:]; boxAtEnd {
		slices.Reverse(letters)
		w.Box[2] = box[0]
	} else {
		w.Box[0] = box[2]
	}
	w.Text = string(letters)
	return w
}

// likeBoxes are the characters that OCR mistakes a check box for.
const likeBoxes = "OoQDXxVv0"

// averageCharWidth returns the average width of a character in words, in pixels.
func averageCharWidth(words []doc.Word) float64 {
	width, chars := 0, 0
	for _, w := range words {
		if n := utf8.RuneCountInString(w.Text); n > 3 {
			width, chars = width+w.Box.W(), chars+n
		}
	}
	return max(1, float64(width)/float64(max(1, chars)))
}

// lineNumberFor returns the line of the nearest word beside box, or a new line number if there is none.
func lineNumberFor(words []doc.Word, box doc.Box) int {
	line, near, last := -1, 0, -1
	for _, w := range words {
		last = max(last, w.Line)
		if common := min(w.Box[3], box[3]) - max(w.Box[1], box[1]); 2*common < min(w.Box.H(), box.H()) {
			continue
		}
		if gap := max(w.Box[0]-box[2], box[0]-w.Box[2]); line < 0 || gap < near {
			line, near = w.Line, gap
		}
	}
	if line < 0 {
		return last + 1
	}
	return line
}
