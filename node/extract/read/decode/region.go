package decode

import (
	"context"
	"image"
	"image/draw"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/codeshape"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
)

// RegionRenderer is a PDFDocument that can render part of a page.
type RegionRenderer interface {
	// RenderRegion returns one region of the image that Render would return, with region as its bounds.
	RenderRegion(ctx context.Context, i, width, height int, region image.Rectangle, gray bool) (image.Image, error)
}

// maxRegionRenders limits how many regions of a page are rendered separately. Each rendering visits all objects of
// the page, so further regions are cut from one image of the whole page.
const maxRegionRenders = 8

// A colour region is rendered with a margin and kept, because an image that was read by OCR is then searched for
// barcodes, with slightly different bounds. Scaling the image is most of the cost of both.
const (
	regionMargin  = 8    // pixels
	maxKeptRegion = 0.25 // of the page's area
)

// Region returns the part of the page image within bounds, in the coordinates of the page. The caller may modify it.
// Where possible, Region renders only that part, or copies it from an earlier region. If gray is true, the result may
// lack colour. bounds must overlap the page, and the File must be open.
func (p *Page) Region(ctx context.Context, bounds image.Rectangle, gray bool) (image.Image, error) {
	page := image.Rect(0, 0, p.Width, p.Height)
	bounds = bounds.Intersect(page)
	for _, kept := range p.keptRegions {
		if bounds.In(kept.Bounds()) {
			return copyRegion(kept, bounds.Min, bounds), nil
		}
	}
	if p.regionRenders++; p.image != nil || p.renderRegion == nil || p.regionRenders > maxRegionRenders {
		whole, err := p.Image(ctx)
		if err != nil {
			return nil, err
		}
		return copyRegion(whole, whole.Bounds().Min.Add(bounds.Min), bounds), nil
	}
	rendered := bounds
	keep := !gray && p.canKeep(bounds)
	if keep {
		rendered = bounds.Inset(-regionMargin).Intersect(page)
	}
	img, err := p.renderRegion(ctx, rendered, gray)
	if err != nil {
		return nil, explain(ctx, err)
	}
	if !keep {
		return img, nil
	}
	p.keptRegions = append(p.keptRegions, img)
	return copyRegion(img, bounds.Min, bounds), nil
}

// canKeep reports whether a rendering of bounds is small enough to be kept for later calls of Region.
func (p *Page) canKeep(bounds image.Rectangle) bool {
	return float64(bounds.Dx()*bounds.Dy()) <= maxKeptRegion*float64(p.Width*p.Height)
}

// copyRegion returns an image with the given bounds, whose pixels are those of img from the point from on.
func copyRegion(img image.Image, from image.Point, bounds image.Rectangle) *image.RGBA {
	part := image.NewRGBA(bounds)
	draw.Draw(part, bounds, img, from, draw.Src)
	return part
}

// Preview returns the upright greyscale image, of about 72 dpi, with which the text layer was compared. It renders
// nothing, and returns nil unless TextOK is set. The caller must not modify the image.
func (p *Page) Preview() image.Image {
	if p.preview == nil {
		return nil
	}
	return p.preview()
}

// DarkShare returns the fraction of the pixels within b that are darker than middle grey, or 1 if that is not known.
// It renders nothing.
func (p *Page) DarkShare(b doc.Box) float64 {
	if p.darkShare == nil {
		return 1
	}
	return p.darkShare(b)
}

// darkShare implements [Page.DarkShare]. points is the size of a pixel of b.
func (v *view) darkShare(b doc.Box, points float64) float64 {
	img, r := v.finest(b, points)
	dark := 0
	for y := r.Min.Y; y < r.Max.Y; y++ {
		for _, g := range img.Pix[y*img.Stride+r.Min.X:][:r.Dx()] {
			dark += int(^g >> 7)
		}
	}
	return float64(dark) / float64(max(1, r.Dx()*r.Dy()))
}

// MayHoldCode reports whether the page shows anything within b that could be a barcode or a two-dimensional code. It
// renders nothing.
func (p *Page) MayHoldCode(b doc.Box) bool { return p.mayHoldCode == nil || p.mayHoldCode(b) }

// mayHoldCode implements [Page.MayHoldCode]. points is the size of a pixel of b.
func (v *view) mayHoldCode(b doc.Box, points float64) bool {
	const minArea = 1 << 13 // pixels; the smallest codes have too few modules to be told from letters
	img, r := v.finest(b, points)
	tooCoarse := v.fine == nil || 2*v.scale*points < minCodeScale
	return tooCoarse || r.Dx()*r.Dy() < minArea || codeshape.In(grey.Of(img.SubImage(r)))
}

// minCodeScale is the size of a view, relative to the page image, at which it still shows the modules of a readable code.
const minCodeScale = 0.7

// finest returns the view's image with the highest resolution, and the pixels of b in it, without the image's
// outermost ones. points is the size of a pixel of b.
func (v *view) finest(b doc.Box, points float64) (*image.Gray, image.Rectangle) {
	img, scale := v.img, v.scale*points
	if v.fine != nil {
		img, scale = v.fine, 2*scale
	}
	at := func(n int) int { return int(float64(n) * scale) }
	return img, image.Rect(at(b[0]), at(b[1]), at(b[2]), at(b[3])).Intersect(img.Rect.Inset(1))
}

// MarkRegions returns the regions of the page image that contain what [Page.Marks] reports. It renders nothing.
func (p *Page) MarkRegions() []image.Rectangle {
	if p.markRegions == nil {
		return nil
	}
	return p.markRegions()
}

// inkClusters returns the bounding box of each group of connected non-white cells of img that contains one of seeds.
func inkClusters(img *image.Gray, seeds []image.Point) (out []image.Rectangle) {
	const side = cell / 2
	v, columns := view{img: img}, img.Rect.Dx()/side+1
	visited := make([]bool, columns*(img.Rect.Dy()/side+1))
	for _, seed := range seeds {
		var cluster image.Rectangle
		for stack := []image.Point{seed.Div(side), seed.Div(side).Add(image.Pt(1, 1))}; len(stack) > 0; {
			c := stack[len(stack)-1]
			stack = stack[:len(stack)-1]
			b := image.Rect(c.X*side, c.Y*side, (c.X+1)*side, (c.Y+1)*side).Intersect(img.Rect)
			if b.Empty() || visited[c.Y*columns+c.X] {
				continue
			}
			if visited[c.Y*columns+c.X] = true; v.white(b) {
				continue
			}
			cluster = cluster.Union(b)
			for i := range 25 { // two cells in each direction, to cross the gaps between bars
				stack = append(stack, c.Add(image.Pt(i%5-2, i/5-2)))
			}
		}
		if !cluster.Empty() {
			out = append(out, cluster)
		}
	}
	return out
}
