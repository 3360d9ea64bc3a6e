package cluster

import (
	"strconv"
	"strings"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// How long what lets a machine in may hold.
const (
	defaultTokenTTL = time.Hour
	maxTokenTTL     = 7 * 24 * time.Hour
)

// clusterRoutes returns the API routes that show and manage the cluster's nodes. It returns nil if there is no
// cluster service.
func (s *server) clusterRoutes() []api.Route {
	if s.ports.Cluster == nil {
		return nil
	}
	const base = api.Prefix + "/cluster"
	return []api.Route{
		{Method: "GET", Path: base, Perm: auth.StatusRead, Handle: s.cluster, Summary: "Get the cluster status", Answer: doc.ClusterView{}},
		{
			Method: "POST", Path: base + "/tokens", Perm: auth.Members, Action: "member.invite", Handle: s.createToken, Status: fiber.StatusCreated,
			Summary: "Create a join token", Body: TokenRequest{}, NoBody: true, Answer: doc.JoinToken{},
		},
		{
			Method: "POST", Path: base + "/nodes/:member/drain", Perm: auth.Members, Action: "member.drain", Handle: s.drain, Status: fiber.StatusNoContent,
			Summary: "Start or stop draining a node", Body: DrainRequest{},
		},
		{
			Method: "DELETE", Path: base + "/nodes/:member", Perm: auth.Members, Action: "member.remove", Handle: s.removeMember, Status: fiber.StatusAccepted,
			Summary: "Remove a node from the cluster",
			Query:   []api.Query{{Name: "force", About: "If true, data that only this node holds is given up. Allowed only for a node that is down.", Schema: openapi3.NewBoolSchema()}},
		},
		{Method: "POST", Path: base + "/finalise", Perm: auth.Members, Action: "cluster.finalise", Handle: s.finalise, Status: fiber.StatusNoContent, Summary: "Finalise a cluster upgrade"},
	}
}

// The bodies of cluster routes.
type (
	// TokenRequest is the request body that creates a join token, with which a new node joins the cluster. TTL is
	// how long the token is valid.
	TokenRequest struct {
		TTL string `json:"ttl,omitempty"` // 30m, 2h; default 1h, at most 168h
	}
	// DrainRequest is the request body that starts or stops draining a node. A draining node accepts no new work.
	DrainRequest struct {
		On *bool `json:"on"` // required; true starts draining, false makes the node accept work again
	}
)

// view returns the cluster's current status. Nil lists are replaced by empty ones, so that they are not encoded as
// JSON null.
func (s *server) view(c *api.Request) (doc.ClusterView, error) {
	v, err := s.ports.Cluster.View(c.Context())
	if err != nil {
		return v, err
	}
	v.Members, v.Steps, v.Alarms = orEmpty(v.Members), orEmpty(v.Steps), orEmpty(v.Alarms)
	for i := range v.Members {
		m := &v.Members[i]
		m.Missing, m.Skills = orEmpty(m.Missing), orEmpty(m.Skills)
	}
	return v, nil
}

// orEmpty returns list, or an empty slice if list is nil.
func orEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}

// cluster responds with the cluster's status as JSON.
func (s *server) cluster(c *api.Request) error {
	v, err := s.view(c)
	if err != nil {
		return err
	}
	return c.JSON(v)
}

// member returns the cluster node identified by the URL path parameter "member". The parameter holds a node's name
// or ID.
func (s *server) member(c *api.Request) (doc.Node, error) {
	name, err := c.Param("member")
	if err != nil {
		return doc.Node{}, err
	}
	v, err := s.view(c)
	if err != nil {
		return doc.Node{}, err
	}
	node, err := findMember(v.Members, name)
	c.SetAuditSubject(node.Name)
	return node, err
}

// findMember returns the cluster node whose ID or name equals name. A match by ID wins. Names are compared
// ignoring case, and a current node wins over a removed one. It returns an error if no node or several nodes
// match.
func findMember(members []doc.Node, name string) (doc.Node, error) {
	var here, gone []doc.Node
	var names []string
	for _, m := range members {
		switch {
		case m.ID == name:
			return m, nil
		case m.State == doc.MemberRemoved:
			if strings.EqualFold(m.Name, name) {
				gone = append(gone, m)
			}
			continue
		case strings.EqualFold(m.Name, name):
			here = append(here, m)
		}
		names = append(names, m.Name)
	}
	if len(here) == 0 {
		here = gone
	}
	switch len(here) {
	case 0:
		return doc.Node{}, doc.Errorf(doc.NotFound, "there is no node %q; the nodes are %s", name, strings.Join(names, ", "))
	case 1:
		return here[0], nil
	}
	return doc.Node{}, doc.Errorf(doc.Conflict, "%d nodes are named %s: use the node ID instead, %s or %s", len(here), name, here[0].ID, here[1].ID)
}

// createToken creates a token with which a new node can join the cluster, and responds with it as JSON.
func (s *server) createToken(c *api.Request) error {
	ttl, err := tokenTTL(c.Input().(*TokenRequest).TTL)
	if err != nil {
		return err
	}
	t, err := s.ports.Cluster.Token(c.Context(), ttl, c.Principal().String())
	if err != nil {
		return err
	}
	return c.JSON(t)
}

// tokenTTL parses the lifetime of a join token, such as "30m". The lifetime must be between one minute and 168
// hours. Empty text yields the default.
func tokenTTL(text string) (time.Duration, error) {
	if text == "" {
		return defaultTokenTTL, nil
	}
	ttl, err := time.ParseDuration(text)
	if err != nil || ttl < time.Minute || ttl > maxTokenTTL {
		return 0, doc.Errorf(doc.Invalid, "ttl %q: use a time between 1m and 168h, such as 30m or 2h", text)
	}
	return ttl, nil
}

// drain starts or stops draining the node named in the URL path. A draining node accepts no new work.
func (s *server) drain(c *api.Request) error {
	on := c.Input().(*DrainRequest).On
	if on == nil {
		return doc.Errorf(doc.Invalid, "the field \"on\" is required: true drains the node, false lets it accept work again")
	}
	m, err := s.member(c)
	if err != nil {
		return err
	}
	return s.setDraining(c, m, *on)
}

// setDraining starts or stops draining a node, and records which of the two in the audit event.
func (s *server) setDraining(c *api.Request, node doc.Node, on bool) error {
	c.SetAuditDetail("draining=" + strconv.FormatBool(on))
	return s.ports.Cluster.Drain(c.Context(), node.ID, on, c.Principal().String())
}

// removeMember removes the node named in the URL path from the cluster. The query parameter "force" gives up data
// that only this node holds.
func (s *server) removeMember(c *api.Request) error {
	m, err := s.member(c)
	if err != nil {
		return err
	}
	return s.ports.Cluster.Remove(c.Context(), m.ID, api.RemoveOptions{Force: c.QueryBool("force"), By: c.Principal().String()})
}

// finalise handles the API request that finalises a cluster upgrade.
func (s *server) finalise(c *api.Request) error {
	return s.ports.Cluster.Finalise(c.Context(), c.Principal().String())
}
