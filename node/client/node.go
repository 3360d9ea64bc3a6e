package client

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// Types gives all document types.
func (c *Client) Types(ctx context.Context) ([]doc.Type, error) {
	var out []doc.Type
	err := c.get(ctx, prefix+"/types", nil, &out)
	return out, err
}

// Type gives one document type.
func (c *Client) Type(ctx context.Context, name string) (doc.Type, error) {
	var out doc.Type
	err := c.get(ctx, prefix+"/types/"+segment(name), nil, &out)
	if len(out.Rules) == 0 { // the response lists them even then
		out.Rules = nil
	}
	if len(out.IdentifiedBy) == 0 {
		out.IdentifiedBy = nil
	}
	return out, err
}

// PutType adds or replaces a document type. If t has no rules or no deadline, the stored ones remain: remove them with
// [Client.PutTypeFile].
func (c *Client) PutType(ctx context.Context, t doc.Type) error {
	return c.send(ctx, http.MethodPut, prefix+"/types/"+segment(t.Name), t, nil)
}

// DeleteType removes a document type.
func (c *Client) DeleteType(ctx context.Context, name string) error {
	return c.call(ctx, request{method: http.MethodDelete, path: prefix + "/types/" + segment(name)}, nil)
}

// Status is what a node says about itself.
type Status struct {
	Node      string        `json:"node"` // id
	Name      string        `json:"name"`
	Cluster   string        `json:"cluster"`
	Standing  doc.NodeState `json:"standing,omitempty"` // in its cluster
	Version   string        `json:"version"`
	Commit    string        `json:"commit,omitempty"`
	StartedAt time.Time     `json:"started_at"`
	Ready     bool          `json:"ready"`
	Missing   []string      `json:"missing"` // parts that are not ready
	Engines   []Engine      `json:"engines"`
	Models    []string      `json:"models"` // name@sha256:…
	Limits    struct {
		MaxBytes  int64 `json:"max_bytes"`
		MaxPages  int   `json:"max_pages"`
		MaxPixels int64 `json:"max_pixels"`
	} `json:"limits"`

	Store string `json:"store,omitempty"` // where the node stores originals
}

// Engine is a part of a node with a life of its own.
type Engine struct {
	Name    string `json:"name"`
	Version string `json:"version,omitempty"`
	State   string `json:"state"` // ok, starting, down
	Detail  string `json:"detail,omitempty"`
}

// Status asks the node about itself.
func (c *Client) Status(ctx context.Context) (Status, error) {
	var out Status
	err := c.get(ctx, prefix+"/status", nil, &out)
	return out, err
}

// Overview gives counts of documents.
func (c *Client) Overview(ctx context.Context) (doc.Overview, error) {
	var out doc.Overview
	err := c.get(ctx, prefix+"/overview", nil, &out)
	return out, err
}

// Ready says what the node is missing; empty means it is ready. An error means
// that it does not answer at all. Of several members it asks the one that worked
// last.
func (c *Client) Ready(ctx context.Context) ([]string, error) {
	base := c.bases[c.at.Load()]
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, base.String()+"/readyz", nil)
	if err != nil {
		return nil, err
	}
	res, err := c.http.Do(req)
	if err != nil {
		return nil, unreachable(base.Host, err)
	}
	defer res.Body.Close()
	var out struct {
		Missing []string `json:"missing"`
	}
	if err := json.NewDecoder(io.LimitReader(res.Body, maxError)).Decode(&out); err != nil {
		return nil, doc.Errorf(doc.Internal, "the server responded with %s and does not appear to be a Recto node", res.Status)
	}
	return out.Missing, nil
}

// Setup makes the first admin with the one-time token that the node printed.
func (c *Client) Setup(ctx context.Context, token, name, password string) error {
	in := struct {
		Token    string `json:"token"`
		Name     string `json:"name"`
		Password string `json:"password"`
	}{token, name, password}
	res := struct{}{}
	return c.send(ctx, http.MethodPost, prefix+"/setup", in, &res)
}

// Identity is who the key belongs to.
type Identity struct {
	Kind        string   `json:"kind"`
	Name        string   `json:"name"`
	Role        string   `json:"role"`
	Permissions []string `json:"permissions"`
}

// Me says who this client is to the node.
func (c *Client) Me(ctx context.Context) (Identity, error) {
	var out Identity
	err := c.get(ctx, prefix+"/me", nil, &out)
	return out, err
}

// Key is an API key, without its secret.
type Key struct {
	ID        string     `json:"id"`
	Name      string     `json:"name"`
	Role      string     `json:"role"`
	CreatedAt time.Time  `json:"created_at"`
	CreatedBy string     `json:"created_by"`
	ExpiresAt *time.Time `json:"expires_at,omitempty"`
	UsedAt    *time.Time `json:"used_at,omitempty"`
	// Sees is which documents its holder sees; nil: all.
	Sees *accessscope.Scope `json:"sees,omitempty"`
	// Service is true for the key of a device or service, which has no owner.
	Service bool `json:"service,omitempty"`
	// Owner is the user whose present rights limit the key, if any. LimitedTo is the role that the key then acts in, if it
	// differs from Role. Suspended is true while the owner has none of the key's rights.
	LimitedTo string `json:"limited_to,omitempty"`
	Owner     string `json:"owner,omitempty"`
	Suspended bool   `json:"suspended,omitempty"`
}

// Keys gives all API keys.
func (c *Client) Keys(ctx context.Context) ([]Key, error) {
	var out []Key
	err := c.get(ctx, prefix+"/api-keys", nil, &out)
	return out, err
}

// CreateKey makes an API key and gives the only copy of its secret. A zero
// expires means never.
func (c *Client) CreateKey(ctx context.Context, name, role string, expires time.Time) (Key, string, error) {
	out, err := c.NewKey(ctx, KeyRequest{Name: name, Role: role, Expires: expires})
	return out.Key, out.Secret, err
}

// KeyRequest asks for an API key.
type KeyRequest struct {
	Name, Role string
	Expires    time.Time         // zero: never
	From       []string          // of a station: its addresses, from which mail needs no password
	Sees       accessscope.Scope // which documents its holder sees; the zero value: all
	Service    bool              // the key has no owner
}

// NewKey is an API key with the only copy of its secrets.
type NewKey struct {
	Key    Key    `json:"key"`
	Secret string `json:"secret"`
	// Login and Password are what a station types into a device.
	Login    string `json:"login,omitempty"`
	Password string `json:"password,omitempty"`
}

// NewKey makes an API key.
func (c *Client) NewKey(ctx context.Context, r KeyRequest) (out NewKey, err error) {
	in := struct {
		Name      string             `json:"name"`
		Role      string             `json:"role"`
		ExpiresAt *time.Time         `json:"expires_at,omitempty"`
		From      []string           `json:"from,omitempty"`
		Sees      *accessscope.Scope `json:"sees,omitempty"`
		Service   bool               `json:"service,omitempty"`
	}{Name: r.Name, Role: r.Role, From: r.From, Service: r.Service}
	if r.Sees.IsRestricted() {
		in.Sees = &r.Sees
	}
	if !r.Expires.IsZero() {
		in.ExpiresAt = &r.Expires
	}
	err = c.send(ctx, http.MethodPost, prefix+"/api-keys", in, &out)
	return out, err
}

// SetKeyScope sets which documents the holder of an API key sees; the zero value: all.
func (c *Client) SetKeyScope(ctx context.Context, id string, s accessscope.Scope) error {
	return c.send(ctx, http.MethodPut, prefix+"/api-keys/"+segment(id)+"/scope", s, nil)
}

// KeyPolicy holds the cluster's settings for what API keys may do within their roles.
type KeyPolicy struct {
	StationExtract bool `json:"station_extract"` // the role station may extract files with a schema
}

// KeyPolicy returns the policy for API keys.
func (c *Client) KeyPolicy(ctx context.Context) (KeyPolicy, error) {
	var out KeyPolicy
	err := c.get(ctx, prefix+"/api-keys/policy", nil, &out)
	return out, err
}

// SetKeyPolicy replaces the policy for API keys.
func (c *Client) SetKeyPolicy(ctx context.Context, policy KeyPolicy) error {
	return c.send(ctx, http.MethodPut, prefix+"/api-keys/policy", policy, nil)
}

// DeleteKey removes an API key.
func (c *Client) DeleteKey(ctx context.Context, id string) error {
	return c.call(ctx, request{method: http.MethodDelete, path: prefix + "/api-keys/" + segment(id)}, nil)
}
