package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
)

// TypeLoss is a field or column whose stored values an edit of the type does not keep.
type TypeLoss struct {
	Path  string `json:"path"` // the former name, such as "carrier" or "items.quantity"
	Title string `json:"title"`
	// IsRemoved is false if the field remains, but its new format may change the values or be unable to hold them.
	IsRemoved bool `json:"removed"`
	Documents int  `json:"documents"`
	Approved  int  `json:"approved"` // the part of Documents that reviewers have approved
	// Candidates lists the added fields or columns to which the removed one may have been renamed.
	Candidates []RenameCandidate `json:"candidates,omitempty"`
}

// RenameCandidate is an added field or column.
type RenameCandidate struct {
	Name  string `json:"name"`
	Title string `json:"title"`
}

// TypeCheck is the result of [Client.CheckType].
type TypeCheck struct {
	Type   doc.Type   `json:"type"` // the definition for [Client.PutType], in which renamed fields keep their values
	Losses []TypeLoss `json:"losses,omitempty"`
}

// TypeUpdate describes the documents that an earlier definition of a type has read.
type TypeUpdate struct {
	Documents int `json:"documents"`
	Approved  int `json:"approved"` // the part of Documents that reviewers have approved
	// Requests and Micros, in millionths of Currency, estimate the LLM usage.
	Requests   int        `json:"requests"`
	Micros     int64      `json:"micros"`
	Currency   string     `json:"currency,omitempty"`
	IsRunning  bool       `json:"running"`     // documents are still being queued
	InProgress int        `json:"in_progress"` // documents that are being read, which Documents excludes
	Losses     []TypeLoss `json:"losses,omitempty"`
}

// CheckType returns the values that stored documents would lose if t replaced the type of its name. It saves nothing.
// renamed, which may be nil, maps a [TypeLoss.Path] to a [RenameCandidate.Name].
func (c *Client) CheckType(ctx context.Context, t doc.Type, renamed map[string]string) (out TypeCheck, err error) {
	in := struct {
		Type    doc.Type          `json:"type"`
		Renamed map[string]string `json:"renamed,omitempty"`
	}{t, renamed}
	err = c.send(ctx, http.MethodPost, ofType(t.Name, "/check"), in, &out)
	return out, err
}

// EstimateTypeUpdate returns what [Client.StartTypeUpdate] would do, and the progress of a running update.
func (c *Client) EstimateTypeUpdate(ctx context.Context, typeName string) (out TypeUpdate, err error) {
	err = c.get(ctx, ofType(typeName, "/update"), nil, &out)
	return out, err
}

// StartTypeUpdate applies the current definition of a type to its stored documents, in the background. Unless discard is
// set, it returns a Conflict error if documents have values of removed fields or columns.
func (c *Client) StartTypeUpdate(ctx context.Context, typeName string, discard bool) (out TypeUpdate, err error) {
	query := url.Values{"discard": {strconv.FormatBool(discard)}}
	err = c.call(ctx, request{method: http.MethodPost, path: ofType(typeName, "/update"), query: query}, &out)
	return out, err
}
