package induction

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Group returns the documents of the examples by layout, newest first. The examples are ordered oldest first.
func Group(examples []*Example) (layouts [][]doc.ID) {
	var newest []map[hash][]int // by layout: the left edges of the phrases of its newest example
	for _, e := range slices.Backward(examples) {
		i := slices.IndexFunc(newest, func(edges map[hash][]int) bool {
			return e.isFoundIn(func(x piece) bool { return slices.ContainsFunc(edges[x.Text], x.beginsNear) })
		})
		if i < 0 {
			edges := map[hash][]int{}
			for _, x := range e.Text {
				edges[x.Text] = append(edges[x.Text], x.X0)
			}
			i, newest, layouts = len(newest), append(newest, edges), append(layouts, nil)
		}
		layouts[i] = append(layouts[i], e.ID)
	}
	return layouts
}
