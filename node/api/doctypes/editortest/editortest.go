// Package editortest runs the type editor without a node, for the tests of its page.
package editortest

import (
	"context"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doctypes"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/result"
	"github.com/recto-edge/recto/node/result/preview"
)

// Reader runs the real extraction on the words of a test's documents.
type Reader struct {
	Pages     func(doc.ID) []doc.Page
	PageImage func(ctx context.Context, id doc.ID, page, width int) ([]byte, error)
}

// New returns an editor that previews stored documents. It has no language model, and updates no documents.
func New(catalogue doctypes.Types, documents doctypes.Documents, reader Reader) doctypes.Editor {
	return doctypes.Editor{
		Types: catalogue, Documents: documents, Updater: noUpdates{}, Preview: reader.preview,
		HasModel: func() bool { return false }, Permit: func(auth.Principal) error { return nil },
		Admit: func(r *api.Request, _ doctypes.Files, run doctypes.PreviewFunc) error {
			return run(r.Context(), preview.Request{}, nil)
		},
	}
}

// ExtractWithType extracts a document as t, which need not be saved.
func (r Reader) ExtractWithType(_ context.Context, record doc.Record, t doc.Type) (doc.Result, error) {
	words := extract.WordsFromPages(doc.Reading{Pages: r.Pages(record.ID)})
	q := extract.Question{Type: t.Name, Types: append([]doc.Type{t}, types.Shipped()...)}
	out, err := extract.New(extract.Config{OCR: noOCR{}}).Answer(words, q)
	return out.Result, err
}

func (r Reader) preview(ctx context.Context, req preview.Request) (out preview.Outcome, err error) {
	out.Reading.Pages, out.Model = r.Pages(req.Document), preview.ModelNotSetUp
	if out.Result, err = r.ExtractWithType(ctx, doc.First(doc.Arrival{ID: req.Document}), req.Type); err != nil {
		return out, err
	}
	if req.Show != nil && len(out.Reading.Pages) > 0 {
		page := preview.Page{Number: 1, Width: out.Reading.Pages[0].Width, Height: out.Reading.Pages[0].Height}
		if page.JPEG, err = r.PageImage(ctx, req.Document, 1, 0); err != nil {
			return out, err
		}
		req.Show(page)
	}
	out.File = result.OfFile(req.Type, out.Result, "generic", false)
	return out, err
}

type noOCR struct{ extract.Recogniser }

func (noOCR) Digests() []string { return nil }

type noUpdates struct{}

func (noUpdates) Reprocess(context.Context, string, string, ...doc.ID) (int, error) { return 0, nil }

func (noUpdates) UpdateDocuments(context.Context, string, string) (int, error) { return 0, nil }

func (noUpdates) FindLosses(context.Context, doc.Type) ([]typechange.Loss, error) { return nil, nil }

func (noUpdates) EstimateUpdate(context.Context, string) (preview.Update, error) {
	return preview.Update{}, nil
}
