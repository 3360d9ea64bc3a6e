package reviewui

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// viewBuilder builds the view models of a document's values and collects their highlight boxes by page number.
type viewBuilder struct {
	pages []doc.Page
	boxes map[int][]ui.Box
}

// valueView returns the view model of field f and records its highlight box under key.
func (b *viewBuilder) valueView(key string, f doc.Field, spec doc.FieldSpec) ui.Value {
	x := ui.Value{
		Key: key, Name: f.Name, Title: fieldTitle(spec), Kind: string(cmp.Or(spec.Type, f.Type)), Value: f.Value, Currency: f.Currency,
		Repeated: spec.Repeated, Required: spec.Required, Page: f.Page,
	}
	for _, a := range f.Alternatives {
		x.Others = append(x.Others, a.Value)
	}
	b.addBox(key, x.Title, f, false)
	return x
}

// addBox records the highlight box of f, if f has a position on a page. cell marks a table cell.
func (b *viewBuilder) addBox(key, title string, f doc.Field, cell bool) {
	if f.Page > 0 && f.Box != nil && !f.Box.Empty() {
		box := ui.NewBox(key, title, f.Value, *f.Box, f.Confidence, cell)
		if !cell { // the colour matches the list that the value is in
			if box.Level = "mid"; f.Accepted && !f.Passed {
				box.Level = "high"
			}
		}
		b.boxes[f.Page] = append(b.boxes[f.Page], box)
	}
}

// The size of the crop around a value. It is three lines high and nine times as wide as it is high, which usually
// includes the printed label.
const (
	cropHeightLines    = 3
	cropAspect         = 9
	maxCropAspect      = 12 // widened up to this to show the label in one piece
	maxLabelWidthLines = 20 // width of a separately cropped label, in line heights
)

// cropAround returns the region of the page that shows a value and its printed label, or nil if the value has no
// position.
func (b *viewBuilder) cropAround(f doc.Field) *ui.Crop {
	if f.Page < 1 || f.Page > len(b.pages) || f.Box == nil || f.Box.Empty() || b.pages[f.Page-1].Width == 0 {
		return nil
	}
	p, at := b.pages[f.Page-1], *f.Box
	line := at.H()
	for _, w := range p.Words {
		if w.Box[0] >= at[0] && w.Box[1] >= at[1]-2 && w.Box[3] <= at[3]+2 && w.Box.H() > 0 {
			line = min(line, w.Box.H()) // a multi-line value
		}
	}
	h := max(at.H()+line, cropHeightLines*line)
	w := min(max(cropAspect*h, at.W()+2*line), p.Width)
	x := min(max(at[2]+2*line-w, 0), max(at[0]-line, 0))
	c := &ui.Crop{
		Page: f.Page, Width: p.Width, Height: p.Height, X: min(x, p.Width-w), Y: max(at[1]-(h-at.H())/2, 0), W: w, H: h, Box: at,
	}
	label := labelBox(p, at, line, at[2]+2*line-maxCropAspect*h)
	switch start := max(label[0]-line/2, 0); {
	case label.Empty():
	case at[2]+2*line-label[0] > maxCropAspect*h: // too far away: crop the label separately
		c.Label = &ui.Spot{X: start, Y: c.Y, W: label.W() + line, H: c.H}
		c.X = max(at[0]-line, 0)
		c.W = min(at[2]+line, p.Width) - c.X
	case start < c.X: // do not cut words
		c.W, c.X = c.W+c.X-start, start
	}
	return c
}

// labelBox returns the bounding box of the nearest group of words to the left of a value on its line, which is
// probably the value's label. line is the line height. Of a long sentence, only the words that start after the x
// coordinate from are included.
func labelBox(p doc.Page, at doc.Box, line, from int) doc.Box {
	var left []doc.Box
	for _, w := range p.Words {
		if y := (w.Box[1] + w.Box[3]) / 2; w.Box[2] <= at[0] && y >= at[1] && y < at[3] {
			left = append(left, w.Box)
		}
	}
	if len(left) == 0 {
		return doc.Box{}
	}
	slices.SortFunc(left, func(a, b doc.Box) int { return b[2] - a[2] })
	label := left[0]
	if label[0] < from {
		from = label[0] - maxLabelWidthLines*line
	}
	for _, w := range left[1:] {
		if label[0]-w[2] >= 2*line || w[0] < from {
			break
		}
		label = label.Union(w)
	}
	return label
}

// pageViews returns the view models of the pages with the collected highlight boxes.
func (b *viewBuilder) pageViews() []ui.Page {
	var out []ui.Page
	for _, p := range b.pages {
		out = append(out, ui.Page{Number: p.Number, Width: p.Width, Height: p.Height, Turned: p.Rotation, Blank: p.Blank, Boxes: b.boxes[p.Number]})
	}
	return out
}
