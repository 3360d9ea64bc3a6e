package search

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc/lookalike"
)

// IndexVersion identifies the output of IndexText, and which documents have a text. An index that was built with another
// version must be rebuilt.
const IndexVersion = 3

// IndexText returns the text that queries are matched against: Fold(text), followed by other spellings of its words.
//
//	Müller                 mueller
//	Haft- pflicht          haftpflicht
//	KB-2026-4400           kb20264400, 20264400
//	0004711, RE4711        4711
//	НХ-410 (Cyrillic)      hx 410
//	Dachrinnenreinigung    the end of the word, reversed, so that a prefix search finds "reinigung"
//
// Two spaces precede each spelling, so no phrase matches across spellings.
func IndexText(text []byte) []byte { return AppendIndexText(make([]byte, 0, 2*len(text)+2), text) }

// AppendIndexText appends IndexText(text) to out, which must be empty.
func AppendIndexText(out, text []byte) []byte {
	out = AppendFold(out, text)
	deriveSpellings(text, func(folded []byte, _ span) { out = append(out, folded...) })
	return out
}

const (
	minCompoundHead = 3      // bytes of a compound before its last part
	minCompoundTail = 5      // bytes of the last part
	reversedMark    = '\x01' // begins a reversed word; Fold never produces it
	minNumberDigits = 3      // digits that a number must keep without its leading zeros or letters
)

// lineEndHyphens are the characters that mark a broken word in text layers and OCR results.
const lineEndHyphens = "-\u00ad\u2010\u2011¬\x02\ufffe"

const softHyphen = "\u00ad"

// deriver produces the additional spellings of a text.
type deriver struct {
	// emit receives a spelling, which begins and ends with a space, and the part of the text that it stands for.
	// The spelling is valid only during the call.
	emit         func(folded []byte, at span)
	folded, form []byte        // buffers
	groups       []numberGroup // of the number that is being read
	joined       []byte        // the groups without separators
}

// deriveSpellings calls emit for each additional spelling that IndexText describes.
func deriveSpellings(text []byte, emit func(folded []byte, at span)) {
	d := deriver{emit: emit}
	var previous span
	for from := 0; from < len(text); {
		to := from
		for to < len(text) && text[to] != ' ' && text[to] != '\n' && text[to] != pageEnd {
			to++
		}
		if word := text[from:to]; len(word) > 0 {
			at := span{from, to}
			if head := brokenHead(text[previous.from:previous.to]); head != nil && startsWithLetter(word) {
				d.deriveWord(slices.Concat(head, word), span{previous.from, to}, true)
			}
			if bytes.Contains(word, []byte(softHyphen)) {
				d.deriveWord(bytes.ReplaceAll(word, []byte(softHyphen), nil), at, true)
			}
			d.deriveWord(word, at, false)
			d.addToNumber(word, at)
			previous = at
		}
		from = to + 1
	}
	d.flushNumber()
}

// brokenHead returns word without its final hyphen, or nil unless word ends with a letter and a hyphen.
func brokenHead(word []byte) []byte {
	last, size := utf8.DecodeLastRune(word)
	if last > '-' && last < utf8.RuneSelf || !strings.ContainsRune(lineEndHyphens, last) {
		return nil
	}
	head := word[:len(word)-size]
	if before, _ := utf8.DecodeLastRune(head); !unicode.IsLetter(before) {
		return nil
	}
	return head
}

func startsWithLetter(word []byte) bool {
	first, _ := utf8.DecodeRune(word)
	return unicode.IsLetter(first)
}

// deriveWord emits the other spellings of word. If isNew is true, word is not in the text and is emitted too.
func (d *deriver) deriveWord(word []byte, at span, isNew bool) {
	d.deriveFolded(word, at, isNew)
	if !slices.ContainsFunc(word, func(c byte) bool { return c >= utf8.RuneSelf }) {
		return
	}
	if latin := lookalike.Fold(string(word)); latin != string(word) && bytes.ContainsAny(word, "0123456789") {
		d.deriveFolded([]byte(latin), at, true)
	}
	lower := strings.ToLower(string(word))
	if expanded := expandUmlauts.Replace(lower); expanded != lower {
		d.deriveFolded([]byte(expanded), at, true)
	}
}

// deriveFolded emits the reversed compounds and the bare numbers in word, and the folded word if isNew is true.
func (d *deriver) deriveFolded(word []byte, at span, isNew bool) {
	if d.folded = AppendFold(d.folded[:0], word); isNew {
		d.emit(d.folded, at)
	}
	if bytes.Contains(d.folded, []byte(" 0")) {
		if trimmed := trimLeadingZeros(string(d.folded)); len(trimmed) < len(d.folded) {
			d.emit([]byte(trimmed), at)
		}
	}
	for part := range bytes.SplitSeq(d.folded, []byte{' '}) {
		switch digits := countDigits(part); {
		case digits == 0 && len(part) >= minCompoundHead+minCompoundTail:
			d.form = append(appendReversed(d.form[:0], part[minCompoundHead:]), ' ')
			d.emit(d.form, at)
		case digits >= minNumberDigits && digits < len(part):
			for number := range bytes.FieldsFuncSeq(part, func(r rune) bool { return r < '0' || r > '9' }) {
				if bare := bytes.TrimLeft(number, "0"); len(number) > minNumberDigits && len(bare) >= minNumberDigits {
					d.emitWord(bare, at)
				}
			}
		}
	}
}

// emitWord emits a folded word that lacks the surrounding spaces.
func (d *deriver) emitWord(word []byte, at span) {
	d.form = append(append(append(d.form[:0], ' '), word...), ' ')
	d.emit(d.form, at)
}

// appendReversed appends a space, reversedMark and the bytes of word in reverse order to out.
func appendReversed(out, word []byte) []byte {
	out = append(append(out, ' ', reversedMark), word...)
	slices.Reverse(out[len(out)-len(word):])
	return out
}
