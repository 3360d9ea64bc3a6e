package reviewui

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
	"github.com/recto-edge/recto/ui"
)

// viewBuilder builds the view models of a document's values and collects their highlight boxes by page number.
type viewBuilder struct {
	fields  []doc.Field
	docType doc.Type
	pages   []doc.Page
	boxes   map[int][]ui.Box

	differences modelDifferences
}

// valueView returns the view model of one extracted value for the review screen. It also records the box that
// highlights the value on the page image. key is the identifier that links the value to its box. spec is the
// field's definition in the document type.
func (b *viewBuilder) valueView(key string, field doc.Field, spec doc.FieldSpec) ui.Value {
	value := ui.Value{
		Key: key, Name: field.Name, Title: fieldTitle(spec), Kind: cmp.Or(kindOf(spec), string(field.Type)), Value: field.Value, Currency: field.Currency,
		Repeated: spec.Repeated, Required: spec.Required, Page: field.Page,
	}
	if types.IsCustom(b.docType) {
		value.Unit = field.Unit
	}
	for _, a := range field.Alternatives {
		if a.Value == "" {
			value.NotPrinted = field.Source != doc.FromPerson
		} else {
			value.Others = append(value.Others, a.Value)
		}
	}
	value.Unverified, value.Handwritten, value.Unread = !field.IsVerified(), field.Handwritten, field.IsUnreadEntry()
	if ui.ShowsInk(field) {
		value.Crop = b.cropAround(field)
	}
	b.addBox(key, value.Title, field, false)
	return value
}

// kindOf returns the name of the format in which the review screen shows and parses the values of a field or column.
func kindOf(spec doc.FieldSpec) string {
	if spec.Structured {
		return "json"
	}
	return string(spec.Type)
}

// addBox records the box that highlights an extracted value on the page image. It does nothing if the value has no
// position. key is the identifier that links the box to the value on the review screen. isCell is true for a table
// cell.
func (b *viewBuilder) addBox(key, title string, field doc.Field, isCell bool) {
	if field.Page > 0 && field.Box != nil && !field.Box.Empty() {
		b.boxes[field.Page] = append(b.boxes[field.Page], ui.NewBox(key, title, field.Value, *field.Box, isCell))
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
func (b *viewBuilder) cropAround(field doc.Field) *ui.Crop {
	if field.Page < 1 || field.Page > len(b.pages) || field.Box == nil || field.Box.Empty() || b.pages[field.Page-1].Width == 0 {
		return nil
	}
	page, valueBox := b.pages[field.Page-1], *field.Box
	if ui.ShowsInk(field) {
		return b.cropInk(field)
	}
	lineHeight := valueBox.H()
	for _, w := range page.Words {
		if w.Box[0] >= valueBox[0] && w.Box[1] >= valueBox[1]-2 && w.Box[3] <= valueBox[3]+2 && w.Box.H() > 0 {
			lineHeight = min(lineHeight, w.Box.H()) // a multi-line value
		}
	}
	h := max(valueBox.H()+lineHeight, cropHeightLines*lineHeight)
	w := min(max(cropAspect*h, valueBox.W()+2*lineHeight), page.Width)
	x := min(max(valueBox[2]+2*lineHeight-w, 0), max(valueBox[0]-lineHeight, 0))
	crop := &ui.Crop{
		Page: field.Page, Width: page.Width, Height: page.Height, X: min(x, page.Width-w), Y: max(valueBox[1]-(h-valueBox.H())/2, 0), W: w, H: h, Box: valueBox,
	}
	label := labelBox(page, valueBox, lineHeight, valueBox[2]+2*lineHeight-maxCropAspect*h)
	above := b.labelAbove(field, label, lineHeight)
	switch start := max(label[0]-lineHeight/2, 0); {
	case !above.Empty():
		crop.X, crop.Y = max(valueBox[0]-lineHeight, 0), max(above[1]-lineHeight/3, 0)
		crop.W, crop.H = min(w, page.Width-crop.X), valueBox[3]+lineHeight/3-crop.Y
	case label.Empty():
	case valueBox[2]+2*lineHeight-label[0] > maxCropAspect*h: // too far away: crop the label separately
		crop.Label = &ui.Rect{X: start, Y: crop.Y, W: label.W() + lineHeight, H: crop.H}
		crop.X = max(valueBox[0]-lineHeight, 0)
		crop.W = min(valueBox[2]+lineHeight, page.Width) - crop.X
	case start < crop.X: // do not cut words
		crop.W, crop.X = crop.W+crop.X-start, start
	}
	return crop
}

// maxInkLabelLines is the greatest distance, in heights of a handwritten entry, at which its crop includes the label.
const maxInkLabelLines = 8

// cropInk returns the region that shows a handwritten entry with its margins, and its printed label if that is near.
func (b *viewBuilder) cropInk(field doc.Field) *ui.Crop {
	box, region := *field.Box, ui.InkRegion(field)
	minX := box[0] - maxInkLabelLines*box.H()
	if label := labelBox(b.pages[field.Page-1], box, box.H(), minX); !label.Empty() && label[0] >= minX {
		start := min(region.X, max(label[0]-box.H()/4, 0))
		region.X, region.W = start, region.X+region.W-start
	}
	return b.cropRegion(field.Page, region, box)
}

// cropRegion returns the part of region that lies on a page, with an outline around box. It returns nil if the size of
// the page is unknown.
func (b *viewBuilder) cropRegion(number int, region ui.Rect, box doc.Box) *ui.Crop {
	if number < 1 || number > len(b.pages) || b.pages[number-1].Width == 0 {
		return nil
	}
	page := b.pages[number-1]
	return &ui.Crop{
		Page: number, Width: page.Width, Height: page.Height, Box: box, IsTall: true,
		X: region.X, Y: region.Y, W: min(region.W, page.Width-region.X), H: min(region.H, page.Height-region.Y),
	}
}

// labelAbove returns the box of the first word of a label that stands directly above a value of a user-defined type.
// It returns the zero Box if there is none, or if left, the text before the value, may be its label.
func (b *viewBuilder) labelAbove(field doc.Field, left doc.Box, lineHeight int) doc.Box {
	isValue := func(box doc.Box) bool {
		return slices.ContainsFunc(b.fields, func(f doc.Field) bool {
			return f.Page == field.Page && f.Box != nil && f.Box[0] < box[2] && box[0] < f.Box[2] && f.Box[1] < box[3] && box[1] < f.Box[3]
		})
	}
	if len(b.fields) == 0 || !types.IsCustom(b.docType) || !left.Empty() && !isValue(left) {
		return doc.Box{}
	}
	for _, w := range b.pages[field.Page-1].Words {
		indent, gap := w.Box[0]-field.Box[0], field.Box[1]-w.Box[3]
		if max(indent, -indent) < lineHeight/2 && gap >= 0 && 2*gap < 3*lineHeight && !isValue(w.Box) {
			return w.Box
		}
	}
	return doc.Box{}
}

// labelBox returns the bounding box of a value's probable label, such as "Total:" in "Total: 12.50". The label is
// the nearest group of words to the left of valueBox on the same line. A gap of twice lineHeight ends the group. A
// long group is cut off at the x coordinate minX, unless its nearest word already starts left of minX. The result
// is the zero Box if there are no such words.
func labelBox(page doc.Page, valueBox doc.Box, lineHeight, minX int) doc.Box {
	var left []doc.Box
	for _, w := range page.Words {
		if y := (w.Box[1] + w.Box[3]) / 2; w.Box[2] <= valueBox[0] && y >= valueBox[1] && y < valueBox[3] {
			left = append(left, w.Box)
		}
	}
	if len(left) == 0 {
		return doc.Box{}
	}
	slices.SortFunc(left, func(a, b doc.Box) int { return b[2] - a[2] })
	label := left[0]
	if label[0] < minX {
		minX = label[0] - maxLabelWidthLines*lineHeight
	}
	for _, w := range left[1:] {
		if label[0]-w[2] >= 2*lineHeight || w[0] < minX {
			break
		}
		label = label.Union(w)
	}
	return label
}

// pageViews returns the view models of the pages with the collected highlight boxes. Only the boxes of the values
// in toCheck are marked for attention.
func (b *viewBuilder) pageViews(toCheck []ui.Value) []ui.Page {
	marked := map[string]bool{}
	for _, value := range toCheck {
		marked[value.Key] = true
	}
	var out []ui.Page
	account := pageroles.Of(b.pages)
	head := account.Head()
	for index, page := range b.pages {
		boxes := b.boxes[page.Number]
		for i := range boxes {
			boxes[i].Check = boxes[i].Check || marked[boxes[i].Key]
		}
		out = append(out, ui.Page{
			Number: page.Number, Width: page.Width, Height: page.Height, Turned: page.Rotation, Boxes: boxes,
			Blank: account.Role(index) == doc.PageBlank, OpensHere: index == head && head > 0,
		})
	}
	return out
}
