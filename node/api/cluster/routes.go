// Package cluster serves the API routes and pages that list, add, drain and remove the nodes of a cluster.
package cluster

import (
	"slices"

	"github.com/recto-edge/recto/node/api"
)

// server holds the services that the handlers of Routes call.
type server struct {
	ports api.Ports
}

// Routes returns the API routes and pages of the cluster, or none if ports.Cluster is nil.
func Routes(ports api.Ports) []api.Route {
	s := &server{ports: ports}
	return slices.Concat(s.clusterRoutes(), s.clusterPages())
}
