package template

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file compensates for the skew, the shift and the scale with which a scanner or a printer places a layout.

// minPoints is the number of measurements from which a skew or an alignment is estimated.
const minPoints = 4

// findSlopes returns the slope of the rows on each scanned page, in pixels down per pixel right. layout.Deskew leaves
// slopes that do not disturb rows, but they move an anchor out of its line.
func findSlopes(text *layout.Text, rows []*layout.Row) map[int]float64 {
	const minLength = 8 // of a measured cell, in word heights
	measured := map[int][]float64{}
	for _, row := range rows {
		for _, cell := range row.Cells {
			first, last := row.Tokens[cell.From].Box, row.Tokens[cell.To-1].Box
			if dx := last[0] + last[2] - first[0] - first[2]; isScanned(text.Pages[row.Page]) && dx > 2*minLength*text.Heights[row.Page] {
				measured[row.Page] = append(measured[row.Page], float64(last[1]+last[3]-first[1]-first[3])/float64(dx))
			}
		}
	}
	slopes := map[int]float64{}
	for page, all := range measured {
		if len(all) >= minPoints {
			slopes[page] = median(all)
		}
	}
	return slopes
}

func isScanned(p doc.Page) bool { return layout.SourceOf(p) != doc.FromText }

// straighten moves b, a box on a page, to where it would be without the slope of that page.
func (p *Page) straighten(page int, b doc.Box) doc.Box {
	slope, size := p.slopes[page], p.text.Pages[page]
	dx, dy := int(slope*float64(b[1]+b[3]-size.Height)/2), -int(slope*float64(b[0]+b[2]-size.Width)/2)
	return doc.Box{b[0] + dx, b[1] + dy, b[2] + dx, b[3] + dy}
}

// median returns the upper median of values, which must not be empty. It reorders values.
func median(values []float64) float64 {
	slices.Sort(values)
	return values[len(values)/2]
}

// alignment maps the positions on a sample to those on a document.
type alignment struct{ scale, dx, dy float64 }

var unmoved = alignment{scale: 1}

// alignmentOf estimates the alignment of a sample from its anchor words that occur once in the document. Medians ignore
// the words that have moved for other reasons.
func (p *Page) alignmentOf(s *Sample) alignment {
	if known, ok := p.alignments[s]; ok {
		return known
	}
	p.alignments[s] = unmoved
	const minDistance, maxScaleChange = 200, 0.2
	points := map[anchor]word{}
	for _, f := range s.Fields {
		for _, at := range f.Slots {
			for _, a := range at.Near {
				if words := p.byKey[hash(a[0])]; len(words) == 1 && words[0].page == at.Page {
					points[a] = words[0]
				}
			}
		}
	}
	var scales, dxs, dys []float64
	for a, w := range points {
		for b, o := range points {
			if a[1]-b[1] >= minDistance {
				scales = append(scales, float64(w.x0-o.x0)/float64(a[1]-b[1]))
			}
		}
	}
	if len(points) < minPoints || len(scales) == 0 || math.Abs(median(scales)-1) > maxScaleChange {
		return unmoved
	}
	scale := median(scales)
	for a, w := range points {
		dxs, dys = append(dxs, float64(w.x0)-scale*float64(a[1])), append(dys, float64(w.y)-scale*float64(a[2]))
	}
	out := alignment{scale, median(dxs), median(dys)}
	fitting := 0
	for a, w := range points {
		if value.Abs(out.x(a[1])-w.x0) <= p.line/2 {
			fitting++
		}
	}
	if 2*fitting <= len(points) || scale == 1 && out.dx == 0 { // text that only moved down follows a longer table
		return unmoved
	}
	p.alignments[s] = out
	return out
}

func (a alignment) x(x int) int { return int(math.Round(a.scale*float64(x) + a.dx)) }
func (a alignment) y(y int) int { return int(math.Round(a.scale*float64(y) + a.dy)) }

// apply returns slots at their positions on the document.
func (a alignment) apply(slots []slot) []slot {
	if a == unmoved {
		return slots
	}
	out := slices.Clone(slots)
	for i := range out {
		s := &out[i]
		s.X0, s.X1, s.Y, s.Near = a.x(s.X0), a.x(s.X1), a.y(s.Y), slices.Clone(s.Near)
		for k, near := range s.Near {
			s.Near[k] = anchor{near[0], a.x(near[1]), a.y(near[2])}
		}
	}
	return out
}
