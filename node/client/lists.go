package client

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
)

const listsPath = "/api/v1/lists"

// ReferenceLists returns the reference lists that the caller may see.
func (c *Client) ReferenceLists(ctx context.Context) ([]reflist.Info, error) {
	var out reflist.Infos
	err := c.get(ctx, listsPath, nil, &out)
	return out.Lists, err
}

// ReferenceList returns up to limit entries of a list, after the first offset entries. limit is at most 1000.
func (c *Client) ReferenceList(ctx context.Context, name string, offset, limit int) (reflist.Entries, error) {
	var out reflist.Entries
	err := c.get(ctx, listsPath+"/"+segment(name), url.Values{"offset": {strconv.Itoa(offset)}, "limit": {strconv.Itoa(limit)}}, &out)
	return out, err
}

// ImportReferenceList creates or replaces a list with the table in r, which has size bytes.
func (c *Client) ImportReferenceList(ctx context.Context, name string, r io.Reader, size int64, o reflist.ImportOptions) (reflist.Import, error) {
	query := url.Values{"dry_run": {strconv.FormatBool(o.DryRun)}}
	for parameter, value := range map[string]string{"name": o.File, "key_column": o.Key, "encoding": o.Encoding, "column_formats": o.Formats.String()} {
		if value != "" {
			query.Set(parameter, value)
		}
	}
	if o.Force {
		query.Set("force", "true")
	}
	var out reflist.Import
	err := c.call(ctx, request{
		method: http.MethodPut, path: listsPath + "/" + segment(name), query: query,
		body: func() io.Reader { return r }, once: true, size: size, media: "application/octet-stream",
	}, &out)
	return out, err
}

// SetReferenceListAccess makes a list visible to the access scopes that have one of the named types. Without names, those are
// the types whose rules use the list.
func (c *Client) SetReferenceListAccess(ctx context.Context, name string, typeNames []string) error {
	return c.send(ctx, http.MethodPut, listsPath+"/"+segment(name)+"/access", reflist.Access{VisibleTo: append([]string{}, typeNames...)}, nil)
}

// DeleteReferenceList permanently deletes a list. Unless force is set, a list that rules use is refused.
func (c *Client) DeleteReferenceList(ctx context.Context, name string, force bool) error {
	query := url.Values{"force": {strconv.FormatBool(force)}}
	return c.call(ctx, request{method: http.MethodDelete, path: listsPath + "/" + segment(name), query: query}, nil)
}

// NearestEntries returns the entries of reference lists that are nearest to the unknown keys of a waiting document.
func (c *Client) NearestEntries(ctx context.Context, id doc.ID) ([]reflist.Suggestion, error) {
	var out reflist.Suggestions
	err := c.get(ctx, "/api/v1/documents/"+segment(string(id))+"/nearest-entries", nil, &out)
	return out.Suggestions, err
}
