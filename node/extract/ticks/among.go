package ticks

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// How boxes stand among the words of a page.
const (
	On  = "☒"
	Off = "☐"
)

// Letters that are boxes, those of the symbol fonts of Windows among them, and round ones: where
// only one kind of these stands on a page, they are the points of a list.
const (
	fullBoxes  = "☒☑✓✔✗✘☓🗹🗷🗸\uf0fe\uf0fd\uf0fc\uf0fb\uf052\uf053\uf054"
	emptyBoxes = "☐□❏❐❑❒◻▢\uf0a8\uf06f\uf070\uf071\uf072\uf0a3"
	fullRings  = "●◉⦿🔘\uf0a4"
	emptyRings = "○◯⚪\uf0a1"
)

// bracketed is a box that is typed: "(x)", "[ ]".
var bracketed = pattern.New(`^[(\[]([` + marks + `_ ]?)[)\]]`)

// marks are what is typed into a box.
const marks = "xX×✓✔✗✘"

func isMark(s string) bool { return utf8.RuneCountInString(s) == 1 && strings.Contains(marks, s) }

// Is says whether a word is a box, and whether it is ticked.
func Is(word string) (on, ok bool) { return word == On, word == On || word == Off }

// Among gives a reading with its boxes to tick among the words. The reading itself is not changed.
func Among(r doc.Reading) doc.Reading {
	out := doc.Reading{Pages: slices.Clone(r.Pages)}
	for i := range out.Pages {
		out.Pages[i].Words = onPage(out.Pages[i])
	}
	return out
}

func onPage(p doc.Page) []doc.Word {
	words := lettered(p.Words)
	if !isPattern(words, p.Ticks) {
		words = drawn(words, p.Ticks)
	}
	if len(words) == 0 {
		return p.Words
	}
	return words
}

// lettered writes the boxes that are letters in one form.
func lettered(in []doc.Word) []doc.Word {
	rings := hasAny(in, fullRings) && hasAny(in, emptyRings)
	out := make([]doc.Word, 0, len(in))
	for i := 0; i < len(in); i++ {
		w := in[i]
		if joined, n := apart(in[i:]); n > 0 {
			out = append(out, joined)
			i += n - 1
			continue
		}
		sign, size := boxAt(w.Text, rings)
		if size == 0 {
			out = append(out, w)
			continue
		}
		box, rest := cut(w, size)
		box.Text = sign
		if out = append(out, box); rest.Text != "" {
			out = append(out, rest)
		}
	}
	return out
}

func hasAny(words []doc.Word, letters string) bool {
	return slices.ContainsFunc(words, func(w doc.Word) bool { return strings.ContainsAny(w.Text, letters) })
}

// boxAt gives the box that a word begins with, and how many bytes it takes there.
func boxAt(s string, rings bool) (sign string, size int) {
	if m := bracketed.FindStringSubmatch(s); m != nil {
		if strings.Trim(m[1], "_ ") == "" {
			return Off, len(m[0])
		}
		return On, len(m[0])
	}
	r, size := utf8.DecodeRuneInString(s)
	switch {
	case r == utf8.RuneError:
	case strings.ContainsRune(fullBoxes, r), rings && strings.ContainsRune(fullRings, r):
		return On, size
	case strings.ContainsRune(emptyBoxes, r), rings && strings.ContainsRune(emptyRings, r):
		return Off, size
	}
	return "", 0
}

// apart joins the brackets of a box that have a blank between them: "( )", "[ x ]".
func apart(ws []doc.Word) (box doc.Word, n int) {
	if ws[0].Text != "(" && ws[0].Text != "[" || len(ws) < 2 {
		return box, 0
	}
	n, sign := 2, Off
	if isMark(ws[1].Text) {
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

// cut parts a word after its first size bytes, each part with its share of the place.
func cut(w doc.Word, size int) (first, rest doc.Word) {
	first, rest = w, w
	first.Text, rest.Text = w.Text[:size], w.Text[size:]
	at := w.Box[0] + w.Box.W()*utf8.RuneCountInString(first.Text)/utf8.RuneCountInString(w.Text)
	first.Box[2], rest.Box[0] = at, at
	return first, rest
}

const (
	fewestOfPattern = 6 // squares: fewer are no pattern
	besideWord      = 2 // word heights between a box and what it ticks, at most
)

// isPattern says whether the boxes of a page are those of what it lies on, such as cloth or a perforated table: most seem
// ticked, and stand beside no word.
func isPattern(words []doc.Word, ticks []doc.Tick) bool {
	alone, reach := 0, besideWord*High(words)
	for _, t := range ticks {
		if t.On && !slices.ContainsFunc(words, func(w doc.Word) bool {
			return w.Box.Overlaps(doc.Box{t.Box[0] - reach, t.Box[1], t.Box[2] + reach, t.Box[3]})
		}) {
			alone++
		}
	}
	return len(ticks) >= fewestOfPattern && 2*alone > len(ticks)
}

// drawn adds the boxes that are drawn. What was read where one stands is its cross, or its sides.
func drawn(words []doc.Word, ticks []doc.Tick) []doc.Word {
	letter := widthOf(words)
	for _, t := range ticks {
		if slices.ContainsFunc(words, func(w doc.Word) bool { _, is := Is(w.Text); return is && w.Box.Overlaps(t.Box) }) {
			continue // the letter says the same
		}
		box := doc.Word{Text: Off, Box: t.Box, Confidence: 1, Line: -1}
		if t.On {
			box.Text = On
		}
		kept := make([]doc.Word, 0, len(words)+1)
		for _, w := range words {
			if w = beside(w, t.Box, letter); w.Text != "" {
				kept = append(kept, w)
			}
		}
		box.Line = lineOf(kept, t.Box)
		words = append(kept, box)
	}
	slices.SortStableFunc(words, func(a, b doc.Word) int { return cmp.Or(a.Line-b.Line, a.Box[0]-b.Box[0]) })
	return words
}

const (
	gapBehind = 0.3 // of its width lies between a box and its caption
	almostOne = 0.9 // letters that a word has more than there is room for, where the box was read as one
)

// beside gives what of a word is not the box: nothing where most of it lies within. A reader may have taken
// the box for a letter, or seen only the words beside it: letter is how wide one is on the page.
func beside(w doc.Word, box doc.Box, letter float64) doc.Word {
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
	behind, extra := w.Box[0] < box[0]-covered/2, 0
	if behind {
		slices.Reverse(letters) // those at the box come first
	}
	if strings.ContainsRune(likeBoxes, letters[0]) && float64(len(letters)) > (float64(rest)-gapBehind*float64(box.W()))/letter+almostOne {
		extra = 1
	}
	for extra < len(letters)-1 && !value.IsAlnum(letters[extra]) {
		extra++
	}
	if letters = letters[extra:]; behind {
		slices.Reverse(letters)
		w.Box[2] = box[0]
	} else {
		w.Box[0] = box[2]
	}
	w.Text = string(letters)
	return w
}

// likeBoxes are letters that a box is taken for.
const likeBoxes = "OoQDXxVv0"

// widthOf is how wide a letter is on a page.
func widthOf(words []doc.Word) float64 {
	wide, letters := 0, 0
	for _, w := range words {
		if n := utf8.RuneCountInString(w.Text); n > 3 {
			wide, letters = wide+w.Box.W(), letters+n
		}
	}
	return max(1, float64(wide)/float64(max(1, letters)))
}

// lineOf gives the line of the words beside a box; one of its own where there are none.
func lineOf(words []doc.Word, box doc.Box) int {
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
