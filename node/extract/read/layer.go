package read

import (
	"context"
	"errors"

	"github.com/recto-edge/recto/node/doc"
)

// TextLayer returns the pages that have words and whose text layer agrees with the image. It runs no OCR.
func (r *Reader) TextLayer(ctx context.Context, in Input) (doc.Reading, error) {
	out := doc.Reading{Pages: []doc.Page{}}
	f, err := r.Open(ctx, in)
	if err != nil {
		return out, err
	}
	for n := 1; n <= f.NumPages; n++ {
		p, err := f.Page(ctx, n)
		if ctx.Err() != nil {
			return out, errors.Join(context.Cause(ctx), f.Close())
		}
		if err != nil || !p.TextOK || len(p.Words) == 0 || len(p.Garbled) > 0 {
			continue // a page that cannot be read has no words to trust
		}
		out.Pages = append(out.Pages, doc.Page{Number: p.Number, Width: p.Width, Height: p.Height, DPI: p.DPI, Source: doc.FromText, Words: p.Words, Rulings: p.Rulings, Blocks: p.Blocks})
	}
	return out, f.Close()
}
