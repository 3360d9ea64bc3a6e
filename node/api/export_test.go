package api

import (
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// NewServer is core.NewServer. Package core imports this package, so only an external test file can assign it.
var NewServer func(Config, *auth.Auth, Ports) (*Server, error)

const (
	prefix   = Prefix
	tarMedia = "application/x-tar"
)

// The JSON responses of the core routes, as a client decodes them.
type (
	Health struct {
		Status  string   `json:"status"`
		Missing []string `json:"missing"`
	}
	Identity struct {
		Kind        auth.Kind         `json:"kind"`
		Name        string            `json:"name"`
		Role        auth.Role         `json:"role"`
		Permissions []auth.Permission `json:"permissions"`
		Expires     *time.Time        `json:"expires"`
	}
	NewKey struct {
		Key    auth.Key `json:"key"`
		Secret string   `json:"secret"`
	}
	Standing struct {
		ID       doc.ID     `json:"id"`
		Revision uint64     `json:"revision"`
		State    doc.State  `json:"state"`
		Reason   *doc.Error `json:"reason"`
	}
)
