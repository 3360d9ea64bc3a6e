package pdfium

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"image"
	"math"
)

// Layer selects the objects of a page to render.
type Layer int

// The layers.
const (
	AllObjects Layer = iota
	// Graphics omits text objects. Text in annotations remains, and so does text among very many objects.
	Graphics
	// Text omits images, drawings and annotations. It is rendered as an *image.Alpha, so that it shows text of any colour.
	Text
)

// View describes a rendering of part of a page.
type View struct {
	Width, Height int             // of the whole page, in pixels
	Region        image.Rectangle // the part to render
	Gray          bool            // does not apply to the layer Text
	Layer         Layer
	// ShiftX and ShiftY move the page's content by a fraction of a pixel. A shifted view shows the stored appearance
	// of form fields only.
	ShiftX, ShiftY float64
}

func (v View) isShifted() bool { return v.ShiftX != 0 || v.ShiftY != 0 }

func (v View) validate() error {
	if v.Width < 1 || v.Height < 1 || v.Width > math.MaxInt32/4/v.Height || v.Region.Empty() || !v.Region.In(image.Rect(0, 0, v.Width, v.Height)) {
		return fmt.Errorf("unsupported size of %d x %d pixels", v.Width, v.Height)
	}
	return nil
}

// contains reports whether objects of the given kind are part of the layer.
func (l Layer) contains(kind uint64) bool { return l == AllObjects || (kind == objText) == (l == Text) }

// paintLayer renders a view of the current page while the objects that are not part of its layer are hidden.
func (d *Document) paintLayer(ctx context.Context, in *instance, v View) (img image.Image, err error) {
	if v.Layer == AllObjects {
		return d.paint(ctx, in, v)
	}
	l, err := d.listObjects(in)
	if err != nil {
		return nil, err
	}
	if err := l.show(func(i int) bool { return v.Layer.contains(l.objects[i].kind) }); err != nil {
		return nil, err
	}
	img, err = d.paint(ctx, in, v)
	return img, errors.Join(err, l.showAll())
}

// renderShifted paints a shifted view of the current page on bitmap.
func (d *Document) renderShifted(ctx context.Context, in *instance, bitmap uint64, v View, flags uint64) error {
	g, err := d.geometry(in)
	if err != nil {
		return err
	}
	w, h := g.size()
	var args []byte
	for _, n := range []float64{
		float64(v.Width) * g.unit / w, 0, 0, float64(v.Height) * g.unit / h, // the matrix
		v.ShiftX - float64(v.Region.Min.X), v.ShiftY - float64(v.Region.Min.Y),
		0, 0, float64(v.Region.Dx()), float64(v.Region.Dy()), // the clipping rectangle
	} {
		args = binary.LittleEndian.AppendUint32(args, math.Float32bits(float32(n)))
	}
	if !in.mem.Write(in.scratch, args) {
		return ErrTrapped
	}
	_, err = in.long(ctx, "FPDF_RenderPageBitmapWithMatrix", bitmap, uint64(d.page), in.out(0, 4), in.out(6, 4), flags)
	return err
}
