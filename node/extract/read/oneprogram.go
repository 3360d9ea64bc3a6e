package read

import (
	"context"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// OneProgram returns a function that reports whether one program has produced two pages of the file f together,
// without a scanner. Tools that merge PDFs copy each file's fonts, so such pages of a PDF share a font object. The
// function opens in on first use; if that fails, no pages are known to belong together.
func (r *Reader) OneProgram(ctx context.Context, in Input, f File) func(before, page int) bool {
	fonts := sync.OnceValue(func() decode.PageFonts {
		found, _ := decode.ReadPageFonts(ctx, in.Input, r.cfg.Limits, r.cfg.PDF)
		return found
	})
	return func(before, page int) bool {
		if f.Kind != decode.KindPDF {
			return f.isLaidOut()
		}
		pages := f.Reading.Pages
		return pages[before-1].Source == doc.FromText && pages[page-1].Source == doc.FromText && fonts().AreShared(before, page)
	}
}
