package reader

import (
	"context"
	"image"
	"io"

	"github.com/recto-edge/recto/embedded/pdfium"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// pdfEngine is PDFium as decode wants a PDF engine: neither knows the other.
type pdfEngine struct {
	*pdfium.Engine
	*photoReader
}

// Open implements decode.PDF.
func (e pdfEngine) Open(ctx context.Context, r io.ReaderAt, size int64, password string) (decode.PDFDocument, error) {
	d, err := e.Engine.Open(ctx, pdfium.Source{R: r, Size: size, Password: password})
	if err != nil {
		return nil, err
	}
	return pdfDocument{d}, nil
}

type pdfDocument struct{ d *pdfium.Document }

func (p pdfDocument) NumPages() int { return p.d.NumPages() }
func (p pdfDocument) Close() error  { return p.d.Close() }

func (p pdfDocument) Render(ctx context.Context, i, width, height int, gray bool) (image.Image, error) {
	return p.d.Render(ctx, i, width, height, gray)
}

// RenderForDisplay implements decode.DisplayRenderer.
func (p pdfDocument) RenderForDisplay(ctx context.Context, i, width, height int, gray bool) (image.Image, error) {
	return p.d.RenderForDisplay(ctx, i, width, height, gray)
}

// RenderRegion implements decode.RegionRenderer.
func (p pdfDocument) RenderRegion(ctx context.Context, i, width, height int, region image.Rectangle, gray bool) (image.Image, error) {
	return p.d.RenderRegion(ctx, i, width, height, region, gray)
}

// RenderShifted implements decode.LayerRenderer.
func (p pdfDocument) RenderShifted(ctx context.Context, i, width, height int, region image.Rectangle, dx, dy float64, text bool) (image.Image, error) {
	v := pdfium.View{Width: width, Height: height, Region: region, ShiftX: dx, ShiftY: dy}
	if !text {
		v.Layer = pdfium.Graphics
	}
	return p.d.RenderView(ctx, i, v)
}

// RenderTextMask implements decode.LayerRenderer.
func (p pdfDocument) RenderTextMask(ctx context.Context, i, width, height int, region image.Rectangle) (*image.Alpha, error) {
	img, err := p.d.RenderView(ctx, i, pdfium.View{Width: width, Height: height, Region: region, Layer: pdfium.Text})
	mask, _ := img.(*image.Alpha)
	return mask, err
}

// DisplayFonts identifies the system fonts that DisplayImage uses, for the keys of cached images.
func DisplayFonts() string {
	if pdfium.HasCJKFont() {
		return "+cjk"
	}
	return ""
}

func (p pdfDocument) Page(ctx context.Context, i int) (*decode.PDFPage, error) {
	page, err := p.d.Page(ctx, i)
	if err != nil {
		return nil, err
	}
	out := &decode.PDFPage{Width: page.Width, Height: page.Height, Objects: page.Objects, Truncated: page.Truncated, MissingFont: page.MissingFont}
	for _, a := range page.Annotations {
		out.Annotations = append(out.Annotations, decode.PDFAnnotation{Box: decode.PDFRect(a.Box), Texts: a.Texts})
	}
	for _, pic := range page.Pictures {
		out.Pictures = append(out.Pictures, decode.PDFPicture{Box: decode.PDFRect(pic.Box), Width: pic.Width, Height: pic.Height, Bits: pic.Bits, OnTop: pic.OnTop})
	}
	for _, b := range page.InkedBlanks {
		out.InkedBlanks = append(out.InkedBlanks, decode.PDFRect(b))
	}
	for _, s := range page.Strokes {
		out.Strokes = append(out.Strokes, decode.PDFRect(s))
	}
	for i, w := range page.Words {
		var style doc.TextStyle
		if w.Bold {
			style |= doc.StyleBold
		}
		if w.Italic {
			style |= doc.StyleItalic
		}
		digits := make([]decode.PDFDigit, len(w.Digits))
		for k, d := range w.Digits {
			digits[k] = decode.PDFDigit{Says: d.Says, Box: decode.PDFRect(d.Box)}
		}
		chars := make([]decode.PDFChar, len(w.Chars))
		for k, c := range w.Chars {
			chars[k] = decode.PDFChar{
				Box: decode.PDFRect(c.Box), Baseline: c.Baseline, Size: c.Size, Luma: c.Luma,
				Invisible: c.Hidden&pdfium.Invisible != 0, Tiny: c.Hidden&pdfium.Tiny != 0,
			}
		}
		out.Words = append(out.Words, decode.PDFWord{
			Text: w.Text, Box: decode.PDFRect(w.Box), Baseline: w.Baseline, Size: w.Size, Angle: w.Angle, Slanted: w.Slanted, Luma: w.Luma,
			Invisible: w.Hidden&(pdfium.Invisible|pdfium.Covered) != 0,
			Misplaced: w.Hidden&(pdfium.Tiny|pdfium.OffPage) != 0,
			Broken:    w.Broken, Garbled: w.Garbled, Visual: w.Visual, Digits: digits,
			Font: w.Font, Style: style, Order: i + 1, Chars: chars,
		})
	}
	return out, nil
}

func (p pdfDocument) Fields(ctx context.Context, i int) ([]decode.PDFField, error) {
	if !p.d.HasForm() {
		return nil, nil
	}
	fs, err := p.d.Fields(ctx, i)
	if err != nil {
		return nil, err
	}
	out := make([]decode.PDFField, 0, len(fs))
	for _, f := range fs {
		out = append(out, decode.PDFField{Name: f.Name, Value: f.Value, Box: decode.PDFRect(f.Box), Ticks: f.Tick != pdfium.NoTick, On: f.Tick == pdfium.Ticked})
	}
	return out, nil
}

// Extract implements decode.PageCopier.
func (p pdfDocument) Extract(ctx context.Context, pages []int, limit int) ([]byte, error) {
	return p.d.Extract(ctx, pages, limit)
}

func (p pdfDocument) Attachments(ctx context.Context, count int, limit int64) (files []decode.Attachment, omitted int, err error) {
	as, err := p.d.Attachments(ctx, count, limit)
	if err != nil {
		return nil, 0, err
	}
	for _, a := range as {
		if a.Omitted {
			omitted++
			continue
		}
		files = append(files, decode.Attachment{Name: a.Name, Data: a.Data})
	}
	return files, omitted, nil
}
