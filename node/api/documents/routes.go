// Package documents serves the API routes that upload, list, download, correct and erase documents, and the
// overview, list and document pages.
package documents

import (
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
)

// server holds the services that the handlers of Routes call.
type server struct {
	auth  *auth.Auth
	ports api.Ports
}

// Routes returns the API routes and pages for documents.
func Routes(a *auth.Auth, ports api.Ports) []api.Route {
	s := &server{auth: a, ports: ports}
	return slices.Concat(s.documentRoutes(), s.reviewRoutes(), s.documentPages())
}
