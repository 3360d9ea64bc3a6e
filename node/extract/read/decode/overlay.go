package decode

import (
	"image"
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/ocr/stamp"
)

const (
	stampSize   = 20  // points: text of this size may be a stamp or a watermark
	maxOverlays = 400 // texts of one page

	// Level marks in these top and bottom parts of a page are logos. Reading them would cost OCR on most invoices.
	letterhead = 0.15
	letterfoot = 0.1
)

// overlays returns the texts on a PDF page that may be stamps or watermarks. These are the page's annotations and
// any slanted or large words in l, its embedded text layer. If the page is a scan that is read by OCR, all visible
// embedded words count, because they were added to the scan.
func overlays(src *PDFPage, l layer) []string {
	var out []string
	for _, a := range src.Annotations {
		out = append(out, a.Texts...)
	}
	var run []string
	large := stampSizeOf(l.words)
	for i, w := range l.words {
		if !w.Slanted && w.Size < large && w.Angle == l.angle && (l.ok || len(l.words) > maxOverlays/10) {
			continue
		}
		run = append(run, w.Text)
		if i+1 == len(l.words) || !sameRun(w, l.words[i+1]) {
			out, run = append(out, strings.Join(run, " ")), nil
		}
	}
	return out[:min(len(out), maxOverlays)]
}

// stampSizeOf returns the size from which one of the words may be a stamp. On some pages, such as enlarged till
// receipts, all text is large.
func stampSizeOf(words []PDFWord) float64 {
	const minWords, factor = 30, 1.3
	if len(words) < minWords {
		return stampSize
	}
	sizes := make([]float64, len(words))
	for i, w := range words {
		sizes[i] = w.Size
	}
	slices.Sort(sizes)
	return max(stampSize, factor*sizes[len(sizes)/2])
}

// countOverlayObjects returns the number of annotations, and of images that were painted after the text layer l. The
// images of a scan do not count, because compression divides each scan into another number of them.
func countOverlayObjects(src *PDFPage, l layer) int {
	n := len(src.Annotations)
	for _, p := range src.Pictures {
		if p.OnTop && l.ok {
			n++
		}
	}
	return n
}

// sameRun reports whether b continues the text of a in the same style.
func sameRun(a, b PDFWord) bool {
	gap := max(b.Box.X0-a.Box.X1, a.Box.X0-b.Box.X1, b.Box.Y0-a.Box.Y1, a.Box.Y0-b.Box.Y1)
	return a.Slanted == b.Slanted && a.Angle == b.Angle && math.Abs(a.Size-b.Size) < 0.01 && gap < 2*a.Size
}

// stamps returns the regions of a rendered PDF page that have ink but no words in the text layer, and so may be
// stamps in the form of images or drawings.
func (v *view) stamps(src *PDFPage, words []PDFWord) []stamp.Mark {
	var known, added []image.Rectangle
	for _, w := range words {
		if !w.Slanted {
			known = append(known, v.box(w.Box, 0))
		}
	}
	for _, a := range src.Annotations {
		added = append(added, v.box(a.Box, 0))
	}
	for _, p := range src.Pictures {
		if p.OnTop {
			added = append(added, v.box(p.Box, 0))
		}
	}
	height := float64(v.img.Rect.Dy())
	return stamp.Find(v.img, known, func(m stamp.Mark) bool {
		middle := float64(m.Bounds.Min.Y+m.Bounds.Max.Y) / 2 / height
		if middle >= letterhead && middle <= 1-letterfoot || slices.ContainsFunc(added, m.Bounds.Overlaps) {
			return false
		}
		return !m.Slanted() || !slices.ContainsFunc(known, m.Bounds.Overlaps) && m.FitsLevel()
	})
}

// uncoveredBesideWatermarks is like the share of uncovered, but ignores the slanted marks that are drawn across words.
// Such marks are read as stamps.
func (v *view) uncoveredBesideWatermarks(src *PDFPage, words []PDFWord) float64 {
	explained := slices.Clone(words)
	for _, m := range v.stamps(src, words) {
		crossesText := slices.ContainsFunc(words, func(w PDFWord) bool { return v.box(w.Box, 0).In(m.Bounds) })
		isInImage := slices.ContainsFunc(src.Pictures, func(p PDFPicture) bool { return m.Bounds.In(v.box(p.Box, 1)) })
		if m.Slanted() && crossesText && !isInImage {
			explained = append(explained, PDFWord{Box: v.points(m.Bounds)})
		}
	}
	share, _ := v.uncovered(explained, src.Pictures)
	return share
}
