package client

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

const batchesPath = prefix + "/export/batches"

// PreviewBatch returns what CreateBatch would export for the same arguments, and changes nothing.
func (c *Client) PreviewBatch(ctx context.Context, q doc.Query, req accounting.BatchRequest) (accounting.BatchPreview, error) {
	var out accounting.BatchPreview
	err := c.postSelection(ctx, request{path: batchesPath + "/preview", again: true}, q, req, &out)
	return out, err
}

// CreateBatch stores a numbered export batch of the documents that match q, whose State must be empty. Their type is
// q.Type, or else that of the template, or else invoice. If there is nothing to export, the error has the detail
// accounting.DetailEmptyBatch. After an Unavailable error the batch may exist: check Batches.
// Like Export, it uses only the dates of Since and Until.
func (c *Client) CreateBatch(ctx context.Context, q doc.Query, req accounting.BatchRequest) (accounting.BatchDetails, error) {
	var out accounting.BatchDetails
	err := c.postSelection(ctx, request{path: batchesPath}, q, req, &out)
	return out, err
}

// Batches returns all export batches, newest first.
func (c *Client) Batches(ctx context.Context) ([]accounting.Batch, error) {
	var out []accounting.Batch
	err := c.get(ctx, batchesPath, nil, &out)
	return out, err
}

// Batch returns an export batch with its documents and warnings.
func (c *Client) Batch(ctx context.Context, number int) (accounting.BatchDetails, error) {
	var out accounting.BatchDetails
	err := c.get(ctx, batchesPath+"/"+strconv.Itoa(number), nil, &out)
	return out, err
}

// BatchFile returns the file of an export batch, always with the same bytes. The caller must close it. The error is
// NotFound once a document in the batch has been erased.
func (c *Client) BatchFile(ctx context.Context, number int) (io.ReadCloser, error) {
	res, err := c.open(ctx, request{method: http.MethodGet, path: batchesPath + "/" + strconv.Itoa(number) + "/file"})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

// ExportMarks returns the export batches that contain a document, oldest first.
func (c *Client) ExportMarks(ctx context.Context, id doc.ID) ([]accounting.ExportMark, error) {
	var out []accounting.ExportMark
	err := c.get(ctx, documents+"/"+segment(string(id))+"/exports", nil, &out)
	return out, err
}

// Faults checks the next stored documents for wrong amounts. after is empty at first, and then the Next of the previous
// page, until that is empty.
func (c *Client) Faults(ctx context.Context, after string) (accounting.FaultPage, error) {
	var out accounting.FaultPage
	query := url.Values{}
	if after != "" {
		query.Set("after", after)
	}
	err := c.get(ctx, prefix+"/export/faults", query, &out)
	return out, err
}

// DatevOmissions returns the invoices that Datev leaves out for the same selection and settings.
func (c *Client) DatevOmissions(ctx context.Context, req doc.Export, settings doc.Datev) ([]accounting.Omission, error) {
	var out []accounting.Omission
	r := request{path: prefix + "/export/datev/omissions", query: exportQuery(doc.Export{All: req.All}), again: true}
	err := c.postSelection(ctx, r, req.Query, settings, &out)
	return out, err
}

// postSelection sends r as a POST request with the filters of q and the JSON body in, and decodes the response
// into out.
func (c *Client) postSelection(ctx context.Context, r request, q doc.Query, in, out any) error {
	raw, err := json.Marshal(in)
	if err != nil {
		return fmt.Errorf("encode request: %w", err)
	}
	q.Order = ""
	query := exportQuery(doc.Export{Query: q})
	maps.Copy(query, r.query)
	r.method, r.query = http.MethodPost, query
	r.body, r.size, r.media = func() io.Reader { return bytes.NewReader(raw) }, int64(len(raw)), "application/json"
	return c.call(ctx, r, out)
}
