package layout

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// AreJoined reports whether one of rulings runs from the word a to the word b on its right, at about half their height,
// as a stroke through a table's row does. Rulings are often interrupted within words, so only the gap is tested.
func AreJoined(a, b doc.Box, rulings []doc.Box) bool {
	both := a.Union(b)
	reach, margin := both.H()/2, both.H()/5
	return slices.ContainsFunc(rulings, func(r doc.Box) bool {
		y := (r[1] + r[3]) / 2
		return both[1]+margin < y && y < both[3]-margin && r.W() > r.H() && r[0] <= a[2]+reach && r[2] >= b[0]-reach
	})
}
