package induction

import (
	"encoding/binary"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// LayoutKey identifies a layout independently of its examples, which may all be erased or replaced. It lists bits that
// most of the layout's fingerprints have, as 16-bit positions. Many words share each bit, so it reveals no text.
type LayoutKey []byte

const (
	maxKeyBits = 128
	// minKeyShare is the share of a key's bits that an example of its layout has.
	minKeyShare = 0.75
)

func (f fingerprint) has(position int) bool {
	return position/8 < len(f) && f[position/8]&(1<<(position%8)) != 0
}

// NewLayoutKey returns the key of the layout of the document id, or nil if fewer than two other examples resemble the
// document. The examples are ordered oldest first.
func NewLayoutKey(examples []*Example, id doc.ID, words doc.Reading) (key LayoutKey) {
	own := fingerprintOf(newPage(transcribe(words).transcript))
	near := nearest(examples, id, own)
	if len(near) < minConfirmed {
		return nil
	}
	layoutOf := func(e *Example) int { return founder(examples, slices.Index(examples, e)) }
	layout := layoutOf(near[0])
	near = slices.Concat(near[:minConfirmed], filter(near[minConfirmed:], func(e *Example) bool { return layoutOf(e) == layout }))
	for position := 0; position < 8*fingerprintBytes && len(key) < 2*maxKeyBits; position++ {
		hasBit := func(e *Example) bool { return e.Fingerprint.has(position) }
		if own.has(position) && hasBit(near[0]) && 2*count(near, hasBit) > len(near) {
			key = binary.BigEndian.AppendUint16(key, uint16(position))
		}
	}
	return key
}

// Matches reports whether e has the layout of k.
func (k LayoutKey) Matches(e *Example) bool {
	shared := 0
	for i := 0; i+1 < len(k); i += 2 {
		shared += bit(e.Fingerprint.has(int(binary.BigEndian.Uint16(k[i:]))))
	}
	return shared > 0 && float64(shared) >= minKeyShare*float64(len(k)/2)
}

// Nearest returns the other example that is most similar to the document id, or nil if none resembles it.
func Nearest(examples []*Example, id doc.ID, words doc.Reading) *Example {
	if near := nearest(examples, id, fingerprintOf(newPage(transcribe(words).transcript))); len(near) > 0 {
		return near[0]
	}
	return nil
}
