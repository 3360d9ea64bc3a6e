package decode

import (
	"bytes"
	"image"
	"image/color"
	"path"
	"regexp"
	"strconv"
	"strings"
)

// Thresholds that distinguish logos from images of documents. Lengths are in pixels.
const (
	maxLogoWidth      = 300       // as displayed in the body
	maxLogoSide       = 800       // of an image that the body displays at an unknown or larger size
	maxLogoPixels     = 8_000_000 // larger images are documents
	minReceiptSide    = 150
	minReceiptStrokes = 3000 // summed over all rows of pixels
	minSidewaysHeight = 250  // height of a receipt that lies on its side
	minTextLines      = 6
)

// mailImage is an attached image that may be a logo.
type mailImage struct {
	mailFile
	kind  Kind
	index int // in unpacker.parts
}

var (
	imageTagPattern   = regexp.MustCompile(`(?i)<img\s[^<>]*`)
	imageCIDPattern   = regexp.MustCompile(`(?i)cid:([^"'\s]+)`)
	imageWidthPattern = regexp.MustCompile(`(?i)[\s"';]width\s*[=:]\s*["']?(\d+)(?:px|["'\s]|$)`)
)

// mayBeLogo reports whether f is an image whose shape, name or content ID is typical of a logo.
func mayBeLogo(f mailFile, kind Kind) bool {
	return (kind == KindJPEG || kind == KindPNG || kind == KindWebP) && (f.contentID != "" || hasLogoName(f) || decorates(f.data, kind))
}

func hasLogoName(f mailFile) bool {
	return strings.Contains(strings.ToLower(path.Base(f.name)), "logo")
}

// removeLogos removes the logos and banners of m from u.parts and returns them.
func (u *unpacker) removeLogos(m *letter) (logos []Part) {
	if len(m.images) == 0 {
		return nil
	}
	widths := map[string]int{} // displayed width by content ID; 0 if unknown
	for _, tag := range imageTagPattern.FindAll(m.html, -1) {
		if id := imageCIDPattern.FindSubmatch(tag); id != nil {
			widths[string(id[1])] = 0
			if w := imageWidthPattern.FindSubmatch(tag); w != nil {
				widths[string(id[1])], _ = strconv.Atoi(string(w[1])) // an overflow yields the largest int
			}
		}
	}
	for _, img := range m.images {
		if width, displayed := widths[img.contentID]; u.isLogo(img, displayed, width) {
			logos = append(logos, u.parts[img.index])
			u.parts[img.index] = Part{}
		}
	}
	u.dropClearedParts(m.images[0].index)
	return logos
}

// skipLogos lists logos as skipped parts.
func (u *unpacker) skipLogos(logos []Part) {
	for _, logo := range logos {
		u.skip(logo.Name, reasonLogo)
	}
}

// isLogo reports whether img has the size or name of a logo and shows no lines of text. displayed reports whether
// the body displays the image, and width is the displayed width, or 0.
func (u *unpacker) isLogo(img mailImage, displayed bool, width int) bool {
	c, _, err := image.DecodeConfig(bytes.NewReader(img.data))
	if err != nil || c.Width*c.Height > min(maxLogoPixels, u.limits.MaxPixels) {
		return false
	}
	if min(c.Width, c.Height) < minReceiptSide {
		return true
	}
	small := displayed && (width > 0 && width <= maxLogoWidth && c.Width*c.Height < maxLogoPixels/4 || max(c.Width, c.Height) <= maxLogoSide)
	if !small && !hasLogoName(img.mailFile) && !decorates(img.data, img.kind) || !displayed && c.Height >= 2*c.Width {
		return false
	}
	pixels, _, err := image.Decode(within{u.ctx, bytes.NewReader(img.data)})
	if err != nil {
		return false
	}
	rows, columns := countStrokes(pixels)
	if countTextLines(rows) >= minTextLines || c.Height >= minSidewaysHeight && countTextLines(columns) >= minTextLines {
		return false
	}
	// The lines of a skewed scan blur into each other, so an ordinary attachment with much detail is a document too.
	detail := 0
	for _, n := range rows {
		detail += n
	}
	return displayed || hasLogoName(img.mailFile) || detail < minReceiptStrokes
}

// countStrokes returns the number of dark strokes that each row and each column of pixels crosses.
func countStrokes(img image.Image) (rows, columns []int) {
	const contrast = 48 // change of brightness at the edge of a stroke
	b := img.Bounds()
	rows, columns = make([]int, b.Dy()), make([]int, b.Dx())
	type scan struct {
		extreme int
		inside  bool
	}
	// crossStroke follows the brightness along a row or column, and reports whether luma begins a dark stroke.
	crossStroke := func(s *scan, luma int) bool {
		switch {
		case s.inside && luma > s.extreme+contrast, !s.inside && luma < s.extreme-contrast:
			s.inside, s.extreme = !s.inside, luma
			return s.inside
		case s.inside == (luma < s.extreme):
			s.extreme = luma
		}
		return false
	}
	down := make([]scan, b.Dx())
	for y := range b.Dy() {
		var across scan
		for x := range b.Dx() {
			c := img.At(b.Min.X+x, b.Min.Y+y)
			_, _, _, alpha := c.RGBA()
			gray, _ := color.GrayModel.Convert(c).(color.Gray)
			luma := int(gray.Y) + 255 - int(alpha>>8) // on a white background
			if crossStroke(&across, luma) {
				rows[y]++
			}
			if crossStroke(&down[x], luma) {
				columns[x]++
			}
		}
	}
	return rows, columns
}

// countTextLines counts the lines of text, given the number of strokes that each row of pixels crosses. A line is a
// band of rows with many strokes, followed by a row with far fewer.
func countTextLines(strokes []int) (lines int) {
	const minStrokes, minHeight = 8, 5
	peak, height := 0, 0
	for _, n := range strokes {
		if n >= minStrokes {
			peak, height = max(peak, n), height+1
		}
		if n*4 <= peak {
			if height >= minHeight {
				lines++
			}
			peak, height = 0, 0
		}
	}
	return lines
}
