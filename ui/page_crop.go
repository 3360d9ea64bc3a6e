package ui

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// PageCrop is the data of the template "page-crop": a region of a page image, which the browser loads when it comes
// into view. The region may extend beyond the right and bottom edges of the page.
type PageCrop struct {
	Document string
	Page     int
	Region   Rect
	Outline  Rect
}

// The limits, in page pixels, of the height that counts as one line of handwriting.
const (
	minInkLine = 24
	maxInkLine = 80
)

// areaMargin is the number of page pixels that are shown around an area of a layout, so that its labels are visible.
const areaMargin = 40

// ShowsInk reports whether a reviewer needs the image of f beside its value.
func ShowsInk(f doc.Field) bool {
	return (f.Handwritten || f.NeedsImage()) && f.Page > 0 && f.Box != nil && !f.Box.Empty()
}

// InkRegion returns the region that shows the entry f, which must have a box. People usually write a correction to the
// right or below, and Recto misses some strokes, so every entry has those margins. A struck-out number has the others too.
func InkRegion(f doc.Field) Rect {
	box := *f.Box
	line := min(max(box.H(), minInkLine), maxInkLine)
	left, top := line/2, line/2
	if slices.Contains(f.FailedChecks, doc.CheckNotStruck) {
		left, top = 3*line, line
	}
	return rectOf(doc.Box{box[0] - left, box[1] - top, max(box[2]+3*line, box[0]+7*line), box[3] + 3*line/2})
}

// AreaRegion returns the region that shows the area of a layout in box.
func AreaRegion(box doc.Box) Rect {
	return rectOf(doc.Box{box[0] - areaMargin, box[1] - areaMargin, box[2] + areaMargin, box[3] + areaMargin})
}

// NewInkCrop returns the image of the entry f in a document, or nil if [ShowsInk] is false.
func NewInkCrop(document string, f doc.Field) *PageCrop {
	if !ShowsInk(f) {
		return nil
	}
	return &PageCrop{Document: document, Page: f.Page, Region: InkRegion(f), Outline: outlineOf(*f.Box)}
}

// NewAreaCrop returns the image of an area in a document, or nil if document is empty.
func NewAreaCrop(document doc.ID, area doc.TextArea) *PageCrop {
	if document == "" || area.Page < 1 {
		return nil
	}
	return &PageCrop{Document: string(document), Page: area.Page, Region: AreaRegion(area.Box), Outline: outlineOf(area.Box)}
}

func outlineOf(box doc.Box) Rect {
	b := NewBox("", "", "", box, false)
	return Rect{b.X, b.Y, b.W, b.H}
}

// rectOf returns the part of box that has no negative coordinates.
func rectOf(box doc.Box) Rect {
	x, y := max(box[0], 0), max(box[1], 0)
	return Rect{X: x, Y: y, W: box[2] - x, H: box[3] - y}
}

// CellsWithImages returns the cells of the table that have an image.
func (t Table) CellsWithImages() (cells []Field) {
	for _, row := range t.Rows {
		for _, cell := range row {
			if cell.Image != nil {
				cells = append(cells, cell)
			}
		}
	}
	return cells
}
