package lesson

import (
	"math/bits"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

// While a document is learned, it is read with the learned labels that it prints, and each label is rated by its
// latest outcomes only. Removing a document therefore affects at most recentOutcomes later documents for each of its
// labels, and none if the label always had the same outcome and has that many earlier ones.

const (
	recentOutcomes  = 8 // the bits of a value in Memory.Recent
	textFilterBytes = 1024
)

// forEachPrintedLabel calls fn for each learned label that may occur in a text, with the counts of its latest outcomes.
func (m *Memory) forEachPrintedLabel(text textFilter, fn func(field, form string, n CaptionStats)) {
	if len(text) == 0 {
		return
	}
	for field, forms := range m.Wording {
		for form, n := range forms {
			if text.mayContain(form) {
				fn(field, form, CaptionStats{n.Label, bits.OnesCount8(m.Recent[field][form]), min(n.Of, recentOutcomes)})
			}
		}
	}
}

// printedLabels returns the labels with which a document with the given text is read while it is learned.
func (m *Memory) printedLabels(text textFilter) Wording {
	out := Wording{}
	m.forEachPrintedLabel(text, func(field, form string, n CaptionStats) { ensureFieldMap(&out, field)[form] = n })
	return out
}

// labelDigest returns a digest of printedLabels, or 0 if there are no labels.
func (m *Memory) labelDigest(text textFilter) (digest uint64) {
	m.forEachPrintedLabel(text, func(field, _ string, n CaptionStats) {
		digest += hash(string([]byte{byte(n.Right), byte(n.Of)}) + field + "\x00" + n.Label)
	})
	return digest
}

// textFilter is a Bloom filter of the sequences of three bytes in the normalised rows of a document. The start of a
// word counts as a zero byte, so that short labels are not found within other words.
type textFilter []byte

func newTextFilter(reading doc.Reading) textFilter {
	filter := make(textFilter, textFilterBytes)
	for _, row := range layout.Arrange(reading).Rows {
		var text []byte
		var starts []int
		for _, token := range row.Tokens {
			starts = append(starts, len(text))
			text = append(text, token.Squash...)
		}
		for i := 0; i+2 < len(text); i++ {
			filter.add(text[i], text[i+1], text[i+2])
		}
		for _, i := range starts {
			if i+1 < len(text) {
				filter.add(0, text[i], text[i+1])
			}
		}
	}
	return filter
}

// mayContain reports whether the normalised label form may occur in the text.
func (f textFilter) mayContain(form string) bool {
	if len(form) >= 2 && form[0] < utf8.RuneSelf && !f.has(0, form[0], form[1]) { // other scripts may not separate words
		return false
	}
	for i := 0; i+2 < len(form); i++ {
		if !f.has(form[i], form[i+1], form[i+2]) {
			return false
		}
	}
	return true
}

func (f textFilter) add(a, b, c byte) {
	at, mask := f.locate(a, b, c)
	f[at] |= mask
}

func (f textFilter) has(a, b, c byte) bool {
	at, mask := f.locate(a, b, c)
	return f[at]&mask != 0
}

// locate returns the position of the bit for a sequence of three bytes.
func (f textFilter) locate(a, b, c byte) (at int, mask byte) {
	const multiplier = 2654435761 // Knuth's multiplicative hash
	h := (uint32(a)<<16 | uint32(b)<<8 | uint32(c)) * multiplier >> 16
	return int(h>>3) % len(f), 1 << (h & 7)
}
