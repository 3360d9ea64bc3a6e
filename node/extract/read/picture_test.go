package read

import (
	"context"
	"image"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/decode"
)

// countingPDF is a PDF engine with one page of text. It records the sizes at which the page is rendered.
type countingPDF struct {
	decode.PDFDocument
	sizes []image.Point
}

func (c *countingPDF) Open(context.Context, io.ReaderAt, int64, string) (decode.PDFDocument, error) {
	return c, nil
}
func (c *countingPDF) NumPages() int { return 1 }
func (c *countingPDF) Close() error  { return nil }

func (c *countingPDF) Attachments(context.Context, int, int64) ([]decode.Attachment, int, error) {
	return nil, 0, nil
}

func (c *countingPDF) Page(context.Context, int) (*decode.PDFPage, error) {
	return &decode.PDFPage{Width: 360, Height: 720, Words: []decode.PDFWord{{Text: "Invoice"}}}, nil
}

func (c *countingPDF) RenderForDisplay(_ context.Context, _, width, height int, _ bool) (image.Image, error) {
	c.sizes = append(c.sizes, image.Pt(width, height))
	return image.NewGray(image.Rect(0, 0, width, height)), nil
}

func (c *countingPDF) Render(ctx context.Context, i, width, height int, gray bool) (image.Image, error) {
	return c.RenderForDisplay(ctx, i, width, height, gray)
}

func TestThumbnailIsRenderedOnceAtItsSize(t *testing.T) {
	t.Parallel()
	engine, file := &countingPDF{}, strings.NewReader("%PDF-1.7\n%%EOF\n")
	_, err := New(Config{PDF: engine}).DisplayImage(t.Context(), Input{Input: decode.Input{R: file, Size: file.Size()}}, 1, 0, 400)
	if err != nil || !slices.Equal(engine.sizes, []image.Point{{400, 800}}) {
		t.Errorf("rendered at %v: %v", engine.sizes, err)
	}
}
