package page

import (
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
)

// lands holds the countries that the rows of a document show and suggest. Much asks for them, and finding them takes long.
type lands map[*layout.Row][2][]*locale.Entry

func (x lands) on(rw *layout.Row) (shown, suggested []*locale.Entry) {
	found, ok := x[rw]
	if !ok {
		found[0], found[1] = locale.Shown(rw.Text)
		x[rw] = found
	}
	return found[0], found[1]
}

// inMiddle says whether a row is on neither the first two pages nor the last, where a sender names itself.
func inMiddle(l *layout.Text, rw *layout.Row) bool { return rw.Page > 1 && rw.Page < len(l.Pages)-1 }

// Shown gives the countries of which a row has what only their own papers show.
func (r *Page) Shown(rw *layout.Row) []*locale.Entry {
	shown, _ := r.lands.on(rw)
	return shown
}
