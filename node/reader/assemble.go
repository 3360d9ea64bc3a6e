package reader

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/extract"
)

// PagesAsPart returns the given pages of files as one PDF; see [extract.Reader.PagesAsPart]. For a file without a
// Reading, it uses the cached one.
func (r *Reader) PagesAsPart(ctx context.Context, files []extract.Input, pages []extract.SourcePage) (extract.Part, error) {
	files = slices.Clone(files)
	for i, in := range files {
		if in.Reading == nil && in.SHA256 != "" {
			if cached, ok := r.CachedPages(inputID(in)); ok {
				files[i].Reading = &cached
			}
		}
	}
	return r.engine.PagesAsPart(ctx, files, pages)
}
