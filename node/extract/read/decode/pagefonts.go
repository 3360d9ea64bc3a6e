package decode

import (
	"context"
	"errors"
	"math"

	"github.com/recto-edge/recto/node/extract/read/pdffile"
)

// PageFonts holds the font objects of each page of a PDF. A scan has none, even if it has a text layer.
type PageFonts []map[pdffile.Ref]bool

// AreShared reports whether the pages with the given numbers have a font object in common.
func (f PageFonts) AreShared(a, b int) bool {
	if max(a, b) > len(f) {
		return false
	}
	for font := range f[a-1] {
		if f[b-1][font] {
			return true
		}
	}
	return false
}

// ReadPageFonts returns the fonts of the PDF in.
func ReadPageFonts(ctx context.Context, in Input, limits Limits, engine PDF) (PageFonts, error) {
	in, err := unwrap(in)
	if err != nil {
		return nil, err
	}
	d, _, err := openDocument(ctx, in, engine)
	if err != nil {
		return nil, err
	}
	copier, ok := d.(CopyablePDF)
	if !ok {
		return nil, errors.Join(errors.ErrUnsupported, d.Close())
	}
	count := d.NumPages()
	data, err := copier.Copy(ctx, int(limits.withDefaults().MaxUnpacked))
	if err = errors.Join(err, d.Close()); err != nil {
		return nil, err
	}
	f, err := pdffile.Parse(data)
	if err != nil {
		return nil, err
	}
	pages := f.Pages()
	if len(pages) != count {
		return nil, errors.New("the page tree is irregular")
	}
	out := make(PageFonts, count)
	for i, page := range pages {
		s := fontSearch{fonts: map[pdffile.Ref]bool{}, seen: map[pdffile.Ref]bool{}, box: pdffile.As[pdffile.Array](page["MediaBox"])}
		if s.visit(page); !s.isScan {
			out[i] = s.fonts
		}
	}
	return out, nil
}

// fontSearch collects the fonts of one page and of its form objects.
type fontSearch struct {
	fonts, seen map[pdffile.Ref]bool
	box         pdffile.Array // of the page
	isScan      bool
}

func (s *fontSearch) visit(owner pdffile.Dict) {
	const maxObjects = 1000
	resources := pdffile.As[pdffile.Dict](owner["Resources"])
	for _, font := range pdffile.As[pdffile.Dict](resources["Font"]) {
		if ref, ok := font.(pdffile.Ref); ok && len(s.fonts) < maxObjects {
			s.fonts[ref] = true
		}
	}
	for _, o := range pdffile.As[pdffile.Dict](resources["XObject"]) {
		if len(s.seen) >= maxObjects {
			s.isScan = true // which of the objects were seen depends on the order of a map
			return
		}
		ref, _ := o.(pdffile.Ref)
		stream := pdffile.As[*pdffile.Stream](o)
		if stream == nil || s.seen[ref] {
			continue
		}
		s.seen[ref] = true
		if pdffile.As[pdffile.Name](stream.Dict["Subtype"]) == "Image" {
			s.isScan = s.isScan || s.isPageImage(stream.Dict)
		} else {
			s.visit(stream.Dict)
		}
	}
}

// isPageImage reports whether an image has the shape of the page, and at least one pixel for each point.
func (s *fontSearch) isPageImage(image pdffile.Dict) bool {
	const corners, tolerance = 4, 0.05
	if len(s.box) != corners {
		return true
	}
	number := func(o pdffile.Object) float64 { n, _ := pdffile.Number(o); return n }
	pageX, pageY := math.Abs(number(s.box[2])-number(s.box[0])), math.Abs(number(s.box[3])-number(s.box[1]))
	x, y := number(image["Width"]), number(image["Height"])
	return min(x, y) >= min(pageX, pageY) && math.Abs(max(x, y)/min(x, y)*min(pageX, pageY)/max(pageX, pageY)-1) < tolerance
}
