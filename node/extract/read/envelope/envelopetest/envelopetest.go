// Package envelopetest wraps files in signature envelopes for tests.
package envelopetest

import (
	"bytes"
	"slices"
)

// Sign returns content in a CMS envelope without signers, as streaming tools write it: with indefinite lengths, and in
// pieces of the given size, which must be below 65,536. Zero bytes stand in for the certificates that follow.
func Sign(content []byte, piece int) []byte {
	const oid = "\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x07"
	out := []byte("\x30\x80" + oid + "\x02\xa0\x80\x30\x80\x02\x01\x01\x31\x00\x30\x80" + oid + "\x01\xa0\x80\x24\x80")
	for chunk := range slices.Chunk(content, piece) {
		out = append(append(out, 0x04, 0x82, byte(len(chunk)>>8), byte(len(chunk))), chunk...)
	}
	certificates := append([]byte{0xa0, 0x82, 0x10, 0x00}, make([]byte, 0x1000)...)
	end := bytes.Repeat([]byte{0}, 6)
	return slices.Concat(out, end, certificates, []byte{0x31, 0x00}, end)
}
