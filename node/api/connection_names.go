package api

import (
	"cmp"

	"github.com/recto-edge/recto/node/store/setting"
)

// connectionNameKind is the kind under which the display names of connections and models are stored. It is part of the
// data format. The key is the identifier that was derived from the display name, so an entry suits any connection with
// that identifier, and need not be deleted with a connection.
const connectionNameKind = "connection_name"

// connectionName returns the display name of the connection or model with the identifier id, or id if there is none.
func (c *call) connectionName(id string) string {
	if c.s.ports.Settings == nil {
		return id
	}
	name, _ := setting.New[string](c.s.ports.Settings, connectionNameKind, id).Lookup()
	return cmp.Or(name, id)
}

// ConnectionName returns the display name of the connection or model with the identifier id, or id if there is none.
func (r *Request) ConnectionName(id string) string { return r.c.connectionName(id) }

// SaveConnectionName stores the display name from which the identifier id was derived. A failure is only logged, because
// the connection works without a display name.
func (r *Request) SaveConnectionName(id, name string) {
	if r.c.s.ports.Settings == nil || name == "" || name == id {
		return
	}
	if err := setting.New[string](r.c.s.ports.Settings, connectionNameKind, id).Overwrite(r.Context(), name); err != nil {
		r.c.s.cfg.Logger.Warn("cannot store the display name of a connection", "name", id, "error", err)
	}
}
