package client

import (
	"context"
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/doc"
)

// Review says what is right on a document and gives the new revision. Conflict
// when correction.Revision is not the newest any more.
func (c *Client) Review(ctx context.Context, id doc.ID, correction doc.Correction) (doc.Record, error) {
	var out doc.Record
	err := c.send(ctx, http.MethodPost, documents+"/"+segment(string(id))+"/review", correction, &out)
	return out, err
}

// Reopen returns a document to review with its corrections, and keeps it there until somebody approves it. revision is
// the revision that the caller saw, or 0 for any.
func (c *Client) Reopen(ctx context.Context, id doc.ID, revision uint64) (doc.Record, error) {
	var out doc.Record
	err := c.send(ctx, http.MethodPost, documents+"/"+segment(string(id))+"/reopen", map[string]uint64{"revision": revision}, &out)
	return out, err
}

// Undo undoes the last decision about a document. revision is the revision that the caller saw, or 0 for any. A repeated
// call changes nothing: to undo a further decision, pass the revision that Undo has returned.
func (c *Client) Undo(ctx context.Context, id doc.ID, revision uint64) (doc.Record, error) {
	var out doc.Record
	err := c.send(ctx, http.MethodPost, documents+"/"+segment(string(id))+"/undo", map[string]uint64{"revision": revision}, &out)
	return out, err
}

// Erase removes a document for good and gives the tombstone that stays. While some of the
// document's data remains, as in a bucket with object lock, the tombstone's Reason says what and until when.
// If other documents contain its pages, Erase fails with doc.DetailRelatedDocuments: use EraseWithChoice.
func (c *Client) Erase(ctx context.Context, id doc.ID) (doc.Record, error) {
	var out doc.Record
	err := c.call(ctx, request{method: http.MethodDelete, path: documents + "/" + segment(string(id))}, &out)
	return out, err
}

// EraseWithChoice is like Erase, and keeps or erases the other documents that contain its pages. The tombstone's
// SharesPagesWith lists those that remain.
func (c *Client) EraseWithChoice(ctx context.Context, id doc.ID, related doc.RelatedChoice) (doc.Record, error) {
	var out doc.Record
	query := url.Values{"related": {string(related)}}
	err := c.call(ctx, request{method: http.MethodDelete, path: documents + "/" + segment(string(id)), query: query}, &out)
	return out, err
}

// EraseAfterPreview keeps the related documents, but the tombstone does not list the related documents, which PreviewErasure has
// returned. Use it to erase many parts of one file.
func (c *Client) EraseAfterPreview(ctx context.Context, id doc.ID) (doc.Record, error) {
	var out doc.Record
	query := url.Values{"related": {string(doc.KeepRelated)}, "list_related": {"false"}}
	err := c.call(ctx, request{method: http.MethodDelete, path: documents + "/" + segment(string(id)), query: query}, &out)
	return out, err
}

// PreviewErasure returns the other documents that contain pages of a document, and whether each can be erased. It
// changes nothing.
func (c *Client) PreviewErasure(ctx context.Context, id doc.ID) (doc.ErasurePreview, error) {
	var out doc.ErasurePreview
	err := c.get(ctx, documents+"/"+segment(string(id))+"/erasure", nil, &out)
	return out, err
}

// Compare reads a document with several models: digests, "live", "shipped" or
// "rules". Nothing of it is kept.
func (c *Client) Compare(ctx context.Context, id doc.ID, models []string) (doc.Comparison, error) {
	in := struct {
		Models []string `json:"models"`
	}{models}
	var out doc.Comparison
	err := c.send(ctx, http.MethodPost, documents+"/"+segment(string(id))+"/compare", in, &out)
	return out, err
}

// FreeArea lets the text vary in an area of a document's layout. area is the ID of a doc.TextArea that a hold or a
// layout reason of the document offers. Errors: Invalid if the document offers no such area.
func (c *Client) FreeArea(ctx context.Context, id doc.ID, area string) (doc.FreeArea, error) {
	var out doc.FreeArea
	err := c.send(ctx, http.MethodPost, documents+"/"+segment(string(id))+"/free-areas", map[string]string{"area": area}, &out)
	return out, err
}

// UnfreeArea undoes FreeArea. id is any document of the layout. Errors: NotFound if the area is not free.
func (c *Client) UnfreeArea(ctx context.Context, id doc.ID, area string) error {
	return c.call(ctx, request{method: http.MethodDelete, path: documents + "/" + segment(string(id)) + "/free-areas/" + segment(area)}, nil)
}

// LayoutAreas holds the areas of one learned layout.
type LayoutAreas struct {
	// ID is a document of the layout, and Name is its file name.
	ID   doc.ID `json:"id"`
	Name string `json:"name"`
	// Free lists the areas in which text may vary, and Changing the others that caused the most requests and reviews.
	Free     []doc.FreeArea     `json:"free_areas"`
	Changing []doc.ChangingArea `json:"changing_areas"`
}

// LayoutAreas returns the areas of each layout that a document type has learned.
func (c *Client) LayoutAreas(ctx context.Context, typeName string) ([]LayoutAreas, error) {
	var out struct {
		Layouts []LayoutAreas `json:"layouts"`
	}
	err := c.get(ctx, ofType(typeName, "/layouts"), nil, &out)
	return out.Layouts, err
}

func ofType(name, rest string) string { return prefix + "/types/" + segment(name) + rest }

// Models gives the models of a type and what the background training does.
func (c *Client) Models(ctx context.Context, typeName string) (doc.ModelList, error) {
	var out doc.ModelList
	err := c.get(ctx, ofType(typeName, "/models"), nil, &out)
	return out, err
}

// Train asks for a training in the background.
func (c *Client) Train(ctx context.Context, typeName string) (doc.ModelList, error) {
	var out doc.ModelList
	err := c.call(ctx, request{method: http.MethodPost, path: ofType(typeName, "/train")}, &out)
	return out, err
}

// Activate makes a model the live one: its digest, the beginning of it, or
// "shipped".
func (c *Client) Activate(ctx context.Context, typeName, model string) (doc.ModelList, error) {
	var out doc.ModelList
	err := c.call(ctx, request{method: http.MethodPost, path: ofType(typeName, "/models/"+segment(model)+"/activate")}, &out)
	return out, err
}

// Targets gives what is asked of accepted values, and the promises that follow.
func (c *Client) Targets(ctx context.Context, typeName string) (doc.TargetReport, error) {
	var out doc.TargetReport
	err := c.get(ctx, ofType(typeName, "/targets"), nil, &out)
	return out, err
}

// SetReviewMode sets which documents of a type wait for review, and keeps the type's accuracy targets.
func (c *Client) SetReviewMode(ctx context.Context, typeName string, mode doc.ReviewMode) (doc.TargetReport, error) {
	var out doc.TargetReport
	err := c.send(ctx, http.MethodPut, ofType(typeName, "/targets"), map[string]doc.ReviewMode{"review": mode}, &out)
	return out, err
}

// TargetCurve returns what other accuracy targets and review modes would have done to the recent documents of a type.
func (c *Client) TargetCurve(ctx context.Context, typeName string) (doc.TargetCurve, error) {
	var out doc.TargetCurve
	err := c.get(ctx, ofType(typeName, "/targets/curve"), nil, &out)
	return out, err
}

// PutTargets says how many of the accepted values may be wrong.
func (c *Client) PutTargets(ctx context.Context, typeName string, t doc.Targets) (doc.TargetReport, error) {
	var out doc.TargetReport
	err := c.send(ctx, http.MethodPut, ofType(typeName, "/targets"), t, &out)
	return out, err
}
