package page

import (
	"math/bits"
	"slices"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// fuzzyLabels holds the field labels of one length that may be matched despite a few OCR errors. Such a match begins
// or ends like its label.
type fuzzyLabels struct {
	labels []Label
	byEnd  [2][endBuckets][]labelShape // by the first and by the last character; see endBucket
}

// labelShape summarises a normalised text, so that most labels are ruled out without computing an edit distance.
type labelShape struct {
	letters uint64  // see letterMask
	index   int32   // in fuzzyLabels.labels
	ends    [2]byte // see endShapes
	isASCII bool
}

const endBuckets = 32

// endBucket returns the same number for characters that OCR confuses, also in faded print.
func endBucket(c byte) byte { return fadedForms[c] % endBuckets }

func shapeOf(form string) labelShape {
	return labelShape{letters: letterMask(form), ends: endShapes(form), isASCII: utf8.RuneCountInString(form) == len(form)}
}

func (f *fuzzyLabels) add(l Label) {
	shape := shapeOf(l.Form)
	shape.index, f.labels = int32(len(f.labels)), append(f.labels, l)
	for end, c := range shape.ends {
		f.byEnd[end][endBucket(c)] = append(f.byEnd[end][endBucket(c)], shape)
	}
}

// appendSimilar appends to out, in ascending order, the indexes of the labels that may be within limit edits of a text.
// The labels are longer than the text by extra bytes, which may be negative.
func (f *fuzzyLabels) appendSimilar(out []int32, text labelShape, extra, limit int) []int32 {
	// An edit adds at most one character and removes at most one. The edits that make up for the length do only one of these.
	maxAdded, maxRemoved := limit-max(-extra, 0), limit-max(extra, 0)
	for end, c := range text.ends {
		for _, l := range f.byEnd[end][endBucket(c)] {
			if bits.OnesCount64(l.letters^text.letters) > 2*limit || l.ends[end] != c {
				continue
			}
			if !l.isASCII || !text.isASCII ||
				bits.OnesCount64(l.letters&^text.letters) <= maxAdded && bits.OnesCount64(text.letters&^l.letters) <= maxRemoved {
				out = append(out, l.index)
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// findFaded returns the labels for which equalIfFaded holds with s, which must have their length.
func (f *fuzzyLabels) findFaded(s string) (found []Label) {
	for _, l := range f.byEnd[0][endBucket(s[0])] {
		if fadedForms[l.ends[1]] == fadedForms[s[len(s)-1]] && equalIfFaded(f.labels[l.index].Form, s) {
			found = append(found, f.labels[l.index])
		}
	}
	return found
}

// letterMask returns a bit set of the characters in form, a normalised label. Characters that OCR confuses because
// they look alike share one bit. Comparing two masks rules out most labels without computing an edit distance.
func letterMask(form string) (set uint64) {
	for i := range len(form) {
		set |= 1 << (value.FoldLookalike(rune(form[i])) % 64)
	}
	return set
}

// endShapes returns the first and last byte of form, in such a way that characters that OCR confuses are equal.
func endShapes(form string) [2]byte {
	return [2]byte{byte(value.FoldLookalike(rune(form[0]))), byte(value.FoldLookalike(rune(form[len(form)-1])))}
}

// minFuzzyLen is the minimum length of a label that allows fuzzy matches.
const minFuzzyLen = 5

// fadedForms maps each byte to the character that OCR reads if the top edge of the print has faded.
var fadedForms = func() (forms [256]byte) {
	for c := range forms {
		forms[c] = byte(value.Swap(value.FoldLookalike(rune(c)), "tor", "luk"))
	}
	return forms
}()

// equalIfFaded reports whether the texts a and b could be the same word if the top edge of the print has faded.
// OCR then reads T as I, O as U and R as K, so "TUIAL" matches "TOTAL". The usual OCR confusions are allowed too.
// Both texts must be normalised and of equal length.
func equalIfFaded(a, b string) bool {
	for i := range len(a) {
		if fadedForms[a[i]] != fadedForms[b[i]] {
			return false
		}
	}
	return true
}
