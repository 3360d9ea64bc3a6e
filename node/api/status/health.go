package status

import (
	"bytes"
	"net/http"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
)

func (s *server) healthRoutes() []api.Route {
	rs := []api.Route{
		{Method: "GET", Path: "/healthz", Perm: auth.Public, Handle: s.healthz, Summary: "Check that the node is alive", Answer: Health{}},
		{
			Method: "GET", Path: "/readyz", Perm: auth.Public, Handle: s.readyz, Summary: "Check that the node is ready", Answer: Health{},
			OtherResponses: []openapi.Response{{Status: fiber.StatusServiceUnavailable, About: "The node is not ready.", Body: Health{}}},
		},
	}
	if s.ports.Health != nil {
		rs = append(rs, api.Route{
			Method: "GET", Path: api.Prefix + "/health", Perm: auth.StatusRead, Summary: "Get the results of the health checks", Answer: HealthReport{},
			Handle: func(c *api.Request) error { return c.JSON(s.ports.Health()) },
		})
	}
	if s.metricsHandler != nil {
		rs = append(rs, api.Route{
			Method: "GET", Path: "/metrics", Perm: auth.StatusRead, Handle: s.metrics(), Summary: "Get Prometheus metrics", Media: "text/plain",
		})
	}
	return rs
}

// HealthReport is the response of /api/v1/health. It gives the OpenAPI schema a name that no other report has.
type HealthReport health.Report

// Health is the answer of /healthz and /readyz.
type Health struct {
	Status  string   `json:"status"` // ok, not ready, or why others are to be asked instead: draining, leaving, removed
	Missing []string `json:"missing,omitempty"`
	Paused  string   `json:"paused,omitempty"` // why a ready node processes no documents for now
}

func (s *server) healthz(c *api.Request) error { return c.JSON(Health{Status: "ok"}) }

// readyz tells a load balancer whether to send anybody here: not to a member that
// has no part in the cluster's work any more, even while it still answers.
func (s *server) readyz(c *api.Request) error {
	if s.ports.Member != nil {
		switch standing := s.ports.Member.Standing(); standing {
		case doc.MemberDraining, doc.MemberLeaving, doc.MemberRemoved:
			h := Health{Status: string(standing), Missing: append([]string{"this node is " + string(standing)}, s.ports.Status.Missing()...)}
			c.SetStatus(fiber.StatusServiceUnavailable)
			return c.JSON(h)
		}
	}
	if missing := s.ports.Status.Missing(); len(missing) > 0 {
		c.SetStatus(fiber.StatusServiceUnavailable)
		return c.JSON(Health{Status: "not ready", Missing: missing})
	}
	return c.JSON(Health{Status: "ok", Paused: s.ports.Status.Paused()})
}

// metrics asks the node's handler, which speaks net/http. It gets the headers
// that decide the form of its answer, and no body.
func (s *server) metrics() func(*api.Request) error {
	return func(c *api.Request) error {
		req, err := http.NewRequestWithContext(c.Context(), http.MethodGet, "/metrics", nil)
		if err != nil {
			return err
		}
		req.Header.Set(fiber.HeaderAccept, c.Header(fiber.HeaderAccept))
		out := &collected{header: http.Header{}, status: http.StatusOK}
		s.metricsHandler.ServeHTTP(out, req)
		c.SetStatus(out.status)
		return c.Send(out.header.Get(fiber.HeaderContentType), out.body.Bytes())
	}
}

// collected is an http.ResponseWriter that keeps the answer.
type collected struct {
	header http.Header
	status int
	body   bytes.Buffer
}

// Header implements http.ResponseWriter.
func (w *collected) Header() http.Header { return w.header }

// WriteHeader implements http.ResponseWriter.
func (w *collected) WriteHeader(status int) { w.status = status }

// Write implements http.ResponseWriter.
func (w *collected) Write(p []byte) (int, error) { return w.body.Write(p) }
