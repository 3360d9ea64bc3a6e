package check

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// maxUncertainWord is the confidence up to which a word on a page that Tesseract read is uncertain. Most words that
// Tesseract misreads are below it, and so is every word about whose digits Tesseract and Recto's recogniser disagree.
const maxUncertainWord = 0.7

// hasExternalText reports whether OCR ran on p, and p has letters that only Tesseract reads.
func hasExternalText(p doc.Page) bool {
	isExternal := func(r rune) bool {
		isVietnamese := r >= 'Ạ' && r <= 'ỹ'
		return isVietnamese || unicode.IsLetter(r) && !unicode.In(r, unicode.Latin, unicode.Common, unicode.Han, unicode.Hiragana, unicode.Katakana)
	}
	return hasRecognisedWords(p) && slices.ContainsFunc(p.Words, func(w doc.Word) bool { return strings.ContainsFunc(w.Text, isExternal) })
}

// doubtUncertainWords records a doubt about the values in fs that were read from an uncertain word of p, unless a sum
// confirms them.
func doubtUncertainWords(fs []doc.Field, p doc.Page) {
	for i := range fs {
		f := &fs[i]
		isChecked := slices.Contains(f.Checks, accept.Sum) || slices.Contains(f.Checks, accept.Product)
		if len(f.Rows) == 0 && !isChecked && isRecognised(*f, p) && lowestConfidence(*f, p) <= maxUncertainWord {
			accept.Record(f, accept.UncertainWord)
		}
		for _, row := range f.Rows {
			doubtUncertainWords(row, p)
		}
	}
}
