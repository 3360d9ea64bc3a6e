package pdfium

import "unicode/utf8"

// PDFium returns the character code itself for a character without a Unicode mapping. Some generators, such as mPDF,
// use Unicode values as codes and declare one identity range, which PDFium applies only up to U+00FF. Their Č or Ł is
// then reported as unmapped although it is correct. Fonts whose codes are glyph indexes also have unmapped codes
// outside Latin Extended-A, which tells the two cases apart.

func isLatinExtendedA(c rune) bool { return c >= 0x100 && c <= 0x17f }

// hasUnmapped reports whether one of the non-ASCII characters from first up to end lacks a Unicode mapping.
func (r *textReader) hasUnmapped(chars []rune, first, end int) (bool, error) {
	for i := first; i < end; i++ {
		if chars[i] < utf8.RuneSelf {
			continue
		}
		if bad, err := r.in.quick("FPDFText_HasUnicodeMapError", r.page, uint64(i)); err != nil || bad == 1 {
			r.glyphCodes = r.glyphCodes || !isLatinExtendedA(chars[i])
			return true, err
		}
	}
	return false, nil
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
