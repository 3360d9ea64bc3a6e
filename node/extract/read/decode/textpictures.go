package decode

import (
	"context"
	"image"

	"golang.org/x/image/draw"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/graphics"
	"github.com/recto-edge/recto/node/extract/read/office"
)

// isPastedScan reports whether a laid-out page consists of images, with at most a caption, a header and a footer.
func isPastedScan(page office.Page) bool {
	const minShare, maxWords = 0.3, 40
	area := 0.0
	for _, p := range page.Pictures {
		if !p.IsBackdrop {
			area += p.Width * p.Height
		}
	}
	width, height := page.Points()
	return area >= minShare*width*height && len(page.Words) <= maxWords
}

// paintPictures renders pg with the embedded images of from, and marks these images for OCR.
func (p *textPages) paintPictures(ctx context.Context, pg *Page, from office.Page) error {
	canvas, err := from.Paint(pg.DPI)
	if err != nil {
		return err
	}
	pixels := func(points float64) int { return int(points * pg.DPI / 72) }
	for _, picture := range from.Pictures {
		img, err := p.decodePicture(ctx, picture)
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if err != nil {
			pg.addWarning(doc.NewWarning(doc.WarnPartOmitted, "an image", errorText(explain(ctx, err))))
			continue
		}
		corner := image.Pt(pixels(picture.X), pixels(picture.Y))
		place := image.Rect(0, 0, pixels(picture.Width), pixels(picture.Height)).Add(corner).Intersect(canvas.Rect)
		if place.Empty() {
			continue
		}
		scaled := image.NewRGBA(place) // scaling has no fast path to a grey image
		draw.BiLinear.Scale(scaled, place, img, img.Bounds(), draw.Src, nil)
		draw.Draw(canvas, place, scaled, place.Min, draw.Src)
		pg.Pictures = append(pg.Pictures, doc.Box{place.Min.X, place.Min.Y, place.Max.X, place.Max.Y})
	}
	pg.image, pg.Blank, pg.Rest = canvas, false, pg.Pictures
	pg.preview = func() image.Image { return canvas }
	if isPastedScan(from) && len(pg.Pictures) > 0 {
		pg.TextOK, pg.Overprint = false, pg.Words
		pg.Words, pg.Blocks, pg.Pictures, pg.Rest, pg.preview = nil, nil, nil, nil, nil
	}
	pg.Drawings = findGraphicsInPictures(pg, canvas)
	return nil
}

// findGraphicsInPictures returns the graphics within pg.Pictures. canvas is the image of pg.
func findGraphicsInPictures(pg *Page, canvas image.Image) []doc.Graphic {
	if len(pg.Pictures) == 0 {
		return nil
	}
	place := placer{scale: pg.DPI / 72, width: float64(pg.Width), height: float64(pg.Height)}
	reduce := func(n int) int { return int(float64(n) * graphics.DPI / pg.DPI) }
	small := view{img: image.NewGray(image.Rect(0, 0, reduce(pg.Width), reduce(pg.Height))), scale: graphics.DPI / 72}
	draw.Draw(small.img, small.img.Rect, image.White, image.Point{}, draw.Src)
	for _, b := range pg.Pictures {
		corner := image.Pt(reduce(b[0]), reduce(b[1]))
		scaled := image.NewRGBA(image.Rect(0, 0, reduce(b.W()), reduce(b.H())).Add(corner))
		draw.BiLinear.Scale(scaled, scaled.Rect, canvas, image.Rect(b[0], b[1], b[2], b[3]), draw.Src, nil)
		draw.Draw(small.img, scaled.Rect, scaled, corner, draw.Src)
	}
	return small.findGraphics(nil, nil, place)
}

// decodePicture returns the displayed part of an embedded image, turned as it is displayed.
func (p *textPages) decodePicture(ctx context.Context, picture office.Picture) (image.Image, error) {
	if err := p.limits.checkPixels(picture.Pixels.X, picture.Pixels.Y); err != nil {
		return nil, err
	}
	file, err := picture.Open()
	if err != nil {
		return nil, err
	}
	defer file.Close()
	img, _, err := image.Decode(within{ctx, file})
	if err != nil {
		return nil, err
	}
	img = plain(img)
	all := img.Bounds()
	cut := func(side, length int) int { return int(picture.Crop[side] * float64(length)) }
	shown := image.Rect(cut(0, all.Dx()), cut(1, all.Dy()), all.Dx()-cut(2, all.Dx()), all.Dy()-cut(3, all.Dy()))
	if shown = shown.Intersect(all); shown != all && !shown.Empty() {
		img = copyRegion(img, shown.Min, image.Rectangle{Max: shown.Size()})
	}
	exifOrientations := [...]int{1, 6, 3, 8}
	img, _ = orient(img, exifOrientations[picture.Turns])
	return img, nil
}
