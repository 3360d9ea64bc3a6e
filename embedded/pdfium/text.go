package pdfium

import (
	"context"
	"encoding/binary"
	"errors"
	"math"
	"slices"
	"unicode"
	"unicode/utf16"
)

// Hidden says why a reader of the printed page would not see a word.
type Hidden uint8

// Reasons that can be known without looking at the picture; words in the colour
// of their background are found by looking (Word.Luma).
const (
	Invisible Hidden = 1 << iota // painted with no ink: render mode 3 or 7, or fully transparent
	Covered                      // an opaque picture is painted over it later
	Tiny                         // less than two points high
	OffPage                      // outside the visible page
)

// Word is a run of characters without blanks in a page's text layer.
type Word struct {
	Text     string
	Box      Rect    // around the ink of its characters
	Baseline float64 // y of the baseline (for sideways text: of its origin), points from the top
	Size     float64 // font size as painted, points
	Angle    int     // direction of the text on the upright page: 0, 90, 180, 270 degrees clockwise
	Slanted  bool    // the true direction differs from Angle by more than 4 degrees
	Luma     uint8   // brightness of the paint, 0 black to 255 white
	Hidden   Hidden  // 0: nothing speaks against it being seen
	Broken   int     // characters whose meaning the font does not tell
	Garbled  bool    // at least one character is wrong or has no meaning; checked more thoroughly than Broken
	Visual   bool    // the characters of Text are ordered from left to right, even in a right-to-left script
	Digits   []Digit // of upright text, with the ink of each
	Font     int     // numbers the fonts of the page, from 1
	Bold     bool
	Italic   bool
	// Chars has an element for each character of Text. It may be nil for a word without digits that is one text object.
	Chars []Char
}

// Digit is a digit of a word, and where it is painted.
type Digit struct {
	Says rune
	Box  Rect
}

// maxChars is how many characters of a page are read.
const maxChars = 200_000

// readText reads the text layer of the current page into p.
func (d *Document) readText(ctx context.Context, in *instance, g geometry, s *survey, p *Page) error {
	tp, err := in.long(ctx, "FPDFText_LoadPage", uint64(d.page))
	if err != nil || uint32(tp) == 0 {
		return err
	}
	r := &textReader{in: in, g: g, s: s, page: tp}
	r.width, r.height = g.size()
	err = r.read(ctx)
	if !r.glyphCodes {
		trustUnmappedCodes(r.words)
	}
	if !in.dead {
		_, closeErr := in.long(ctx, "FPDFText_ClosePage", tp)
		if err == nil {
			err = closeErr
		}
	}
	p.Words, p.InkedBlanks, p.MissingFont = r.words, r.inked, r.missingFont
	return err
}

// textReader cuts the characters of a page into words. Every call into the
// module costs about a microsecond, so it asks by word, not by character, where
// it can, and once per text object for what all its words share.
type textReader struct {
	in            *instance
	g             geometry
	s             *survey
	page          uint64
	width, height float64

	words  []Word
	inked  []Rect // places of blanks that seem to be painted
	object uint32 // the text object that style was read from
	style  Word

	// glyphCodes is set if a character without a Unicode mapping has a code that is probably a glyph index.
	glyphCodes bool
	unmapped   map[int]bool // by index of a character; see findUnmapped

	spans       map[uint32]*span // by text object; nil unless the page has shaped text
	missingFont bool

	fonts       map[uint32]font // by handle
	fontNumbers map[string]int  // by name
}

func (r *textReader) read(ctx context.Context) error {
	n, err := r.in.quick("FPDFText_CountChars", r.page)
	if err != nil || int32(n) <= 0 {
		return err
	}
	r.s.truncated = int32(n) > maxChars
	chars, err := r.chars(ctx, min(int(int32(n)), maxChars))
	if err != nil {
		return err
	}
	if err := r.examineFonts(ctx, chars); err != nil {
		return err
	}
	for i, c := range chars {
		if isShapedLetter(c) && !r.unmapped[i] { // a glyph index may look like an Arabic letter
			return r.readShaped(ctx, chars)
		}
	}
	return r.readPlain(ctx, chars)
}

// examineFonts sets r.unmapped and r.missingFont.
func (r *textReader) examineFonts(ctx context.Context, chars []rune) error {
	if err := r.findUnmapped(ctx, chars); err != nil {
		return err
	}
	substituted, err := r.substitutedCJKFonts(chars)
	r.missingFont = len(substituted) > 0 && !HasCJKFont()
	return err
}

func isBlank(c rune) bool { return c == zeroWidthSpace || unicode.IsSpace(c) }

// readPlain divides chars into words at the blanks.
func (r *textReader) readPlain(ctx context.Context, chars []rune) error {
	first := -1
	for i := range len(chars) + 1 {
		blank := i == len(chars) || separatesWords(chars, i)
		if first >= 0 && (blank || chars[i-1] == lastHyphen) {
			if len(r.words)%512 == 0 && ctx.Err() != nil {
				return context.Cause(ctx)
			}
			if err := r.word(chars, first, i); err != nil {
				return err
			}
			first = -1
		}
		if !blank && first < 0 {
			first = i
		}
		if i < len(chars) && chars[i] == ' ' {
			if err := r.blank(uint64(i)); err != nil {
				return err
			}
		}
	}
	if looksScrambled(r.words) {
		return r.rebuildWords(ctx, chars)
	}
	return nil
}

// PDFium gives other characters for a hyphen that ends a line, and no break behind it.
const (
	lastHyphen      = 0xfffe // in the text of a page; also stands for a glyph that is mapped to U+0000
	lastHyphenAlone = 0x02   // asked for by itself; a font without meanings gives that, too
)

// chars reads the page's first n characters.
func (r *textReader) chars(ctx context.Context, n int) ([]rune, error) {
	in := r.in
	size := 2 * (n + 1)
	buf, err := in.alloc(ctx, uint64(size))
	if err != nil {
		return nil, err
	}
	defer in.free(buf)
	wrote, err := in.long(ctx, "FPDFText_GetText", r.page, 0, uint64(n), uint64(buf))
	if err != nil {
		return nil, err
	}
	b, err := in.take(buf, size)
	if err != nil {
		return nil, err
	}
	chars := make([]rune, n)
	same := int(int32(wrote)) == n+1 // one unit a character, and the final zero
	for i := range chars {
		u := rune(binary.LittleEndian.Uint16(b[2*i:]))
		if utf16.IsSurrogate(u) {
			same = false
		}
		chars[i] = u
	}
	for i := range chars {
		if same && chars[i] != lastHyphen { // otherwise the indices differ, or the character is ambiguous
			continue
		}
		u, err := in.quick("FPDFText_GetUnicode", r.page, uint64(i))
		if err != nil {
			return nil, err
		}
		chars[i] = rune(uint32(u))
		if chars[i] != lastHyphenAlone {
			continue
		}
		is, err := in.quick("FPDFText_IsHyphen", r.page, uint64(i))
		if err != nil {
			return nil, err
		}
		if int32(is) == 1 {
			chars[i] = lastHyphen
		}
	}
	return chars, nil
}

// word adds the characters from first up to end, as one word or, when they lie
// apart, as several.
func (r *textReader) word(chars []rune, first, end int) error {
	in := r.in
	n, err := in.quick("FPDFText_CountRects", r.page, uint64(first), uint64(end-first))
	if err != nil {
		return err
	}
	var box Rect
	stepped := false
	for k := range int(int32(n)) { // some programs paint each character by itself
		_, err := in.quick("FPDFText_GetRect", r.page, uint64(k), in.out(0, 8), in.out(1, 8), in.out(2, 8), in.out(3, 8))
		if err != nil {
			return err
		}
		part := r.g.rect(in.float64At(0), in.float64At(3), in.float64At(2), in.float64At(1))
		if k > 0 && apart(box, part) && end-first > 1 {
			return r.split(chars, first, end)
		}
		box, stepped = box.Union(part), stepped || k > 0 && isStepped(box, part)
	}
	if int32(n) > 1 {
		turn, err := r.findTurn(first, end)
		if err != nil {
			return err
		}
		if turn < end {
			return errors.Join(r.split(chars, first, turn), r.split(chars, turn, end))
		}
	}
	if stepped && slices.ContainsFunc(chars[first:end], unicode.IsDigit) {
		return r.splitSuperscripts(chars, first, end)
	}
	return r.add(chars, first, end, box, int32(n) == 1)
}

// blank notes a blank that has a shape: the font draws something there.
func (r *textReader) blank(i uint64) error {
	in := r.in
	ok, err := in.quick("FPDFText_GetCharBox", r.page, i, in.out(0, 8), in.out(1, 8), in.out(2, 8), in.out(3, 8))
	if err != nil || ok == 0 {
		return err
	}
	if b := r.g.rect(in.float64At(0), in.float64At(2), in.float64At(1), in.float64At(3)); b.W() > 0.3 && b.H() > 0.3 {
		if obj, err := in.quick("FPDFText_GetTextObject", r.page, i); err != nil || uint32(obj) == 0 {
			return err // put between words by PDFium
		}
		r.inked = append(r.inked, b)
	}
	return nil
}

// split finds, character by character, where a run jumps to another line or
// column without a blank, and adds the parts.
func (r *textReader) split(chars []rune, first, end int) error {
	in := r.in
	var box Rect
	for i := first; i < end; i++ {
		ok, err := in.quick("FPDFText_GetCharBox", r.page, uint64(i), in.out(0, 8), in.out(1, 8), in.out(2, 8), in.out(3, 8))
		if err != nil {
			return err
		}
		if ok == 0 {
			continue
		}
		part := r.g.rect(in.float64At(0), in.float64At(2), in.float64At(1), in.float64At(3))
		if i > first && apart(box, part) {
			if err := r.add(chars, first, i, box, false); err != nil {
				return err
			}
			first, box = i, Rect{}
		}
		box = box.Union(part)
	}
	return r.add(chars, first, end, box, false)
}

// apart says whether two parts of a run are too far from each other to be one word.
func apart(a, b Rect) bool {
	if a == (Rect{}) || b == (Rect{}) {
		return false
	}
	reach := math.Max(2*math.Min(math.Max(a.H(), b.H()), math.Max(a.W(), b.W())), 4)
	return b.X0 > a.X1+reach || b.X1 < a.X0-reach || b.Y0 > a.Y1+reach/2 || b.Y1 < a.Y0-reach/2
}

// add appends one word with how it is painted. isUniform reports that one text object paints all its characters.
func (r *textReader) add(chars []rune, first, end int, box Rect, isUniform bool) error {
	obj, err := r.loadStyle(first)
	if err != nil {
		return err
	}
	w := r.style
	w.Box = box
	text := make([]rune, 0, end-first)
	missing := w.Broken > 0 // the font says so of the word's first character
	w.Broken = 0
	for i, c := range chars[first:end] {
		c, bad := meaning(c)
		if bad || missing {
			w.Broken++
		}
		w.Garbled = w.Garbled || bad || missing || r.unmapped[first+i]
		text = append(text, c)
	}
	w.Text = string(text)
	if mayBeNumber := len(text) == 1 || slices.ContainsFunc(text, unicode.IsDigit); !isUniform || mayBeNumber && w.Hidden == 0 {
		painted, err := r.readChars(first, end)
		if err != nil {
			return err
		}
		w.setChars(text, painted)
	}
	r.place(&w, r.s.order[uint32(obj)])
	for i, c := range w.Chars {
		if text[i] >= '0' && text[i] <= '9' && w.Angle == 0 && w.Hidden == 0 {
			w.Digits = append(w.Digits, Digit{text[i], c.Box})
		}
	}
	r.words = append(r.words, w)
	return nil
}

// meaning gives a character as it may stand in a word, and whether it says nothing.
func meaning(c rune) (as rune, bad bool) {
	if c == lastHyphen {
		return '-', false
	}
	if c == 0 || unicode.IsControl(c) {
		return 0xfffd, true
	}
	return c, c == 0xfffd || unicode.Is(unicode.Co, c)
}

// paint reads what all words of character i's text object share into style.
func (r *textReader) paint(i, obj uint64) error {
	in := r.in
	r.style = Word{}
	w := &r.style
	if _, err := in.quick("FPDFText_GetCharOrigin", r.page, i, in.out(0, 8), in.out(1, 8)); err != nil {
		return err
	}
	_, w.Baseline = r.g.point(in.float64At(0), in.float64At(1))
	unmapped, err := r.isUnmapped(i)
	if err != nil {
		return err
	}
	if unmapped {
		w.Broken = 1
	}
	if err := r.direction(w, i); err != nil {
		return err
	}
	ok, err := in.quick("FPDFText_GetFillColor", r.page, i, in.out(0, 4), in.out(1, 4), in.out(2, 4), in.out(3, 4))
	if err != nil {
		return err
	}
	if ok != 0 {
		w.Luma = uint8((299*in.uint32At(0) + 587*in.uint32At(1) + 114*in.uint32At(2)) / 1000)
		if in.uint32At(3) < 16 {
			w.Hidden |= Invisible
		}
	}
	if uint32(obj) == 0 {
		return nil
	}
	mode, err := in.quick("FPDFTextObj_GetTextRenderMode", obj)
	if err != nil {
		return err
	}
	if mode == 3 || mode == 7 {
		w.Hidden |= Invisible
	}
	const fillAndStroke = 2 // simulates bold type
	f, err := r.readFont(obj)
	w.Font, w.Bold, w.Italic = f.number, f.bold || mode == fillAndStroke, f.italic
	return err
}

// direction reads size and angle from the character's matrix.
func (r *textReader) direction(w *Word, i uint64) error {
	in := r.in
	size, err := in.quick("FPDFText_GetFontSize", r.page, i)
	if err != nil {
		return err
	}
	w.Size = finite(math.Float64frombits(size))
	turn := r.g.turn
	if w.Size < 0 { // the font is upside down, and the matrix most often turns it back
		w.Size, turn = -w.Size, turn+2
	}
	ok, err := in.quick("FPDFText_GetMatrix", r.page, i, in.out(0, 4))
	if err != nil || ok == 0 {
		return err
	}
	a, b, c, d := in.float32At(0), in.float32At(1), in.float32At(2), in.float32At(3)
	w.Size *= math.Hypot(c, d) * r.g.unit
	quarters := -math.Atan2(b, a) / (math.Pi / 2)
	w.Slanted = math.Abs(quarters-math.Round(quarters))*90 > 4
	quarter := int(math.Round(quarters)) + turn
	w.Angle = ((quarter%4 + 4) % 4) * 90
	return nil
}

// place notes what the word's place says about its being seen.
func (r *textReader) place(w *Word, order int) {
	if w.Size < 2 && w.Box.H() < 2 && w.Box.W() < 2*float64(len(w.Text)) {
		w.Hidden |= Tiny
	}
	x, y := (w.Box.X0+w.Box.X1)/2, (w.Box.Y0+w.Box.Y1)/2
	if x < 0 || y < 0 || x > r.width || y > r.height {
		w.Hidden |= OffPage
	}
	if order == 0 {
		return // not among the objects walked
	}
	for _, p := range r.s.pictures {
		if p.order > order && !p.clear && p.Box.Has(x, y) {
			w.Hidden |= Covered
			return
		}
	}
}
