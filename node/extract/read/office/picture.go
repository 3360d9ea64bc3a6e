package office

import (
	"bytes"
	"image"
	_ "image/gif" // The formats that documents embed.
	_ "image/jpeg"
	_ "image/png"
	"io"
	"strings"

	_ "golang.org/x/image/bmp" // As above.
	_ "golang.org/x/image/tiff"
	_ "golang.org/x/image/webp"
)

// Sizes of pictures as they are displayed, in points.
const (
	maxIconSide    = 40
	maxRuleWidth   = 8
	maxLogoArea    = 200 * 100
	pointsPerPixel = 0.75
)

// Picture is an embedded image, whose text only OCR can read.
type Picture struct {
	// Open returns the image file. The document's file must still be open.
	Open func() (io.ReadCloser, error)
	// Pixels is the size of the stored image.
	Pixels image.Point
	// Crop holds the fractions of the stored image that are cut off at the left, top, right and bottom.
	Crop [4]float64
	// Turns is the number of clockwise quarter turns with which the cropped image is displayed.
	Turns int
	// IsBackdrop reports that the picture is stationery, which the file displays behind its text.
	IsBackdrop bool
	// X, Y, Width and Height are the place on the page, in points.
	X, Y, Width, Height float64

	part string // of the package
}

// appendImage appends an image file to out. width and height are its displayed size in points, or 0.
func (d *Document) appendImage(out []Block, data []byte, width, height float64) []Block {
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil }
	return d.appendMeasured(out, measurePicture(open), width, height)
}

// findPicture returns the image in a part. It has no pixels if the part is missing or cannot be decoded.
func (p *officePackage) findPicture(part string) Picture {
	f := p.parts[strings.ToLower(part)]
	picture, known := p.pictures[f]
	if !known && f != nil && f.UncompressedSize64 <= min(p.maxPartBytes, p.bytesLeft) {
		p.bytesLeft -= f.UncompressedSize64
		picture = measurePicture(f.Open)
		picture.part = part
		p.pictures[f] = picture
	}
	return picture
}

func measurePicture(open func() (io.ReadCloser, error)) Picture {
	file, err := open()
	if err != nil {
		return Picture{}
	}
	defer file.Close()
	config, _, err := image.DecodeConfig(file)
	if err != nil {
		return Picture{}
	}
	return Picture{Open: open, Pixels: image.Pt(config.Width, config.Height)}
}

// appendMeasured appends p to out, unless it is too small to hold text. It records a picture that cannot be decoded.
func (d *Document) appendMeasured(out []Block, p Picture, width, height float64) []Block {
	const minPixels = 12 // a smaller image is a stretched fill or spacer
	across, down := float64(p.Pixels.X), float64(p.Pixels.Y)
	isReadable := across > 0 && down > 0
	switch {
	case !isReadable, width > 0 && height > 0:
	case width > 0:
		height = width * down / across
	case height > 0:
		width = height * across / down
	default:
		width, height = across*pointsPerPixel, down*pointsPerPixel
	}
	switch hasSize := width > 0 && height > 0; {
	case hasSize && (max(width, height) <= maxIconSide || min(width, height) <= maxRuleWidth):
	case !isReadable && hasSize && width*height <= maxLogoArea:
		d.HasUnreadLogo = true
	case !isReadable:
		d.omit(omittedImage)
	case min(across, down) >= minPixels:
		if p.Width, p.Height = width, height; p.Turns%2 == 1 {
			p.Width, p.Height = height, width
		}
		out = append(out, Block{picture: &p})
	}
	return out
}

// placePicture places p between the x positions left and right, starting at y, and returns the y position below it.
func (l *layout) placePicture(p Picture, left, right, y float64) float64 {
	const maxHeight = paperHeight - 2*margin - 8*textSize // leaves room for a header and a footer
	scale := min(1, (right-left)/p.Width, maxHeight/p.Height)
	p.X, p.Y, p.Width, p.Height = left, y+gutter, p.Width*scale, p.Height*scale
	l.pictures = append(l.pictures, p)
	return p.Y + p.Height + gutter
}

// distributePictures adds each picture to the page that holds its middle, and keeps the picture within that page.
func (l *layout) distributePictures(pages []Page) {
	for _, p := range l.pictures {
		n, middle := l.locate(Word{Y: p.Y + p.Height/2})
		p.Y = min(max(middle.Y-p.Height/2, 0), paperHeight-p.Height)
		pages[n].Pictures = append(pages[n].Pictures, p)
	}
}
