package decode

import (
	"context"
	"fmt"
	"image"
	"image/color"
	"maps"
	"slices"

	"golang.org/x/image/tiff"
)

// Values of the TIFF PhotometricInterpretation tag.
const (
	photometricBlack = 1
	photometricRGB   = 2
	photometricCMYK  = 5
)

// decodePlanarOrCMYK decodes a TIFF page that x/image/tiff does not support: one in CMYK, or one that stores each
// colour in a separate plane. d holds the page's TIFF tags, and w and h are its size in pixels. Each plane is
// decoded as a separate greyscale page. Interleaved CMYK is decoded as if it were RGBA.
func (p *tiffPages) decodePlanarOrCMYK(ctx context.Context, d directory, w, h int) (image.Image, error) {
	samples, bits := int(d.uint(tagSamples)), d.uints(tagBits)
	isCMYK := d.uint(tagPhotometric) == photometricCMYK
	if samples < 1 || samples > 8 || len(bits) == 0 || isCMYK && samples != 4 {
		return nil, tiff.UnsupportedError(fmt.Sprintf("%d colours", samples))
	}
	if d.uint(tagPlanar) != 2 { // interleaved CMYK
		img, err := p.decodeWithTags(ctx, d, map[uint16][]uint32{tagPhotometric: {photometricRGB}, tagExtraSamples: {2}})
		if err != nil {
			return nil, err
		}
		raw, ok := img.(*image.NRGBA)
		if !ok {
			return nil, tiff.UnsupportedError("CMYK samples of more than 8 bits")
		}
		return imageFromCMYK(w, h, func(x, y int) color.CMYK { c := raw.NRGBAAt(x, y); return color.CMYK{C: c.R, M: c.G, Y: c.B, K: c.A} }), nil
	}
	planes := make([]*image.Gray, min(samples, 4))
	for i := range planes {
		tags := map[uint16][]uint32{tagPhotometric: {photometricBlack}, tagSamples: {1}, tagPlanar: {1}, tagBits: {bits[min(i, len(bits)-1)]}, tagExtraSamples: nil}
		for _, tag := range []uint16{tagStripOffsets, tagStripCounts, tagTileOffsets, tagTileCounts} {
			if all := d.uints(tag); len(all) > 0 {
				part := len(all) / samples
				tags[tag] = all[i*part : (i+1)*part]
			}
		}
		img, err := p.decodeWithTags(ctx, d, tags)
		if err != nil {
			return nil, err
		}
		planes[i] = plainGray(img)
	}
	switch {
	case len(planes) < 3:
		return planes[0], nil
	case isCMYK:
		return imageFromCMYK(w, h, func(x, y int) color.CMYK {
			return color.CMYK{C: planes[0].GrayAt(x, y).Y, M: planes[1].GrayAt(x, y).Y, Y: planes[2].GrayAt(x, y).Y, K: planes[3].GrayAt(x, y).Y}
		}), nil
	}
	out := image.NewRGBA(image.Rect(0, 0, w, h))
	for y := range h {
		for x := range w {
			out.SetRGBA(x, y, color.RGBA{planes[0].GrayAt(x, y).Y, planes[1].GrayAt(x, y).Y, planes[2].GrayAt(x, y).Y, 0xff})
		}
	}
	return out, nil
}

// imageFromCMYK returns a w×h RGBA image of the CMYK pixels that pixelAt returns.
func imageFromCMYK(w, h int, pixelAt func(x, y int) color.CMYK) image.Image {
	out := image.NewRGBA(image.Rect(0, 0, w, h))
	for y := range h {
		for x := range w {
			c := pixelAt(x, y)
			r, g, b := color.CMYKToRGB(c.C, c.M, c.Y, c.K)
			out.SetRGBA(x, y, color.RGBA{r, g, b, 0xff})
		}
	}
	return out
}

// decodeWithTags decodes a TIFF page as if some of its tags had other values. d holds the page's actual tags.
// changes maps tag IDs to their replacement values; a nil value removes the tag.
func (p *tiffPages) decodeWithTags(ctx context.Context, d directory, changes map[uint16][]uint32) (image.Image, error) {
	tags := map[uint16][]uint32{}
	for _, tag := range []uint16{
		tagWidth, tagLength, tagBits, tagCompression, tagPhotometric, tagStripOffsets, tagSamples, tagRowsPerStrip, tagStripCounts,
		tagPlanar, tagPredictor, tagTileWidth, tagTileLength, tagTileOffsets, tagTileCounts, tagExtraSamples,
	} {
		if v := d.uints(tag); len(v) > 0 {
			tags[tag] = v
		}
	}
	maps.Copy(tags, changes)
	maps.DeleteFunc(tags, func(_ uint16, v []uint32) bool { return len(v) == 0 })
	const long = 4 // 32 bits
	order := p.t.order
	start := uint32(p.t.size)
	values := start + 2 + 12*uint32(len(tags)) + 4
	dir := order.AppendUint16(nil, uint16(len(tags)))
	var behind []byte
	for _, tag := range slices.Sorted(maps.Keys(tags)) {
		v := tags[tag]
		dir = order.AppendUint16(dir, tag)
		dir = order.AppendUint16(dir, long)
		dir = order.AppendUint32(dir, uint32(len(v)))
		if len(v) == 1 {
			dir = order.AppendUint32(dir, v[0])
			continue
		}
		dir = order.AppendUint32(dir, values+uint32(len(behind)))
		for _, n := range v {
			behind = order.AppendUint32(behind, n)
		}
	}
	dir = order.AppendUint32(dir, 0)
	return tiff.Decode(&overlay{within: ctx, t: p.t, first: start, added: append(dir, behind...)})
}
