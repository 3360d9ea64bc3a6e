package office

import (
	"encoding/binary"
	"unicode/utf16"
)

// biffRecord is a record of an .xls workbook, with its continuation records. Its methods consume its content.
type biffRecord struct {
	kind      uint16
	data      []byte   // unread content of the current fragment
	fragments [][]byte // contents of the following continuation records
	invalid   bool     // a read went past the end, or a value is impossible
}

// nextRecord returns the record at the start of stream and its size in bytes, or 0 if the record is incomplete.
func nextRecord(stream []byte) (r biffRecord, size int) {
	const headerBytes = 4
	for len(stream)-size >= headerBytes {
		kind := binary.LittleEndian.Uint16(stream[size:])
		if size > 0 && kind != recordContinue {
			break
		}
		end := size + headerBytes + int(binary.LittleEndian.Uint16(stream[size+2:]))
		if end > len(stream) {
			return r, 0
		}
		if content := stream[size+headerBytes : end]; size == 0 {
			r.kind, r.data = kind, content
		} else {
			r.fragments = append(r.fragments, content)
		}
		size = end
	}
	return r, size
}

// remaining reports whether unread content is left, and moves to the next fragment if the current one is exhausted.
func (r *biffRecord) remaining() bool {
	for len(r.data) == 0 && len(r.fragments) > 0 {
		r.data, r.fragments = r.fragments[0], r.fragments[1:]
	}
	return len(r.data) > 0
}

// uint reads a little-endian unsigned integer of at most four bytes.
func (r *biffRecord) uint(size int) (n int) {
	for i := range size {
		if !r.remaining() {
			r.invalid = true
			return 0
		}
		n, r.data = n|int(r.data[0])<<(8*i), r.data[1:]
	}
	return n
}

// uint64 reads a little-endian unsigned integer of eight bytes.
func (r *biffRecord) uint64() uint64 { return uint64(uint32(r.uint(4))) | uint64(r.uint(4))<<32 }

// skip discards n bytes.
func (r *biffRecord) skip(n int) {
	for n > 0 && r.remaining() {
		step := min(n, len(r.data))
		n, r.data = n-step, r.data[step:]
	}
	r.invalid = r.invalid || n > 0
}

// fontChange is the font of a string's characters from the given UTF-16 code unit on.
type fontChange struct{ at, font int }

// text reads a string whose length is stored in lengthBytes bytes, and discards its formatting.
func (r *biffRecord) text(lengthBytes int) string {
	units, _ := r.richText(lengthBytes)
	return string(utf16.Decode(units))
}

// richText reads a string whose length is stored in lengthBytes bytes, and its changes of font.
func (r *biffRecord) richText(lengthBytes int) (units []uint16, changes []fontChange) {
	const phonetic, rich = 4, 8
	length, flags, runs, trailer := r.uint(lengthBytes), r.uint(1), 0, 0
	if flags&rich != 0 {
		runs = r.uint(2)
	}
	if flags&phonetic != 0 {
		trailer = r.uint(4)
	}
	units = r.characters(length, flags)
	for len(changes) < runs && !r.invalid {
		changes = append(changes, fontChange{at: r.uint(2), font: r.uint(2)})
	}
	r.skip(trailer)
	return units, changes
}

// characters reads length UTF-16 code units of a string with the given flags.
func (r *biffRecord) characters(length, flags int) (units []uint16) {
	const wide = 1
	for len(units) < length && !r.invalid {
		if len(r.data) == 0 { // each fragment declares the width of its characters
			flags = r.uint(1)
			continue
		}
		units = append(units, uint16(r.uint(1+flags&wide)))
	}
	return units
}
