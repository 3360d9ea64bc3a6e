package client

import (
	"context"
	"net/http"

	"github.com/recto-edge/recto/node/doc"
)

// EditOptions makes an edit of pages conditional and repeatable.
type EditOptions struct {
	// Revision is the revision of the document that the caller has seen. If it is 0, any revision is edited.
	Revision uint64 `json:"revision,omitempty"`
	// Once is an idempotency key. A repeated request with the same key changes nothing.
	Once string `json:"once,omitempty"`
}

// EditPages arranges the pages of the document id, and of any documents in [doc.SplitDocument.From], into parts. omit
// lists the pages with content to drop. It returns the queued revision of id, whose children are the new documents once
// it has been processed. If the edit fails then, the result has the warning page_edit_failed instead.
func (c *Client) EditPages(ctx context.Context, id doc.ID, parts []doc.SplitDocument, omit []doc.PageRef, o EditOptions) (doc.Record, error) {
	return c.postEdit(ctx, id, "/split", struct {
		EditOptions
		Documents []doc.SplitDocument `json:"documents"`
		Omit      []doc.PageRef       `json:"omit,omitempty"`
	}{o, parts, omit})
}

// Join makes one document from the pages of the document id and of the documents with. An empty order appends them. It
// returns what [Client.EditPages] does.
func (c *Client) Join(ctx context.Context, id doc.ID, with []doc.ID, order doc.JoinOrder, o EditOptions) (doc.Record, error) {
	return c.postEdit(ctx, id, "/join", struct {
		EditOptions
		With  []doc.ID      `json:"with"`
		Order doc.JoinOrder `json:"order,omitempty"`
	}{o, with, order})
}

// UndoPageEdit reverts the last edit of pages. id is the edited document, a document that the edit made, or one that it
// replaced. It returns the queued revision of the edited document.
func (c *Client) UndoPageEdit(ctx context.Context, id doc.ID, o EditOptions) (doc.Record, error) {
	return c.postEdit(ctx, id, "/split", struct {
		EditOptions
		Undo bool `json:"undo"`
	}{o, true})
}

func (c *Client) postEdit(ctx context.Context, id doc.ID, path string, body any) (doc.Record, error) {
	var out doc.Record
	err := c.send(ctx, http.MethodPost, documents+"/"+segment(string(id))+path, body, &out)
	return out, err
}
