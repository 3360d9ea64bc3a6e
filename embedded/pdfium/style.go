package pdfium

import (
	"regexp"
	"strings"
)

// font is what the words in one font share.
type font struct {
	number       int
	bold, italic bool
}

// The names of fonts are more reliable than the weights that PDFium estimates from their descriptors.
var (
	boldName   = regexp.MustCompile(`(?i)bold|black|heavy|demi|medi(?:um|ital|$)|[-,.](?:bd|sb|b)(?:it?)?$|^(?:cm|sf)(?:ss)?bx?\d|-W[6-9]`)
	italicName = regexp.MustCompile(`(?i)ital|oblique|[-,.](?:bd?)?it?$|^(?:cm|sf)(?:bx)?ti\d`)
	// genericName matches the names that some PDF printers give to all fonts.
	genericName = regexp.MustCompile(`(?i)^(?:CIDFont\+)?(?:F|TT|T|R|Font)?[\d_]*$|^TT[0-9A-F]+[to]\d+$`)
)

// readFont returns the font of a text object. Subsets of one font have the same number.
func (r *textReader) readFont(obj uint64) (font, error) {
	const maxName, italicFlag, forceBoldFlag, boldWeight = 120, 1 << 6, 1 << 18, 600
	in := r.in
	handle, err := in.quick("FPDFTextObj_GetFont", obj)
	if f, known := r.fonts[uint32(handle)]; known || err != nil || uint32(handle) == 0 {
		return f, err
	}
	size, err := in.quick("FPDFFont_GetBaseFontName", handle, in.out(0, 1), maxName)
	if err != nil {
		return font{}, err
	}
	name := ""
	if n := int(uint32(size)); n > 0 && n <= maxName {
		b, err := in.take(in.scratch, n-1)
		if err != nil {
			return font{}, err
		}
		name = string(b)
	}
	if strings.IndexByte(name, '+') == len("ABCDEF") {
		name = name[len("ABCDEF+"):]
	}
	flags, err := in.quick("FPDFFont_GetFlags", handle)
	if err != nil {
		return font{}, err
	}
	weight, err := in.quick("FPDFFont_GetWeight", handle)
	if r.fonts == nil {
		r.fonts, r.fontNumbers = map[uint32]font{}, map[string]int{}
	}
	if r.fontNumbers[name] == 0 {
		r.fontNumbers[name] = len(r.fontNumbers) + 1
	}
	set := max(0, int32(flags))
	f := font{
		number: r.fontNumbers[name],
		bold:   boldName.MatchString(name) || set&forceBoldFlag != 0 || genericName.MatchString(name) && int32(weight) >= boldWeight,
		italic: italicName.MatchString(name) || set&italicFlag != 0,
	}
	r.fonts[uint32(handle)] = f
	return f, err
}

// isStepped reports whether two neighbouring parts of a word may have different baselines, because one ends in the upper
// half of the other and is about as tall as a raised digit.
func isStepped(a, b Rect) bool {
	if a.Y1 > b.Y1 {
		a, b = b, a
	}
	return b.Y1-a.Y1 > 0.2*b.H() && a.H() > 0.3*b.H()
}

// startsSuperscript reports whether, at a change of text object, the style changes to or from raised type.
func startsSuperscript(a, b Word) bool {
	if a.Size > b.Size {
		a, b = b, a
	}
	return a.Angle == 0 && b.Angle == 0 && a.Size < 0.86*b.Size && b.Baseline-a.Baseline > 0.18*b.Size
}

// splitSuperscripts adds the characters from first up to end as one word, or as several if some of them are raised.
func (r *textReader) splitSuperscripts(chars []rune, first, end int) error {
	var previous Word
	for i := first; i < end; i++ {
		if _, err := r.loadStyle(i); err != nil {
			return err
		}
		if style := r.style; i > first && startsSuperscript(previous, style) {
			if err := r.split(chars, first, i); err != nil {
				return err
			}
			first, previous = i, style
		} else {
			previous = style
		}
	}
	return r.split(chars, first, end)
}

// loadStyle sets r.style to that of character i, and returns the character's text object.
func (r *textReader) loadStyle(i int) (obj uint64, err error) {
	obj, err = r.in.quick("FPDFText_GetTextObject", r.page, uint64(i))
	if err != nil || uint32(obj) != 0 && uint32(obj) == r.object {
		return obj, err
	}
	r.object = uint32(obj)
	return obj, r.paint(uint64(i), obj)
}

// maxStrokeHeight is the height in points up to which the bounds of a path are those of a horizontal line.
const maxStrokeHeight = 4

// stroke records a path if it is a horizontal line.
func (s *survey) stroke(obj uint64, m matrix) error {
	in := s.in
	if ok, err := in.quick("FPDFPageObj_GetBounds", obj, in.out(0, 4), in.out(1, 4), in.out(2, 4), in.out(3, 4)); err != nil || ok == 0 {
		return err
	}
	left, bottom := m.apply(in.float32At(0), in.float32At(1))
	right, top := m.apply(in.float32At(2), in.float32At(3))
	if b := s.g.rect(left, bottom, right, top); b.H() <= maxStrokeHeight && b.W() > 2*b.H() {
		s.strokes = append(s.strokes, b)
	}
	return nil
}

// findTurn returns the index from which the characters [first, end) run at right angles to the first one, or end.
// PDFium puts no blank between an upright heading and a horizontal one beside its end.
func (r *textReader) findTurn(first, end int) (int, error) {
	var start, other Word
	if err := r.direction(&start, uint64(first)); err != nil || start.Slanted {
		return end, err
	}
	for ; end-1 > first; end-- {
		if err := r.direction(&other, uint64(end-1)); err != nil || other.Slanted || (other.Angle-start.Angle)%180 == 0 {
			return end, err
		}
	}
	return end, nil
}
