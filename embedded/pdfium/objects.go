package pdfium

// pageObject is a text, path, image or shading of a page.
type pageObject struct {
	handle, kind uint64
	hidden       bool // see objectList.show
}

// objectList lists the objects of a loaded page in painting order.
type objectList struct {
	in      *instance
	objects []pageObject
}

// listObjects returns the objects of the current page.
func (d *Document) listObjects(in *instance) (*objectList, error) {
	if d.objects != nil {
		return d.objects, nil
	}
	l, s := &objectList{in: in}, &survey{d: d, in: in}
	s.visit = func(obj, kind uint64, _ matrix) error {
		l.objects = append(l.objects, pageObject{handle: obj, kind: kind})
		return nil
	}
	if err := s.page(); err != nil {
		return nil, err
	}
	d.objects = l
	return l, nil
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
