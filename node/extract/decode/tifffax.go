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
	offsets, counts := d.uints(tagStripOffsets), d.uints(tagStripCounts)
	if len(offsets) == 0 || len(counts) < len(offsets) {
		return nil, fmt.Errorf("%w: %d strips with %d lengths", errTIFF, len(offsets), len(counts))
	}
	var packed []byte
	for i, off := range offsets {
		if int64(len(packed))+int64(counts[i]) > p.t.size {
			return nil, fmt.Errorf("%w: overlapping strips", errTIFF)
		}
		b, err := p.block(off, counts[i])
		if err != nil {
			return nil, err
		}
		packed = append(packed, b...)
	}
	if d.uint(tagFillOrder) == 2 {
		for i, b := range packed {
			packed[i] = bits.Reverse8(b)
		}
	}
	invert := ""
	if d.uint(tagPhotometric) == 1 {
		invert = " /Decode [1 0]"
	}
	dict := fmt.Sprintf("/Filter /CCITTFaxDecode /DecodeParms <</K 1 /EndOfLine true /Columns %d /Rows %d>> /BitsPerComponent 1 /ColorSpace /DeviceGray%s", w, h, invert)
	return paint(ctx, p.engine, Input{R: bytes.NewReader(packed), Size: int64(len(packed))}, dict, w, h, true)
}
