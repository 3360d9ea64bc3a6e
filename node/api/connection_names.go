package api

import "context"

// ConnectionNames stores the display names of connections and models by identifier.
type ConnectionNames interface {
	// Lookup returns the display name of id, or id if there is none.
	Lookup(id string) string
	Save(ctx context.Context, id, name string) error
}

func (c *call) connectionName(id string) string {
	if c.s.ports.ConnectionNames == nil {
		return id
	}
	return c.s.ports.ConnectionNames.Lookup(id)
}

// ConnectionName returns the display name of the connection or model with the identifier id, or id if there is none.
func (r *Request) ConnectionName(id string) string { return r.c.connectionName(id) }

// SaveConnectionName stores the display name from which the identifier id was derived. A failure is only logged, because
// the connection works without a display name.
func (r *Request) SaveConnectionName(id, name string) {
	if r.c.s.ports.ConnectionNames == nil || name == "" || name == id {
		return
	}
	if err := r.c.s.ports.ConnectionNames.Save(r.Context(), id, name); err != nil {
		r.c.s.cfg.Logger.Warn("cannot store the display name of a connection", "name", id, "error", err)
	}
}
