package pdfium

import (
	"image"
	"math"
	"slices"
)

// pageObject is a text, path, image or shading of a page.
type pageObject struct {
	handle, kind uint64
	groups       []uint64 // the form objects that contain it, outermost first
	box          Rect
	hidden       bool // see objectList.show
}

// objectList lists the objects of a loaded page in painting order.
type objectList struct {
	in      *instance
	g       geometry
	objects []pageObject
	// opaque is set if the list does not describe the page, because objects are missing or text is used as a clipping path.
	opaque bool
}

// firstClipMode is the first of the text render modes that add the text to the clipping path.
const firstClipMode = 4

// listObjects returns the objects of the current page.
func (d *Document) listObjects(in *instance) (*objectList, error) {
	if d.objects != nil {
		return d.objects, nil
	}
	g, err := d.geometry(in)
	if err != nil {
		return nil, err
	}
	l, s := &objectList{in: in, g: g}, &survey{d: d, in: in}
	s.visit = func(obj, kind uint64, m matrix) error {
		if kind == objText {
			mode, err := in.quick("FPDFTextObj_GetTextRenderMode", obj)
			if err != nil {
				return err
			}
			l.opaque = l.opaque || int32(mode) >= firstClipMode
		}
		_, err := in.quick("FPDFPageObj_GetBounds", obj, in.out(0, 4), in.out(1, 4), in.out(2, 4), in.out(3, 4))
		box := g.bounds(m, in.float32At(0), in.float32At(1), in.float32At(2), in.float32At(3))
		l.objects = append(l.objects, pageObject{handle: obj, kind: kind, groups: slices.Clone(s.groups), box: box})
		return err
	}
	if err := s.page(); err != nil {
		return nil, err
	}
	l.opaque, d.objects = l.opaque || s.skipped, l
	return l, nil
}

// bounds returns the bounding box on the upright page of a rectangle that is transformed by m.
func (g geometry) bounds(m matrix, left, bottom, right, top float64) Rect {
	box := Rect{math.Inf(1), math.Inf(1), math.Inf(-1), math.Inf(-1)}
	for _, c := range [4][2]float64{{left, bottom}, {right, bottom}, {left, top}, {right, top}} {
		x, y := g.point(m.apply(c[0], c[1]))
		box = Rect{min(box.X0, x), min(box.Y0, y), max(box.X1, x), max(box.Y1, y)}
	}
	return box
}

// pixels returns the pixels of the page in v that the object i may paint, also if v is shifted.
func (l *objectList) pixels(i int, v View) image.Rectangle {
	const margin = 2
	w, h := l.g.size()
	at := func(points, side float64, pixels int) int {
		return int(math.Floor(min(max(points/side, -1), 2) * float64(pixels)))
	}
	b := l.objects[i].box
	touched := image.Rect(at(b.X0, w, v.Width), at(b.Y0, h, v.Height), at(b.X1, w, v.Width)+1, at(b.Y1, h, v.Height)+1)
	return touched.Inset(-margin).Intersect(image.Rect(0, 0, v.Width, v.Height))
}

// show hides all objects from rendering but those for whose index visible returns true.
func (l *objectList) show(visible func(i int) bool) error {
	for i := range l.objects {
		o := &l.objects[i]
		if hide := !visible(i); hide != o.hidden {
			var active uint64
			if o.hidden = hide; !hide {
				active = 1
			}
			if _, err := l.in.quick("FPDFPageObj_SetIsActive", o.handle, active); err != nil {
				return err
			}
		}
	}
	return nil
}

// showAll reverses show.
func (l *objectList) showAll() error {
	if l.in.dead {
		return nil
	}
	return l.show(func(int) bool { return true })
}
