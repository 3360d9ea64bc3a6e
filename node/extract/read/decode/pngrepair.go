package decode

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"image"
	"image/png"
	"io"
)

// repairPNG decodes a PNG that is truncated or has wrong checksums. Missing rows are filled with white, and
// missing reports whether there were any.
func repairPNG(r io.Reader, limits Limits) (img image.Image, missing bool, err error) {
	b, err := io.ReadAll(r)
	if len(b) < 8 || err != nil {
		return nil, false, errors.Join(io.ErrUnexpectedEOF, err)
	}
	out := bytes.NewBuffer(bytes.Clone(b[:8]))
	var pixels bytes.Buffer
	var header []byte
	for b = b[8:]; len(b) >= 8; {
		n, kind := int(binary.BigEndian.Uint32(b)), string(b[4:8])
		b = b[8:]
		body := b[:max(0, min(n, len(b)))]
		b = b[min(len(b), len(body)+4):]
		switch kind {
		case "IHDR":
			header = body
			writePNGChunk(out, kind, body)
		case "PLTE", "tRNS":
			writePNGChunk(out, kind, body)
		case "IDAT":
			pixels.Write(body)
		}
	}
	size, err := pngDataBytes(header, limits)
	if err != nil {
		return nil, false, err
	}
	lines := bytes.Repeat([]byte{0xff}, size)
	z, err := zlib.NewReader(&pixels)
	if err != nil {
		return nil, false, err
	}
	got, err := io.ReadFull(z, lines)
	if missing = got < size; missing {
		if got == 0 {
			return nil, true, err
		}
		blankMissingRows(lines, got, header)
	}
	var packed bytes.Buffer
	w, _ := zlib.NewWriterLevel(&packed, zlib.NoCompression)
	_, err = w.Write(lines)
	if err = errors.Join(err, w.Close()); err != nil {
		return nil, missing, err
	}
	writePNGChunk(out, "IDAT", packed.Bytes())
	writePNGChunk(out, "IEND", nil)
	img, err = png.Decode(out)
	return img, missing, err
}

// maxRepairPNGBytes limits the decompressed size of a PNG to repair. The repair needs twice that much memory.
const maxRepairPNGBytes = 96 << 20

// maxPNGBitDepth is the largest number of bits per sample that the format allows.
const maxPNGBitDepth = 16

// writePNGChunk writes a PNG chunk with its length and CRC to out.
func writePNGChunk(out *bytes.Buffer, kind string, body []byte) {
	chunk := append([]byte(kind), body...)
	_ = binary.Write(out, binary.BigEndian, uint32(len(body))) // writing to a buffer cannot fail
	out.Write(chunk)
	_ = binary.Write(out, binary.BigEndian, crc32.ChecksumIEEE(chunk))
}

// pngRowBytes returns the size of a row of pixels, excluding the filter byte, for an IHDR header.
func pngRowBytes(header []byte) int {
	channels := map[byte]int{0: 1, 2: 3, 3: 1, 4: 2, 6: 4}[header[9]]
	return (int(binary.BigEndian.Uint32(header))*channels*int(header[8]) + 7) / 8
}

// pngDataBytes returns the decompressed size of the image data for an IHDR header. It fails if the image is
// interlaced or exceeds the limits.
func pngDataBytes(header []byte, limits Limits) (int, error) {
	if len(header) < 13 || header[8] > maxPNGBitDepth || header[12] != 0 { // interlaced images can only be read when complete
		return 0, errors.New("no usable png header")
	}
	w, h := int(binary.BigEndian.Uint32(header)), int(binary.BigEndian.Uint32(header[4:]))
	if err := limits.checkPixels(w, h); err != nil {
		return 0, err
	}
	n := h * (1 + pngRowBytes(header))
	if n > maxRepairPNGBytes {
		return 0, errors.New("the png is too large to be repaired")
	}
	return n, nil
}

// blankMissingRows fills the first incomplete row of a truncated PNG's pixel data, and all later rows, with white.
// decoded is the number of valid bytes in lines, and header is the IHDR chunk.
func blankMissingRows(lines []byte, decoded int, header []byte) {
	row, white := 1+pngRowBytes(header), byte(0xff)
	if header[9] == 3 {
		white = 0 // the first colour of a palette
	}
	for at := decoded / row * row; at < len(lines); at += row {
		lines[at] = 0 // no filter
		for i := at + 1; i < at+row; i++ {
			lines[i] = white
		}
	}
}
