package extract

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Pages reads some pages (1 for the first) of a file, for a member that shares a
// large document. A page that cannot be read is left out: who asked reads it.
func (r *Reader) Pages(ctx context.Context, in Input, numbers []int) ([]doc.Page, error) {
	return r.files.Pages(ctx, in.forReading(), numbers)
}

// TextLayer gives the pages of a file whose text layer agrees with the picture and
// that hold words, without reading any picture: the true words of a document that
// was born digital. A file without such pages gives none, and so does one that has
// no pages at all.
func (r *Reader) TextLayer(ctx context.Context, in Input) (doc.Reading, error) {
	return r.files.TextLayer(ctx, in.forReading())
}

// Picture gives page n (1 for the first) as JPEG, at most width pixels wide (0:
// as it was read), turned clockwise by turned degrees as reading its words asked
// for (doc.Page.Turned).
func (r *Reader) Picture(ctx context.Context, in Input, n, turned, width int) ([]byte, error) {
	return r.files.Picture(ctx, in.forReading(), n, turned, width)
}

// DisplayImage is like Picture, but also draws the characters that a PDF has no font for. The image may show text
// outside the boxes of the page's words, so it must not be redacted by those boxes.
func (r *Reader) DisplayImage(ctx context.Context, in Input, n, turned, width int) ([]byte, error) {
	return r.files.DisplayImage(ctx, in.forReading(), n, turned, width)
}

// Attachment returns the content of a file that is embedded in the e-invoice in. digest is the SHA256 of an entry
// in the result's Attachments. The error is NotFound if the e-invoice has no such file.
func (r *Reader) Attachment(ctx context.Context, in Input, digest string) ([]byte, error) {
	return r.files.Attachment(ctx, in.forReading(), digest)
}

// OpenFile opens a file with the reader's engines and limits. The caller closes the file.
func (r *Reader) OpenFile(ctx context.Context, in Input) (*decode.File, error) {
	return r.files.Open(ctx, in.forReading())
}

// forReading returns what the first stage needs of in.
func (in Input) forReading() read.Input {
	out := read.Input{
		Input: decode.Input{
			Name: in.Name, R: in.R, Size: in.Size, Password: in.Password, Encoding: charset.Hints{Chosen: in.Encoding},
			RefuseText: in.RefuseText, AllText: in.AllText,
		},
		// Without types, only the words are requested. Another type than the invoice may read any XML as text.
		ExpectsInvoice: len(in.Types) > 0 && (in.Type == "" || in.Type == types.Invoice),
		PictureOnly:    in.PictureOnly, Whole: in.Whole, Join: in.Join, Parallel: in.Parallel, Spare: in.Spare,
		Reading: in.Reading, Regions: in.Regions, Progress: in.Progress,
	}
	if in.Share != nil {
		out.Share = func(pages int) (helpers []read.Helper) {
			for _, h := range in.Share(pages) {
				helpers = append(helpers, read.Helper(h))
			}
			return helpers
		}
	}
	return out
}
