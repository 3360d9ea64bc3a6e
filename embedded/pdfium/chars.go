package pdfium

import (
	"slices"
	"strings"
	"unicode"
)

// Char describes how one character of a word is painted. Its members have the same meaning as those of Word.
type Char struct {
	Box            Rect
	Baseline, Size float64
	Luma           uint8
	Hidden         Hidden // never Covered, because the corners of a picture are often transparent
}

const zeroWidthSpace = 0x200b

func newChar(style Word, box Rect) Char {
	return Char{Box: box, Baseline: style.Baseline, Size: style.Size, Luma: style.Luma, Hidden: style.Hidden}
}

// separatesWords reports whether chars[i] is a blank, other than a zero-width space within a number.
func separatesWords(chars []rune, i int) bool {
	isNumeric := func(k int) bool { return k >= 0 && k < len(chars) && strings.ContainsRune("0123456789.,-", chars[k]) }
	isInNumber := chars[i] == zeroWidthSpace && isNumeric(i-1) && isNumeric(i+1)
	return isBlank(chars[i]) && !isInNumber
}

// readChars returns the characters from first up to end.
func (r *textReader) readChars(first, end int) ([]Char, error) {
	in, out := r.in, make([]Char, 0, end-first)
	for i := first; i < end; i++ {
		if _, err := r.loadStyle(i); err != nil {
			return nil, err
		}
		ok, err := in.quick("FPDFText_GetCharBox", r.page, uint64(i), in.out(0, 8), in.out(1, 8), in.out(2, 8), in.out(3, 8))
		if err != nil {
			return nil, err
		}
		var box Rect
		if ok != 0 {
			box = r.g.rect(in.float64At(0), in.float64At(2), in.float64At(1), in.float64At(3))
		}
		out = append(out, newChar(r.style, box))
	}
	return out, nil
}

// setChars stores the characters of w, whose text is given, and flags those that are too small to be seen.
func (w *Word) setChars(text []rune, chars []Char) {
	const (
		maxTinySize   = 4    // points
		maxTinyShare  = 0.3  // of the largest font in the word; some fonts state a wrong size for all their characters
		minDigitWidth = 0.04 // × height
	)
	largest := 0.0
	for _, c := range chars {
		largest = max(largest, c.Size)
	}
	for i := range chars {
		c := &chars[i]
		isSmall := max(c.Size, c.Box.W(), c.Box.H()) < min(maxTinySize, maxTinyShare*largest)
		isSqueezed := unicode.IsDigit(text[i]) && w.Angle == 0 && c.Box.W() < minDigitWidth*c.Box.H()
		if isSmall || isSqueezed || text[i] == zeroWidthSpace {
			c.Hidden |= Tiny
		}
	}
	if w.Chars = chars; slices.ContainsFunc(chars, func(c Char) bool { return c.Hidden&Invisible == 0 }) {
		w.Hidden &^= Invisible
	}
}
