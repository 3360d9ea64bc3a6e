package rendition

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/rendition/pdfimage"
	"github.com/recto-edge/recto/node/export/rendition/textlayer"
	"github.com/recto-edge/recto/node/extract/read/decode"
	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
)

// writePDF writes the searchable PDF of d.
func writePDF(ctx context.Context, w io.Writer, original *decode.File, d Document) (Info, error) {
	if original.NumPages != len(d.Reading.Pages) {
		return Info{}, doc.Errorf(doc.Conflict, "the recognised text does not match the pages of the file: reprocess the document")
	}
	if engine, file := original.PDF(); engine != nil {
		hasAttachments := len(original.Attachments) > 0 || slices.ContainsFunc(original.WarningDetails, func(w doc.Warning) bool {
			return w.Code == doc.WarnAttachmentsOmitted || w.Code == doc.WarnAttachmentListDamaged
		})
		return (&sourcePDF{Document: d, engine: engine, file: file, hasAttachments: hasAttachments}).write(ctx, w)
	}
	a := newArchive(w, d)
	if _, isText := original.TextPage(1); isText {
		return writeTextPages(ctx, a, original, d.Reading.Pages)
	}
	for i, page := range d.Reading.Pages {
		if err := addImagePage(ctx, a, original, i+1, page); err != nil {
			return Info{}, err
		}
	}
	return a.close()
}

// addImagePage adds page n of original to a as an image, with the words of page as hidden text.
func addImagePage(ctx context.Context, a *archive, original *decode.File, n int, page doc.Page) error {
	img, orientation, err := loadImage(ctx, original, n, page)
	if err != nil {
		return fmt.Errorf("convert page %d: %w", n, err)
	}
	if page.Width == 0 { // recognition failed, but the image can be shown
		page.Width, page.Height = pdf.As[int](img.Dict["Width"]), pdf.As[int](img.Dict["Height"])
	}
	scale := 72 / cmp.Or(page.DPI, assumeDPI(page))
	place := orientations[orientation].Then(rotate(page.Turned))
	body := pageBody{content: []byte("/Scan Do\n"), resources: pdf.Dict{"XObject": pdf.Dict{"Scan": img}}, toUnit: place}
	return a.addPage(ctx, page, body, float64(page.Width)*scale, float64(page.Height)*scale)
}

// writeTextPages writes the pages of a text or Office file as text, and closes a.
func writeTextPages(ctx context.Context, a *archive, original *decode.File, pages []doc.Page) (Info, error) {
	typesetter := textlayer.NewTypesetter(a.w)
	var illegible []int
	boxes := 0
	for n := 1; n <= original.NumPages; n++ {
		page, _ := original.TextPage(n)
		if len(page.Pictures) > 0 {
			if err := addImagePage(ctx, a, original, n, pages[n-1]); err != nil {
				return Info{}, err
			}
			continue
		}
		width, height := page.Points()
		content, fonts, missing := typesetter.Content(page)
		if missing > 0 {
			illegible, boxes = append(illegible, n), boxes+missing
		}
		body := pageBody{content: content, resources: pdf.Dict{}, fonts: fonts, toUnit: scaleBy(1/width, 1/height)}
		if err := a.addPage(ctx, doc.Page{Width: 1, Height: 1}, body, width, height); err != nil { // without hidden words
			return Info{}, err
		}
	}
	typesetter.Close()
	info, err := a.close()
	if info.Incomplete = boxes > 0; info.Incomplete {
		info.addNote(fmt.Sprintf("the font lacks %d of the characters on %s, which appear as empty boxes but can be searched and copied: "+
			"convert the file to text or Markdown to read them", boxes, namePages(illegible)))
	}
	info.addNote("the PDF shows the text in a simplified layout, without the original's colours and fonts")
	return info, err
}

// assumeDPI returns a resolution for an image that states none. A large image becomes as wide as A4.
func assumeDPI(page doc.Page) float64 {
	const leastDPI, a4Inches = 96, 8.27
	return math.Max(leastDPI, float64(min(page.Width, page.Height))/a4Inches)
}

// loadImage returns the image object for page n, and the EXIF orientation in which to show it.
func loadImage(ctx context.Context, original *decode.File, n int, page doc.Page) (img *pdf.Stream, orientation int, err error) {
	stored, err := original.StoredImage(n)
	if err != nil {
		return nil, 0, err
	}
	if !page.HasWarning(doc.WarnPageUnreadable) && !page.HasWarning(doc.WarnJPEGDamaged) && !page.HasWarning(doc.WarnPNGDamaged) {
		if img = pdfimage.Wrap(stored); img != nil {
			if orientation = stored.Orientation; orientation < 1 || orientation >= len(orientations) {
				orientation = 1
			}
			return img, orientation, nil
		}
	}
	decoded, err := original.Page(ctx, n)
	if err != nil {
		return nil, 0, err
	}
	pixels, err := decoded.Image(ctx)
	if err != nil {
		return nil, 0, err
	}
	img, err = pdfimage.Encode(pixels, stored.Lossy)
	return img, 1, err
}

// orientations maps the unit square to itself so that an image with that EXIF orientation is upright.
var orientations = [...]pdf.Matrix{
	1: {1, 0, 0, 1, 0, 0}, 2: {-1, 0, 0, 1, 1, 0}, 3: {-1, 0, 0, -1, 1, 1}, 4: {1, 0, 0, -1, 0, 1},
	5: {0, -1, -1, 0, 1, 1}, 6: {0, -1, 1, 0, 0, 1}, 7: {0, 1, 1, 0, 0, 0}, 8: {0, 1, -1, 0, 1, 0},
}

// rotate returns the transformation that turns the unit square clockwise.
func rotate(degrees int) pdf.Matrix { return orientations[[...]int{1, 6, 3, 8}[degrees/90&3]] }

func scaleBy(x, y float64) pdf.Matrix { return pdf.Matrix{x, 0, 0, y, 0, 0} }

// fromPixels returns the transformation from the pixels of a page image to the unit square.
func fromPixels(page doc.Page) pdf.Matrix {
	return scaleBy(1/float64(page.Width), 1/float64(page.Height))
}
