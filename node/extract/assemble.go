package extract

import (
	"context"

	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// SourcePage identifies a page in a list of files.
type SourcePage struct {
	Source int // index in the list
	Page   int // from 1
}

// PagesAsPart returns the given pages of files, in that order, as one PDF whose bytes are the same every time. It reads
// no page. The part has a Reading if the files have one, and if it is valid for the PDF. The part can be opened as long
// as the files can be read.
func (r *Reader) PagesAsPart(ctx context.Context, files []Input, pages []SourcePage) (Part, error) {
	sources := make([]read.Source, len(files))
	for i, in := range files {
		in.Password = "" // the PDF would be stored unencrypted
		var err error
		if sources[i], err = r.files.OpenSource(ctx, in.forReading()); err != nil {
			return Part{}, decode.CannotJoin(in.Name, err)
		}
	}
	selected := make([]decode.SourcePage, len(pages))
	for i, p := range pages {
		selected[i] = decode.SourcePage(p)
	}
	return r.files.PagesAsPart(sources, selected), nil
}
