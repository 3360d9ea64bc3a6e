package node

import (
	"context"
	"io"
	"time"

	documentsapi "github.com/recto-edge/recto/node/api/documents"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/llm/standalone"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/store/blob"
)

// extractor returns the handlers of the API call that extracts a file with a schema.
func (n *Node) extractor() documentsapi.Extractor {
	return documentsapi.Extractor{Extract: n.extractWithSchema, Permit: n.auth.PermitExtraction, Spool: func() (documentsapi.Spool, error) {
		if n.members.DiskLow() {
			return nil, doc.Errorf(doc.Full, "this node has too little free disk space to receive the file: free some space, or use another node")
		}
		return blob.NewSpoolFile(n.cfg.Data)
	}}
}

// extractWithSchema extracts a file as the type t, without storing anything. from has its channel and sender. If
// show is not nil, it receives the images of the first pages that have values.
func (n *Node) extractWithSchema(
	ctx context.Context, file *io.SectionReader, t doc.Type, from doc.Arrival, show func(documentsapi.PageImage),
) (doc.Extraction, error) {
	hasModel, op := false, connect.Operation{Name: "extract", Start: time.Now()}
	out, err := n.worker.ReadWithSchema(ctx, file, t, func(ctx context.Context, d reader.Document) (result doc.Result) {
		start := time.Now()
		result, hasModel = n.gate.CompleteUnstored(ctx, standalone.Unstored(d, from))
		op.LLMTime = time.Since(start)
		if show != nil {
			showPages(ctx, d, result, show)
		}
		return result
	})
	op.Result, op.Err = out.Result, err
	n.observeOperation(ctx, op)
	if err != nil {
		return doc.Extraction{}, err
	}
	return jsonschema.Extraction(t, *out.Result, out.DetectedType, hasModel)
}

// showPages calls show with the images of the pages of d that documentsapi.PagesToShow selects for its result. It leaves
// out a page that has no image, as in an XML invoice.
func showPages(ctx context.Context, d reader.Document, result doc.Result, show func(documentsapi.PageImage)) {
	for _, number := range documentsapi.PagesToShow(result) {
		if jpeg, err := d.PageImage(ctx, number); err == nil {
			page := d.Reading.Pages[number-1]
			show(documentsapi.PageImage{Number: number, Width: page.Width, Height: page.Height, JPEG: jpeg})
		}
	}
}

// withData returns r with its progress, and its values in the shape of its type's JSON Schema, if it has one.
func (n *Node) withData(ctx context.Context, r doc.Record) doc.Record {
	all, _ := n.types.List(ctx) // without the types, the record has no data
	return jsonschema.WithData(all, n.record.WithProgress(r), false)
}
