// Package jpegdnl repairs JPEG images whose height is in a DNL (define number of lines) marker after the pixels.
// Document feeders write such images because the length of a sheet is unknown when the scan begins. Most decoders
// reject the marker or use the placeholder height in the frame header.
package jpegdnl

import (
	"bufio"
	"encoding/binary"
	"errors"
	"io"
)

// Patch replaces the bytes at Offset with Data.
type Patch struct {
	Offset int64
	Data   []byte
}

// JPEG markers.
const (
	markerRST0    = 0xd0
	markerRST7    = 0xd7
	markerSOS     = 0xda
	markerDNL     = 0xdc
	markerComment = 0xfe
)

// Patches returns the changes, in file order, that copy the height from the DNL marker to the frame header and turn
// the marker into a comment. It returns nil if the JPEG in r has no DNL marker or cannot be read.
func Patches(r io.ReaderAt, size int64) []Patch {
	heightAt, scanAt := findFrame(r)
	if heightAt == 0 || scanAt > size {
		return nil
	}
	at, ok := findScanEnd(r, scanAt, size)
	var dnl [5]byte // marker, length, height
	if n, _ := r.ReadAt(dnl[:], at); !ok || n < len(dnl) || dnl[0] != markerDNL || binary.BigEndian.Uint16(dnl[1:]) != 4 || dnl[3]|dnl[4] == 0 {
		return nil
	}
	return []Patch{{heightAt, dnl[3:]}, {at, []byte{markerComment}}}
}

// findFrame returns the offsets of the height in the frame header and of the first scan's data, or zeros.
func findFrame(r io.ReaderAt) (heightAt, scanAt int64) {
	const maxSegments = 1000
	at := int64(2)
	for range maxSegments {
		var head [4]byte // 0xff, marker, length
		if n, _ := r.ReadAt(head[:], at); n < len(head) || head[0] != 0xff {
			break
		}
		marker, length := head[1], int64(binary.BigEndian.Uint16(head[2:]))
		switch {
		case marker == 0xff: // a fill byte
			at++
			continue
		case marker >= 0xc0 && marker <= 0xc2 && length >= 8:
			heightAt = at + 5
		case marker == markerSOS:
			return heightAt, at + 2 + length
		}
		at += 2 + length
	}
	return 0, 0
}

// findScanEnd returns the offset of the marker code that ends the scan data beginning at offset at.
func findScanEnd(r io.ReaderAt, at, size int64) (int64, bool) {
	data := bufio.NewReaderSize(io.NewSectionReader(r, at, size-at), 64<<10)
	for {
		skipped, err := data.ReadSlice(0xff)
		if at += int64(len(skipped)); errors.Is(err, bufio.ErrBufferFull) {
			continue
		}
		next, peekErr := data.Peek(1)
		if err != nil || peekErr != nil {
			return 0, false
		}
		if code := next[0]; code != 0 && code != 0xff && (code < markerRST0 || code > markerRST7) {
			return at, true
		}
	}
}
