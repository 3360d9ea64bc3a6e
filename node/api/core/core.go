// Package core assembles a server with the routes that need only api.Ports: sign-in, documents, document types,
// models, status, cluster, backups, settings and the manual. Routes with other dependencies are passed in Ports.More.
package core

import (
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/backup"
	"github.com/recto-edge/recto/node/api/cluster"
	"github.com/recto-edge/recto/node/api/doctypes"
	"github.com/recto-edge/recto/node/api/documents"
	"github.com/recto-edge/recto/node/api/learning"
	"github.com/recto-edge/recto/node/api/manual"
	"github.com/recto-edge/recto/node/api/settings"
	"github.com/recto-edge/recto/node/api/status"
	"github.com/recto-edge/recto/node/api/users"
	"github.com/recto-edge/recto/node/auth"
)

// NewServer returns a server with the core routes, followed by those in ports.More.
func NewServer(cfg api.Config, a *auth.Auth, ports api.Ports) (*api.Server, error) {
	ports.More = slices.Concat(
		status.Routes(ports, cfg.Metrics),
		documents.Routes(a, ports),
		doctypes.CoreRoutes(ports),
		learning.CoreRoutes(ports),
		users.CoreRoutes(a, ports.Payments),
		cluster.Routes(ports),
		backup.Routes(ports),
		settings.Routes(),
		manual.Routes(),
		ports.More,
	)
	return api.New(cfg, a, ports)
}
