package pdfium

import (
	"context"
	"math"
	"unicode/utf8"
)

// PDFium returns the character code itself for a character without a Unicode mapping. FPDF, dompdf, mPDF and TCPDF use
// Unicode values as codes and declare one identity range, which PDFium applies only up to U+00FF. Their Ж or ₪ is then
// reported as unmapped although it is correct. In other fonts, such a code is a glyph index and means nothing.
//
// The embedded font tells the two cases apart: its own character map must lead from the code to a glyph of the size that
// the page draws. Without that evidence, codes are trusted only if all of them lie in Latin Extended-A.

const (
	glyphSizeTolerance = 0.03     // × font size; PDFium enlarges a glyph's height by 1/64
	matchesPerMismatch = 4        // a font may lack a few characters
	maxFontSize        = 32 << 20 // bytes
	maxCheckedFonts    = 32       // on a page
)

func isLatinExtendedA(c rune) bool { return c >= 0x100 && c <= 0x17f }

// fontEvidence records which unmapped codes of a font are drawn as the Unicode character with that value.
type fontEvidence struct {
	program trueType
	cmap    table
	matches map[rune]bool
	balance int // positive if the codes are Unicode values
}

// findUnmapped sets r.unmapped to the non-ASCII characters whose meaning is unknown.
func (r *textReader) findUnmapped(ctx context.Context, chars []rune) error {
	fonts, fontOf := map[uint32]*fontEvidence{}, map[int]*fontEvidence{}
	for i, c := range chars {
		if c < utf8.RuneSelf {
			continue
		}
		if bad, err := r.in.quick("FPDFText_HasUnicodeMapError", r.page, uint64(i)); err != nil {
			return err
		} else if bad != 1 {
			continue
		}
		font, err := r.evidenceFor(ctx, fonts, i)
		if err != nil {
			return err
		}
		if _, known := font.matches[c]; !known && font.cmap != nil {
			if err := r.checkGlyph(font, i, c); err != nil {
				return err
			}
		}
		fontOf[i] = font
	}
	r.unmapped = make(map[int]bool, len(fontOf))
	for i, font := range fontOf {
		r.unmapped[i] = font.balance <= 0 || !font.matches[chars[i]]
		r.glyphCodes = r.glyphCodes || r.unmapped[i] && !isLatinExtendedA(chars[i])
	}
	return nil
}

// evidenceFor returns the element of fonts for the font of character i, which it adds if necessary.
func (r *textReader) evidenceFor(ctx context.Context, fonts map[uint32]*fontEvidence, i int) (*fontEvidence, error) {
	handle, err := r.in.fontAt(r.page, i)
	if font := fonts[uint32(handle)]; err != nil || font != nil {
		return font, err
	}
	font := &fontEvidence{matches: map[rune]bool{}}
	if fonts[uint32(handle)] = font; len(fonts) > maxCheckedFonts {
		return font, nil
	}
	if embedded, err := r.in.quick("FPDFFont_GetIsEmbedded", handle); err != nil || int32(embedded) != 1 {
		return font, err
	}
	file, err := r.in.blob(ctx, maxFontSize, "FPDFFont_GetFontData", handle)
	font.program = parseTrueType(file)
	font.cmap = font.program.characterMap()
	return font, err
}

// checkGlyph records whether character i of the page is as large as the font's glyph for c.
func (r *textReader) checkGlyph(font *fontEvidence, i int, c rune) error {
	in := r.in
	glyph := glyphIndex(font.cmap, c)
	w, h := font.program.glyphSize(glyph)
	if glyph != 0 && w == 0 { // a blank, such as a direction mark, has no size to compare
		font.matches[c] = true
		return nil
	}
	bits, err := in.quick("FPDFText_GetFontSize", r.page, uint64(i))
	if err != nil {
		return err
	}
	size := math.Abs(finite(math.Float64frombits(bits)))
	if _, err = in.quick("FPDFText_GetMatrix", r.page, uint64(i), in.out(0, 4)); err != nil {
		return err
	}
	scale := func(k uint32) float64 { return size * math.Abs(in.float32At(k)) }
	m := matrix{a: scale(0), b: scale(1), c: scale(2), d: scale(3)}
	if _, err = in.quick("FPDFText_GetCharBox", r.page, uint64(i), in.out(0, 8), in.out(1, 8), in.out(2, 8), in.out(3, 8)); err != nil {
		return err
	}
	w, h = m.apply(w, h)
	slackX, slackY := m.apply(glyphSizeTolerance, glyphSizeTolerance)
	drawnW, drawnH := in.float64At(1)-in.float64At(0), in.float64At(3)-in.float64At(2)
	if font.matches[c] = glyph != 0 && math.Abs(drawnW-w) <= slackX && math.Abs(drawnH-h) <= slackY; font.matches[c] {
		font.balance++
	} else {
		font.balance -= matchesPerMismatch
	}
	return nil
}

// isUnmapped reports whether character i, which may be ASCII, has no known meaning.
func (r *textReader) isUnmapped(i uint64) (bool, error) {
	if unmapped, checked := r.unmapped[int(i)]; checked {
		return unmapped, nil
	}
	bad, err := r.in.quick("FPDFText_HasUnicodeMapError", r.page, i)
	r.glyphCodes = r.glyphCodes || bad == 1
	return bad == 1, err
}

// trustUnmappedCodes resets Word.Broken and Word.Garbled to count only characters that have no meaning in Unicode.
func trustUnmappedCodes(words []Word) {
	for i := range words {
		w := &words[i]
		if !w.Garbled {
			continue
		}
		w.Broken = 0
		for _, c := range w.Text {
			if _, bad := meaning(c); bad {
				w.Broken++
			}
		}
		w.Garbled = w.Broken > 0
	}
}
