package api

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// connections returns the status of the node's connections to other systems. A caller who may see only some
// documents gets an empty list, because the status counts and names documents of all types.
func (c *call) connections() []doc.Connection {
	if c.s.ports.Connections == nil || c.limited() {
		return []doc.Connection{}
	}
	return c.s.ports.Connections()
}

// ConnectionView converts a connection's status to its UI view model.
func ConnectionView(c doc.Connection) ui.Connection {
	out := ui.Connection{Kind: c.Kind, Name: c.Name, Member: c.Member, At: c.At, State: string(c.State)}
	if c.Since != nil {
		out.Since = *c.Since
	}
	if c.Cause != nil {
		out.Why = c.Cause.Error()
	}
	if c.Waits != nil {
		out.Waits, out.Of = int(c.Waits.Count), c.Waits.Of
	}
	return out
}

// Connections returns the status of all connections to other systems, or none if the caller's access scope is limited.
func (r *Request) Connections() []doc.Connection { return r.c.connections() }
