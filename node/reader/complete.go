package reader

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
)

// Document is an extracted document whose result FileOptions.Complete may improve. Its functions work only during
// that call.
type Document struct {
	SHA256  string
	Result  doc.Result
	Reading doc.Reading
	// Type and Detected are set only with FileOptions.Schema. Type is that schema's type. Detected has the type that the
	// document would have had otherwise, followed by the types of the documents into which it would have been split.
	Type     doc.Type
	Detected []doc.Type
	// IsDetectionUncertain reports whether any of the types in Detected is uncertain.
	IsDetectionUncertain bool
	// PageImage returns an upright page as JPEG. The first page is 1.
	PageImage func(ctx context.Context, page int) ([]byte, error)
	// ScaledPageImage is like PageImage, but the image is at most width pixels wide.
	ScaledPageImage func(ctx context.Context, page, width int) ([]byte, error)
	// ExtractAs extracts the document again as another type.
	ExtractAs func(context.Context, doc.Type) (doc.Result, error)
}

// completeResult returns the result that complete makes of out, the extraction of in. As on a node, that settles
// values, but neither a hold nor an unknown bank account.
func (r *Reader) completeResult(ctx context.Context, in extract.Input, out extract.Output, complete func(context.Context, Document) doc.Result) doc.Result {
	result := complete(ctx, r.document(in, out))
	if out.Result.Route == doc.RouteReview || result.Route == doc.RouteReview {
		extract.RecheckAccounts(&result, in.Site)
		result.AddHolds(result.Holds...) // the holds decide the route, whatever complete returned
	}
	return result
}

// document returns out, the extraction of in, as a Document.
func (r *Reader) document(in extract.Input, out extract.Output) Document {
	render := func(ctx context.Context, page, width int) ([]byte, error) {
		if page < 1 || page > len(out.Reading.Pages) {
			return nil, doc.Errorf(doc.NotFound, "the document has no page %d", page)
		}
		return r.PageImage(ctx, in, page, out.Reading.Pages[page-1].Turned, width)
	}
	return Document{
		SHA256: in.SHA256, Result: out.Result, Reading: out.Reading,
		PageImage:       func(ctx context.Context, page int) ([]byte, error) { return render(ctx, page, 0) },
		ScaledPageImage: render,
		ExtractAs: func(ctx context.Context, t doc.Type) (doc.Result, error) {
			again := in
			again.Type, again.Types, again.Reading = t.Name, []doc.Type{t}, &out.Reading
			words, err := r.Words(ctx, again)
			if err != nil {
				return doc.Result{}, err
			}
			extracted, err := r.ExtractFields(words, again.Question)
			return extracted.Result, err
		},
	}
}
