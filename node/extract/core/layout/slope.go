package layout

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Bounds of what counts as the slope of a page.
const (
	slopeOver  = 6 // word heights from the first to the last word of a line that tells
	slopeLines = 7 // lines of a page that make it worth asking
	slopeNear  = 3 // lines above and below a place that are asked
)

// slope is by how many pixels the line of the source at y falls in one pixel to the right, from its first to its last word.
type slope struct {
	y, fall, long float64
	high          int // of its first word
}

// slopes is what the lines of a page say, top to bottom: on a crooked or curved page a label
// and its amount are off by half a line soon.
type slopes []slope

// slopesOf takes the slopes of the lines of the source, without those that are too short to tell.
func slopesOf(words []doc.Word, short func(slope) bool) slopes {
	var out slopes
	for _, line := range groupBySourceLine(words) {
		first := slices.MinFunc(line, leftToRight).Box
		ax, ay := middle(first)
		bx, by := middle(slices.MaxFunc(line, leftToRight).Box)
		out = append(out, slope{ay, (by - ay) / (bx - ax), bx - ax, first.H()})
	}
	out = slices.DeleteFunc(out, short)
	slices.SortFunc(out, func(a, b slope) int { return cmp.Or(cmp.Compare(a.y, b.y), cmp.Compare(a.fall, b.fall)) })
	return out
}

// at gives the middle slope of the lines nearest to y, above and below; 0 where a page has too
// few. At the ends of a page, where a curved one falls most, only those on one side tell.
func (s slopes) at(y float64) float64 {
	if len(s) < slopeLines {
		return 0
	}
	i, _ := slices.BinarySearchFunc(s, y, func(l slope, y float64) int { return cmp.Compare(l.y, y) })
	near := make([]float64, 0, 2*slopeNear+1)
	for _, l := range s[max(0, i-slopeNear):min(len(s), i+slopeNear+1)] {
		near = append(near, l.fall)
	}
	slices.Sort(near)
	return near[len(near)/2]
}

func middle(b doc.Box) (x, y float64) { return float64(b[0]+b[2]) / 2, float64(b[1]+b[3]) / 2 }

// lowered is a box as it would stand on a page of that slope with its middle dx pixels farther to the right. The box
// around a crooked line is as high as the line falls, so that only its middle tells where it runs.
func lowered(b doc.Box, fall, dx float64) doc.Box {
	dy := int(fall * dx)
	return doc.Box{b[0], b[1] + dy, b[2], b[3] + dy}
}
