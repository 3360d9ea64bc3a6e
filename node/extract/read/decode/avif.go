package decode

import (
	"context"
	"encoding/binary"
	"image"
)

// AVIFDecoder is implemented by a PDF engine that can also decode AVIF. It calls allow with the image's size before
// allocating the pixels. It does not apply the file's rotation.
type AVIFDecoder interface {
	DecodeAVIF(ctx context.Context, file []byte, allow func(w, h int) error) (image.Image, error)
}

// decodeAVIF returns the upright page of an AVIF image.
func (p *picture) decodeAVIF(ctx context.Context) (*Page, error) {
	decoder, ok := p.engine.(AVIFDecoder)
	if !ok {
		return nil, unsupported("this is an AVIF image: save it as JPEG")
	}
	file := make([]byte, p.in.Size)
	if n, err := p.in.R.ReadAt(file, 0); n < len(file) {
		return nil, damaged(err)
	}
	img, err := decoder.DecodeAVIF(ctx, file, p.limits.checkPixels)
	if err != nil {
		return nil, err
	}
	pg := &Page{}
	img, pg.Rotation = orient(plain(img), avifOrientation(file))
	pg.setImage(img)
	return pg, nil
}

// avifOrientation returns the Exif orientation that corresponds to the rotation and mirroring of an AVIF file.
func avifOrientation(file []byte) int {
	const versionAndFlags = 4
	meta := findBox(file, "meta")
	properties := findBox(findBox(meta[min(len(meta), versionAndFlags):], "iprp"), "ipco")
	quarterTurns, mirror := 0, 0
	if b := findBox(properties, "irot"); len(b) > 0 {
		quarterTurns = int(b[0] & 3) // anticlockwise
	}
	if b := findBox(properties, "imir"); len(b) > 0 {
		mirror = 1 + int(b[0]&1) // 1: top and bottom; 2: left and right
	}
	return [3][4]int{{1, 8, 3, 6}, {4, 5, 2, 7}, {2, 7, 4, 5}}[mirror][quarterTurns]
}

// findBox returns the content of the first ISO media box of the given type in a sequence of boxes, or nil.
func findBox(boxes []byte, boxType string) []byte {
	const headerSize = 8
	for len(boxes) >= headerSize {
		size := int(binary.BigEndian.Uint32(boxes))
		if size < headerSize || size > len(boxes) {
			return nil
		}
		if string(boxes[4:headerSize]) == boxType {
			return boxes[headerSize:size]
		}
		boxes = boxes[size:]
	}
	return nil
}
