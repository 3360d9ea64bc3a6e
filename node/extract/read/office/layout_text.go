package office

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// fontSize returns the font size of b in points, clamped to 6..28.
func fontSize(b Block) float64 { return min(max(cmp.Or(b.Size, textSize), 6), 28) }

// placeParagraph lays out the paragraph b between the x positions left and right, starting at y, and returns the y
// position below it. depth is the number of enclosing tables.
func (l *layout) placeParagraph(b *Block, left, right, y float64, depth int) float64 {
	size := fontSize(*b)
	if strings.TrimSpace(b.Text) == "" {
		return y + size*leading/2
	}
	left = l.placeMarker(b, left+b.Indent, y+size, depth)
	for offset, line := range splitLines(b.Text) {
		if line == "" && b.Fixed {
			y += size * leading / 2
			continue
		}
		if y = l.placeLine(b, offset, line, left, right, y); b.Fixed && depth == 0 {
			l.breaks = append(l.breaks, y)
		}
	}
	return y
}

// placeMarker places the bullet or number of b on the baseline y, and returns the x position of the text. The marker
// hangs in the page's margin if it fits there.
func (l *layout) placeMarker(b *Block, left, y float64, depth int) float64 {
	f, size := faceOf(b.Fixed), fontSize(*b)
	switch {
	case b.Marker == "":
		return left
	case b.Marker == bullet:
		l.bullets = append(l.bullets, newWord(b, bullet, left-f.width(bullet, size)-markerGap/2, y))
		return left
	}
	x := left - f.width(b.Marker, size) - markerGap
	if depth > 0 || x < markerGap {
		x, left = left, 2*left-x
	}
	for word := range strings.FieldsSeq(b.Marker) {
		l.addWord(newWord(b, word, x, y))
		x += f.width(word+" ", size)
	}
	return left
}

// newWord returns a word of the paragraph b whose baseline begins at x, y.
func newWord(b *Block, text string, x, y float64) Word {
	size := fontSize(*b)
	return Word{Text: text, X: x, Y: y, Width: faceOf(b.Fixed).width(text, size), Size: size, Fixed: b.Fixed, Ascent: ascent * size, Bottom: descent * size}
}

// addWord appends w, unless the document has too many words.
func (l *layout) addWord(w Word) {
	if len(l.words) >= maxWords {
		l.exceeded = errWords
		return
	}
	if len(l.words) == cap(l.words) { // append grows a long slice by only a quarter
		l.words = slices.Grow(l.words, min(len(l.words), maxWords-len(l.words)))
	}
	l.words = append(l.words, w)
}

// longWord is the number of characters after which text without spaces may be broken at its next punctuation mark.
const longWord = 60

// splitLines yields the byte offset and the text of each line. It also breaks the lines of scripts that use no spaces
// after their punctuation marks, so that a paragraph does not become one word.
func splitLines(text string) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		start, length, previous := 0, 0, ' '
		for at, r := range text {
			if r == '\n' || length > longWord && strings.ContainsRune("。！？；，、", previous) && unicode.IsLetter(r) {
				if !yield(start, text[start:at]) {
					return
				}
				if start, length = at, 0; r == '\n' {
					start++
				}
			}
			if length, previous = length+1, r; unicode.IsSpace(r) {
				length = 0
			}
		}
		yield(start, text[start:])
	}
}

// placeLine lays out one line of the paragraph b between the x positions left and right, starting at y. offset is the
// line's position in the paragraph's text. It wraps the line if necessary and returns the y position below it.
func (l *layout) placeLine(b *Block, offset int, line string, left, right, y float64) float64 {
	f, size := faceOf(b.Fixed), fontSize(*b)
	first, x, base := len(l.words), left, y+size
	stop, space := 0, f.width(" ", size)
	var buffer [maxNumberWords][2]int
	for i, piece := range strings.Split(line, "\t") {
		if i > 0 {
			x = b.advanceTab(&stop, f, size, piece, left, x, right)
		}
		for k, group := range strings.Split(piece, " ") {
			if k > 0 {
				x += space
			}
			words, start := appendWords(buffer[:0], group), offset
			wrap := func(width float64) {
				if x+width > right+1 && len(l.words) > first {
					l.alignLine(b.Align, first, x, right)
					first, x, base = len(l.words), left, base+size*leading
				}
			}
			if len(words) > 1 && len(words) <= maxNumberWords { // a number stays on one line
				wrap(f.width(group, size))
			}
			for n, word := range words {
				if n > 0 {
					x += space
				}
				for at, end := start+word[0], start+word[1]; at < end && l.exceeded == nil; {
					style, length := b.styleAt(at, end)
					w := newWord(b, b.Text[at:at+length], x, base)
					if len(words) == 1 || len(words) > maxNumberWords {
						wrap(w.Width)
					}
					if w.X, w.Y, w.Style, w.offset = x, base, style, at; b.number != "" && at >= b.labelBytes && strings.ContainsAny(w.Text, "0123456789") {
						w.Number = b.number
					}
					l.addWord(w)
					x, at = w.X+w.Width, at+length
				}
			}
			offset += len(group) + 1
		}
	}
	l.alignLine(b.Align, first, x, right)
	return base + size*(leading-1)
}

// maxNumberWords is the number of words in a long amount with its currency.
const maxNumberWords = 8

// appendWords appends the byte ranges of the words in text, which has no ordinary space. Any other space beside a digit
// separates words too, so that a number is read alike whichever space groups its digits. The wide space of East Asian
// scripts also aligns columns, so it counts only between two digits.
func appendWords(words [][2]int, text string) [][2]int {
	start, previous := 0, rune(0)
	for at, r := range text {
		if r >= utf8.RuneSelf && unicode.Is(unicode.Zs, r) {
			end := at + utf8.RuneLen(r)
			next, _ := utf8.DecodeRuneInString(text[end:])
			follows, precedes := unicode.IsDigit(previous), unicode.IsDigit(next)
			if follows && precedes || (follows || precedes) && r != '\u3000' {
				words, start = append(words, [2]int{start, at}), end
			}
		}
		previous = r
	}
	return append(words, [2]int{start, len(text)})
}

// advanceTab returns the x position at which text starts when it follows a tab character at position x. left and
// right are the paragraph's margins. The font f and size are used to measure text for a right-aligned tab stop.
// *next is the index of the paragraph's next unused tab stop; advanceTab moves it past the stop used.
func (b *Block) advanceTab(next *int, f *face, size float64, text string, left, x, right float64) float64 {
	for ; *next < len(b.Stops); *next++ {
		stop := b.Stops[*next]
		at := min(left+stop.At, right)
		if stop.Right {
			at -= f.width(text, size)
		}
		if at > x {
			*next++
			return at
		}
	}
	step := float64(defaultTab)
	if b.Fixed {
		step = fixedTab * f.width(" ", size)
	}
	return left + (math.Floor((x-left+2)/step)+1)*step
}

// alignLine shifts the most recently placed line of words horizontally to give it the alignment a. first is the
// index of the line's first word in l.words. x is the position where the line ends, and right is the right margin.
func (l *layout) alignLine(a Align, first int, x, right float64) {
	placeRightToLeft(l.words[first:])
	move := max(right-x, 0)
	switch a {
	case Left:
		return
	case Centre:
		move /= 2
	}
	for i := first; i < len(l.words); i++ {
		l.words[i].X += move
	}
}
