package node

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/standalone"
	"github.com/recto-edge/recto/node/llm/typedraft"
	"github.com/recto-edge/recto/node/reader"
)

// draftType has a language model draft a document type. The policy of the example's detected type applies, and that
// of unknown documents if there is only a description.
func (n *Node) draftType(ctx context.Context, req typedraft.Request) (draft typedraft.Draft, err error) {
	example := req.Example
	if example.Type, err = types.Find(types.Shipped(), "generic"); err != nil {
		return draft, err
	}
	if example.WithoutModel = false; example.File == nil && example.Document == "" {
		return n.gate.DraftType(ctx, fill.Document{Record: doc.First(example.From), Type: example.Type}, req.Description)
	}
	u, policyTypes, err := n.previewSource(ctx, &example)
	if err != nil {
		return draft, err
	}
	var draftErr error
	_, err = n.worker.ReadWithSchema(ctx, u, func(ctx context.Context, d reader.Document) doc.Result {
		unstored := standalone.Unstored(d, example.From)
		unstored.Detected, unstored.WithoutModel = slices.Concat(d.Detected, policyTypes), example.WithoutModel
		unstored.ProposedTypes = accessscope.OtherTypes(u.Record)
		draft, draftErr = n.gate.DraftType(ctx, unstored, req.Description)
		return d.Result
	})
	if err != nil {
		return draft, err
	}
	return draft, draftErr
}
