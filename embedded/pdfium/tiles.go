package pdfium

import (
	"context"
	"crypto/sha256"
	"errors"
	"image"
)

// TileCache stores tiles for View.Tiles. A tile is the greyscale rendering of a large image and the drawings below it,
// row by row. Its key is a digest of those objects, as in DigestView.
type TileCache interface {
	Get(key [sha256.Size]byte) (value []byte, found bool)
	Put(key [sha256.Size]byte, value []byte)
}

const (
	maxTiles      = 8      // of a page
	minTilePixels = 60_000 // of an image and its tile together; a smaller image is decoded as fast as its tile is loaded
)

// paintWithTiles paints the greyscale view v of the whole current page on bitmap. In place of each large image it copies
// a tile, between the objects below and above the image, so that the result is the same as without tiles.
func (d *Document) paintWithTiles(ctx context.Context, in *instance, bitmap uint64, v View, flags uint64) (err error) {
	l, err := d.listObjects(in)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.showAll()) }()
	painted, tiles := 0, 0 // painted counts objects
	paintUpTo := func(end int, flags uint64) error {
		if err := l.show(func(i int) bool { return i >= painted && i < end }); err != nil {
			return err
		}
		return d.paintObjects(ctx, in, bitmap, v, flags)
	}
	for i, o := range l.objects {
		if o.kind != objImage || tiles == maxTiles {
			continue
		}
		part := View{Width: v.Width, Height: v.Height, Region: l.pixels(i, v), Gray: true}
		if large, err := in.isLargeImage(o.handle, part.Region); err != nil {
			return err
		} else if !large {
			continue
		}
		tiles++
		tile, err := d.loadTile(ctx, l, i, part, v.Tiles)
		if errors.Is(err, errNoDigest) {
			continue
		}
		if err == nil && painted < i {
			err = paintUpTo(i, 0)
		}
		if err == nil {
			err = pasteTile(in, bitmap, part.Region, tile)
		}
		if err != nil {
			return err
		}
		painted = i + 1
	}
	return paintUpTo(len(l.objects), flags)
}

// isLargeImage reports whether an image that covers the pixels in region is worth a tile.
func (in *instance) isLargeImage(obj uint64, region image.Rectangle) (bool, error) {
	ok, err := in.quick("FPDFImageObj_GetImagePixelSize", obj, in.out(0, 4), in.out(1, 4))
	pixels := float64(in.uint32At(0))*float64(in.uint32At(1)) + float64(region.Dx()*region.Dy())
	return ok != 0 && !region.Empty() && pixels >= minTilePixels, err
}

// loadTile returns the tile that shows the objects of l up to the image i in the view v. It renders and stores a tile that
// is not in cache.
func (d *Document) loadTile(ctx context.Context, l *objectList, i int, v View, cache TileCache) ([]byte, error) {
	h, hasText, err := d.digestObjects(ctx, l, i+1, v)
	if err != nil {
		return nil, err
	}
	if hasText {
		return nil, errNoDigest
	}
	h.Write([]byte("tile"))
	key := [sha256.Size]byte(h.Sum(nil))
	if tile, found := cache.Get(key); found && len(tile) == v.Region.Dx()*v.Region.Dy() {
		return tile, nil
	}
	if err := l.show(func(k int) bool { return k <= i && l.pixels(k, v).Overlaps(v.Region) }); err != nil {
		return nil, err
	}
	img, err := paintBitmap(ctx, l.in, v, bitmapGray, func(bitmap uint64) error { return d.paintObjects(ctx, l.in, bitmap, v, 0) })
	if err != nil {
		return nil, err
	}
	tile := img.(*image.Gray).Pix
	cache.Put(key, tile)
	return tile, nil
}

// pasteTile copies tile to a region of a greyscale bitmap.
func pasteTile(in *instance, bitmap uint64, region image.Rectangle, tile []byte) error {
	pixels, stride, err := in.bitmapRows(bitmap, region.Max.Y)
	if err != nil {
		return err
	}
	for y := range region.Dy() {
		copy(pixels[(region.Min.Y+y)*stride+region.Min.X:], tile[y*region.Dx():][:region.Dx()])
	}
	return nil
}
