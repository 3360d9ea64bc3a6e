package decode

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"math/bits"
)

// decodeFax decodes a TIFF page that uses two-dimensional CCITT Group 3 (fax) compression. d holds the page's TIFF
// tags, and w and h are its size in pixels. It uses the PDF engine, because x/image/tiff does not support that
// compression.
func (p *tiffPages) decodeFax(ctx context.Context, d directory, w, h int) (image.Image, error) {
	strips, err := p.readStrips(d)
	if err != nil {
		return nil, err
	}
	packed, invert := bytes.Join(strips, nil), ""
	if d.uint(tagPhotometric) == 1 {
		invert = " /Decode [1 0]"
	}
	dict := fmt.Sprintf("/Filter /CCITTFaxDecode /DecodeParms <</K 1 /EndOfLine true /Columns %d /Rows %d>> /BitsPerComponent 1 /ColorSpace /DeviceGray%s",
		w, h, invert)
	return paint(ctx, p.engine, Input{R: bytes.NewReader(packed), Size: int64(len(packed))}, dict, w, h, true)
}

// readStrips returns the compressed strips of a page, with the most significant bit of each byte first.
func (p *tiffPages) readStrips(d directory) (strips [][]byte, err error) {
	offsets, counts := d.uints(tagStripOffsets), d.uints(tagStripCounts)
	if len(offsets) == 0 || len(counts) < len(offsets) {
		return nil, fmt.Errorf("%w: %d strips with %d lengths", errTIFF, len(offsets), len(counts))
	}
	var total int64
	for i, off := range offsets {
		if total += int64(counts[i]); total > p.t.size {
			return nil, fmt.Errorf("%w: overlapping strips", errTIFF)
		}
		b, err := p.block(off, counts[i])
		if err != nil {
			return nil, err
		}
		if d.uint(tagFillOrder) == 2 {
			for k := range b {
				b[k] = bits.Reverse8(b[k])
			}
		}
		strips = append(strips, b)
	}
	return strips, nil
}
