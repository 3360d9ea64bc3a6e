package tesseract

import (
	"encoding/binary"
	"image"
	"slices"
)

// margin is the number of background pixels that are added on each side of a line.
const margin = 4

// encodeTIFF returns an uncompressed TIFF file with one page for each line, which is the only way to pass several images
// to Tesseract through a pipe.
func encodeTIFF(lines []*image.Gray) []byte {
	const long = 4 // the type of a 32-bit field
	le := binary.LittleEndian
	out := []byte("II*\x00")
	for _, line := range lines {
		pixels, width, height := addMargin(line)
		directory := len(out) + 4 + len(pixels)
		fields := [][2]int{
			{256, width}, {257, height},
			{258, 8},            // bits per sample
			{259, 1},            // no compression
			{262, 1},            // black is zero
			{273, len(out) + 4}, // offset of the pixels
			{278, height},       // rows per strip
			{279, len(pixels)},
		}
		out = append(le.AppendUint32(out, uint32(directory)), pixels...)
		out = le.AppendUint16(out, uint16(len(fields)))
		for _, f := range fields {
			out = le.AppendUint16(le.AppendUint16(out, uint16(f[0])), long)
			out = le.AppendUint32(le.AppendUint32(out, 1), uint32(f[1]))
		}
	}
	return le.AppendUint32(out, 0) // no further page
}

// addMargin returns the pixels of line with a margin in its median grey, which is that of the paper. The width is
// even, because offsets in a TIFF file must be.
func addMargin(line *image.Gray) (pixels []byte, width, height int) {
	var counts [256]int
	for _, v := range line.Pix {
		counts[v]++
	}
	paper := 0
	for below := counts[0]; 2*below < len(line.Pix); below += counts[paper] {
		paper++
	}
	w, h := line.Rect.Dx(), line.Rect.Dy()
	width, height = w+w%2+2*margin, h+2*margin
	pixels = slices.Repeat([]byte{byte(paper)}, width*height)
	for y := range h {
		copy(pixels[(y+margin)*width+margin:], line.Pix[y*line.Stride:][:w])
	}
	return pixels, width, height
}
