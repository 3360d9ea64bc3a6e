package decode

import (
	"context"
	"image"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// slowPDF is a file of one page that takes what page says.
type slowPDF struct{ page func(context.Context) error }

func (s slowPDF) Open(context.Context, io.ReaderAt, int64, string) (PDFDocument, error) {
	return s, nil
}
func (s slowPDF) NumPages() int { return 1 }
func (s slowPDF) Page(ctx context.Context, _ int) (*PDFPage, error) {
	return &PDFPage{Width: 100, Height: 100}, s.page(ctx)
}
func (s slowPDF) Render(_ context.Context, _, w, h int, _ bool) (image.Image, error) {
	return image.NewGray(image.Rect(0, 0, w, h)), nil
}
func (s slowPDF) Fields(context.Context, int) ([]PDFField, error) { return nil, nil }
func (s slowPDF) Attachments(context.Context, int, int64) ([]Attachment, int, error) {
	return nil, 0, nil
}
func (s slowPDF) Close() error { return nil }

// TestPage_IsBoundedByWork decodes pages that take longer than they may: one because the
// machine has other things to do, which is no fault of the page; one that never ends;
// and one that does nothing for ever.
func TestPage_IsBoundedByWork(t *testing.T) {
	t.Parallel()
	const limit = 100 * time.Millisecond
	idle := func(d time.Duration) func(context.Context) error {
		return func(ctx context.Context) error {
			select {
			case <-time.After(d):
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		}
	}
	for _, c := range []struct {
		name string
		page func(context.Context) error
		want string
	}{
		{"busy machine", idle(3 * limit), ""},
		{"endless work", func(ctx context.Context) error {
			for ctx.Err() == nil { //nolint:revive // this is the work
			}
			return ctx.Err()
		}, doc.DetailTimeout},
		{"hangs", idle(time.Hour), doc.DetailTimeout},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			const body = "%PDF-1.7 pretended"
			f, err := Open(t.Context(), Input{Name: "a.pdf", R: strings.NewReader(body), Size: int64(len(body))}, Limits{PageTimeout: limit}, slowPDF{c.page})
			if err != nil {
				t.Fatal(err)
			}
			defer f.Close()
			_, err = f.Page(t.Context(), 1)
			if string(doc.DetailOf(err)) != c.want {
				t.Errorf("%v, want detail %q", err, c.want)
			}
			if err != nil && strings.Contains(err.Error(), "harm") {
				t.Errorf("%v: accuses the file", err)
			}
		})
	}
}
